package io.github.jedisfailover.acceptance.stalls;

import static io.github.jedisfailover.acceptance.stalls.StallStage.DEFAULTS;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.TcpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The master freezes after it has queued a transaction's commands, and before its {@code EXEC}. */
@NeedsRedis7("PEXPIRETIME")
class StalledExecIT {
  private final StallStage stage = new StallStage();
  private final AtomicInteger held = new AtomicInteger();
  private final CompletableFuture<Void> release = new CompletableFuture<>();
  private final TcpServer proxy = new TcpServer(this::relay);
  private volatile boolean holding;

  @AfterEach
  void close() {
    release.complete(null);
    proxy.close();
    stage.close();
  }

  private void relay(Socket client) throws IOException {
    try (Socket server = proxy.connect(stage.master.address());
        InputStream requests = client.getInputStream()) {
      client.setTcpNoDelay(true);
      proxy.start(() -> server.getInputStream().transferTo(client.getOutputStream()));
      byte[] buffer = new byte[4096];
      for (int count = requests.read(buffer); count > 0; count = requests.read(buffer)) {
        if (holding
            && new String(buffer, 0, count, StandardCharsets.US_ASCII).contains("\nEXEC\r")) {
          held.incrementAndGet();
          release.join();
        }
        server.getOutputStream().write(buffer, 0, count);
      }
    }
  }

  @Test
  void execWaitsForItsReplyAFailoverOrTheCallTimeout() {
    stage.reachMasterThrough(proxy.address());
    List<Caller> staying = stage.callers("staying", DEFAULTS, WritePath::isTransaction);
    List<Caller> configured =
        stage.callers("configured", Map.of("socketTimeout", "1s"), WritePath::isTransaction);
    List<Caller> moving = stage.callers("moving", DEFAULTS, WritePath::isTransaction);
    List<Caller> limited =
        stage.callers("limited", Map.of("callTimeout", "3s"), WritePath::isTransaction);
    stage.warmUp();
    holding = true;
    Writes answered = Writes.start(staying);
    Writes outlasting = Writes.start(configured);
    Writes retried = Writes.start(moving);
    Writes expired = Writes.start(limited);
    await()
        .until(
            () ->
                held.get() == staying.size() + configured.size() + moving.size() + limited.size());
    stage.master.freeze();
    release.complete(null);

    expired.assertUnknown();
    expired.assertFailedAfter(Duration.ofSeconds(3));

    stage.failOver(moving);
    retried.assertCounted(1, stage.successor);

    stage.master.thaw();
    stage.successor.replicaOf(stage.master); // Replicated writes need an acknowledgement.
    answered.assertCounted(1, stage.master);
    outlasting.assertCounted(1, stage.master);
  }
}
