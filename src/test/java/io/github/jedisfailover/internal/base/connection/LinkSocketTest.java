package io.github.jedisfailover.internal.base.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.exceptions.JedisConnectionException;

class LinkSocketTest {
  private static final int NO_TIMEOUT = 600_000;

  @Test
  void cuttingEndsAnAttemptToConnect() throws IOException {
    List<Socket> waiting = new ArrayList<>();
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      fillBacklog(server, waiting);
      LinkSocket link =
          new LinkSocket(
              new NodeAddress("127.0.0.1", server.getLocalPort()),
              DefaultJedisClientConfig.builder().timeoutMillis(NO_TIMEOUT).build());
      FutureTask<Connection> attempt = new FutureTask<>(link::connect);
      Thread thread = new Thread(attempt);
      thread.setDaemon(true);
      thread.start();
      await().until(() -> attempt.isDone() || isConnecting(thread));

      link.cut();

      assertThat(attempt)
          .failsWithin(Waits.DEFAULT)
          .withThrowableOfType(ExecutionException.class)
          .withCauseInstanceOf(JedisConnectionException.class);
    } finally {
      waiting.forEach(Dialer::close);
    }
  }

  @Test
  void aFailingAddressMapperIsAFailureToConnect() {
    IllegalStateException unknown = new IllegalStateException("unknown address");
    LinkSocket link =
        new LinkSocket(
            new NodeAddress("127.0.0.1", 1),
            DefaultJedisClientConfig.builder()
                .hostAndPortMapper(
                    address -> {
                      throw unknown;
                    })
                .build());

    assertThatThrownBy(link::connect)
        .isInstanceOf(JedisConnectionException.class)
        .hasCause(unknown);
  }

  /** The system ignores further attempts to connect once the backlog is full. */
  private static void fillBacklog(ServerSocket server, List<Socket> waiting) {
    try {
      while (waiting.size() < 100) {
        Socket socket = new Socket();
        waiting.add(socket);
        socket.connect(server.getLocalSocketAddress(), 200);
      }
    } catch (IOException e) {
      // The backlog is full.
    }
  }

  private static boolean isConnecting(Thread thread) {
    return Stream.of(thread.getStackTrace())
        .anyMatch(
            f -> f.getClassName().equals("java.net.Socket") && f.getMethodName().equals("connect"));
  }
}
