package io.github.jedisfailover.acceptance.pools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.SharedCounts;
import io.github.jedisfailover.testsupport.TcpServer;
import io.github.jedisfailover.testsupport.Waits;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisPubSub;

/** A long {@code commandTimeout} delays neither connection checks nor calls that fail fast. */
@Tag("client")
class CommandTimeoutIT {
  private final RedisServers servers = RedisServers.open();
  private final RedisNode node = servers.start();
  private final SharedCounts counts = new SharedCounts();
  private final AtomicInteger table = new AtomicInteger();
  private final AtomicInteger connections = new AtomicInteger();
  private final TcpServer firewall = new TcpServer(this::relay);
  private volatile boolean dropsNewConnections;

  @AfterEach
  void close() {
    firewall.close();
    servers.close();
  }

  /** Drops the requests of the connections that were opened before the table changed. */
  private void relay(Socket client) throws IOException {
    int known = dropsNewConnections ? -1 : table.get();
    connections.incrementAndGet();
    try (Socket server = firewall.connect(node.address());
        InputStream requests = client.getInputStream()) {
      firewall.start(() -> server.getInputStream().transferTo(client.getOutputStream()));
      byte[] buffer = new byte[4096];
      for (int count = requests.read(buffer); count > 0; count = requests.read(buffer)) {
        if (known == table.get()) {
          server.getOutputStream().write(buffer, 0, count);
        }
      }
    }
  }

  private RedisFailoverClient client(Map<String, String> settings) {
    return RedisFailoverClient.builder()
        .nodes(node.address())
        .addressMapper(address -> HostAndPort.from(firewall.address().toString()))
        .settings(settings)
        .commandTimeout(Waits.NEVER_EXPIRES)
        .readFrom(ReadFrom.MASTER)
        .metrics(counts)
        .build();
  }

  private RedisFailoverClient warmClient(boolean shared) {
    RedisFailoverClient redis = client(Map.of("sharedConnections", shared ? "all" : "off"));
    redis.incr("other");
    if (shared) {
      counts.repeatUntilShared(() -> redis.incr("other"));
    }
    return redis;
  }

  private static Future<Long> increment(RedisFailoverClient redis) {
    FutureTask<Long> write = new FutureTask<>(() -> redis.incr("count"));
    new Thread(write).start();
    return write;
  }

  @Tag("gate")
  @ParameterizedTest(name = "shared: {0}")
  @ValueSource(booleans = {false, true})
  void onlyACallThatFailsFastGivesUpDuringAPause(boolean shared) {
    try (RedisFailoverClient redis = warmClient(shared)) {
      node.command("CLIENT", "PAUSE", "600000", "WRITE");
      Future<Long> patient = increment(redis);
      await().until(() -> "1".equals(node.info("clients").get("blocked_clients")));

      assertTimeoutPreemptively(
          Waits.DEFAULT,
          () ->
              assertThatThrownBy(() -> redis.failingFast().set("key", "value"))
                  .isInstanceOf(OutcomeUnknownException.class));

      node.command("CLIENT", "UNPAUSE");
      assertThat(patient).succeedsWithin(Waits.DEFAULT).isEqualTo(1L);
    }
  }

  @ParameterizedTest(name = "shared: {0}")
  @ValueSource(booleans = {false, true})
  void callsThatFailFastDetectForgottenConnections(boolean shared) {
    try (RedisFailoverClient redis = warmClient(shared)) {
      table.incrementAndGet();

      await().ignoreExceptions().until(() -> redis.failingFast().exists("other"));
    }
  }

  @Test
  void aHandshakeWithoutAReplyIsRetried() {
    try (RedisFailoverClient redis = client(Map.of("warmConnections", "0"))) {
      dropsNewConnections = true;
      node.command("CLIENT", "KILL", "TYPE", "normal");
      int before = connections.get();
      FutureTask<Boolean> read = new FutureTask<>(() -> redis.exists("key"));
      new Thread(read).start();
      await().until(() -> connections.get() > before + 2);
      dropsNewConnections = false;

      assertThat(read).succeedsWithin(Waits.DEFAULT).isEqualTo(false);
    }
  }

  @Test
  void aForgottenSubscriptionIsRestored() {
    try (RedisFailoverClient redis = client(Map.of())) {
      JedisPubSub listener = new JedisPubSub() {};
      new Thread(new FutureTask<>(() -> redis.subscribe(listener, "news"), true)).start();
      await().until(listener::isSubscribed);
      table.incrementAndGet();

      await().until(() -> node.calls("subscribe") > 1);
    }
  }
}
