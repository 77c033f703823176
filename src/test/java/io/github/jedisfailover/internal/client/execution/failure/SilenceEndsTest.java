package io.github.jedisfailover.internal.client.execution.failure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.internal.client.routing.retry.Silence.End;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Objects;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.util.RedisInputStream;

/** The failures come from real sockets, because their texts and frames belong to the JDK. */
class SilenceEndsTest {
  @AutoClose private final ServerSocket listener;
  @AutoClose private final Socket client;
  @AutoClose private final Socket server;

  SilenceEndsTest() throws IOException {
    listener = new ServerSocket(0, 2, InetAddress.getLoopbackAddress());
    client = new Socket(listener.getInetAddress(), listener.getLocalPort());
    server = listener.accept();
  }

  private static End endOf(ThrowingCallable io) {
    Throwable failure =
        await().pollInSameThread().until(() -> catchThrowable(io), Objects::nonNull);
    return SilenceEnds.of(new JedisConnectionException(failure));
  }

  private End endOfRead() {
    return endOf(() -> new RedisInputStream(client.getInputStream()).readByte());
  }

  @Test
  void anEndOfStreamComesFromTheServer() throws IOException {
    server.close();

    assertThat(endOfRead()).isEqualTo(End.CLOSED_BY_SERVER);
  }

  @Test
  void aResetComesFromTheServer() throws IOException {
    server.setSoLinger(true, 0);
    server.close();

    assertThat(endOfRead()).isEqualTo(End.CLOSED_BY_SERVER);
  }

  @Test
  void aBrokenPipeComesFromTheServer() throws IOException {
    server.close();
    assertThat(endOf(() -> client.getOutputStream().write(1))).isEqualTo(End.CLOSED_BY_SERVER);

    try (SocketChannel channel = SocketChannel.open(listener.getLocalSocketAddress())) {
      listener.accept().close();
      assertThat(endOf(() -> channel.write(ByteBuffer.allocate(1))))
          .isEqualTo(End.CLOSED_BY_SERVER);
    }
  }

  @Test
  void aClosedSocketComesFromTheClient() throws IOException {
    try (var output = client.getOutputStream()) {
      client.close();

      assertThat(endOfRead()).isEqualTo(End.CLOSED_BY_CLIENT);
      assertThat(endOf(() -> output.write(1))).isEqualTo(End.CLOSED_BY_CLIENT);
    }
  }

  @Test
  void aTimeoutEndsOnlyTheWait() throws IOException {
    client.setSoTimeout(1);

    assertThat(endOfRead()).isEqualTo(End.TIMED_OUT);
  }
}
