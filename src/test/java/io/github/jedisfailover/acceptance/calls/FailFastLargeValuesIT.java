package io.github.jedisfailover.acceptance.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.FailoverView;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.exceptions.JedisException;

/** A call that fails fast has its socket timeout for each part of a value that fills the socket. */
class FailFastLargeValuesIT {
  private static final byte[] KEY = {'k'};
  private static final int CHUNK_BYTES = 128 << 10;

  /** The slow link needs at least 3 s for this value, and the socket timeout is 2 s. */
  private final byte[] value = new byte[200 * CHUNK_BYTES];

  @AutoClose private final FaultStage stage = new FaultStage();

  private RedisFailoverClient client() {
    return stage.client(
        builder -> builder.clientConfig(DefaultJedisClientConfig.builder().build()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"command", "pipeline", "transaction"})
  void aBlockedWriteDoesNotWaitForTheCallTimeout(String path) {
    try (RedisFailoverClient redis = client()) {
      stage.warmUpTrusted(redis, 2);
      stage.master.freeze();

      Future<?> write = stage.callers.submit(() -> write(redis.failingFast(), path));

      assertThatThrownBy(() -> Waits.resultOf(write))
          .hasCauseInstanceOf(JedisException.class)
          .hasStackTraceContaining("Write timed out");
      stage.master.thaw();
    }
  }

  private void write(FailoverView redis, String path) {
    switch (path) {
      case "command" -> redis.set(KEY, value);
      case "pipeline" -> {
        try (AbstractPipeline pipeline = redis.pipelined()) {
          pipeline.set(KEY, value);
        }
      }
      default -> {
        try (AbstractTransaction transaction = redis.multi()) {
          transaction.set(KEY, value);
          transaction.exec();
        }
      }
    }
  }

  @Test
  void aSlowTransferSucceeds() throws Exception {
    try (ServerSocket link = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      stage.callers.submit(() -> relaySlowly(link));
      stage.source.say(List.of(NodeView.master(new NodeAddress("127.0.0.1", link.getLocalPort()))));
      try (RedisFailoverClient redis = client()) {
        assertThat(redis.failingFast().set(KEY, value)).isEqualTo("OK");
      }
    }
  }

  private Void relaySlowly(ServerSocket link) throws IOException {
    while (true) {
      Socket client = link.accept();
      Socket server = new Socket(stage.master.address().host(), stage.master.port());
      stage.callers.submit(() -> copySlowly(client, server));
      stage.callers.submit(() -> copySlowly(server, client));
    }
  }

  private static Void copySlowly(Socket from, Socket to) throws IOException {
    try (InputStream input = from.getInputStream();
        OutputStream output = to.getOutputStream()) {
      byte[] chunk = new byte[CHUNK_BYTES];
      for (int read = input.read(chunk); read > 0; read = input.read(chunk)) {
        output.write(chunk, 0, read);
        DaemonThreads.pause(15);
      }
    }
    return null;
  }
}
