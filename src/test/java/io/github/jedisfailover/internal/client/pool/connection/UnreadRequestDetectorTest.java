package io.github.jedisfailover.internal.client.pool.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.exceptions.JedisConnectionException;

class UnreadRequestDetectorTest {
  private static final JedisConnectionException RESET =
      new JedisConnectionException(new SocketException("Connection reset"));

  private static String info(Socket socket, String host) {
    String own = host + ":" + socket.getLocalPort();
    return "id=7 addr=" + own + " laddr=" + host + ":" + socket.getPort() + " fd=8 name= age=0";
  }

  /** Returns a detector with one request in flight. The server reports the host {@code seenAs}. */
  private static UnreadRequestDetector request(boolean ended, String host, String seenAs)
      throws IOException {
    UnreadRequestDetector request = new UnreadRequestDetector(() -> ended);
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getByName(host));
        Socket socket = new Socket(server.getInetAddress(), server.getLocalPort())) {
      request.seenAs(info(socket, seenAs), socket);
    }
    request.sent();
    return request;
  }

  @Test
  void aResetFromAServerThatHasExitedMarksTheRequestAsUnread() throws IOException {
    assertUnreadAfterReset("127.0.0.1");
  }

  @Test
  @Tag("slow") // The default tier has only 127.0.0.1.
  void anUnreadRequestIsAlsoDetectedOverIpv6() throws IOException {
    assertUnreadAfterReset("[::1]");
  }

  private static void assertUnreadAfterReset(String host) throws IOException {
    assertThat(request(true, host, host).unanswered(RESET))
        .isInstanceOf(UnreadRequestException.class)
        .hasCause(RESET);
  }

  @Test
  void aResetIsInconclusiveIfTheServerHasNotExited() throws IOException {
    assertThat(request(false, "127.0.0.1", "127.0.0.1").unanswered(RESET)).isSameAs(RESET);
  }

  /** A proxy or a NAT device may have sent the reset. */
  @ParameterizedTest
  @ValueSource(strings = {"10.0.0.1", "[::1]", "[", "", "127.0.0.11"})
  void aResetIsInconclusiveUnlessTheConnectionIsKnownToBeDirect(String seenAs) throws IOException {
    assertThat(request(true, "127.0.0.1", seenAs).unanswered(RESET)).isSameAs(RESET);
    UnreadRequestDetector unseen = new UnreadRequestDetector(() -> true);
    unseen.sent();
    assertThat(unseen.unanswered(RESET)).isSameAs(RESET);
  }

  /** The server may have read the first of the two requests. */
  @Test
  void aResetIsInconclusiveWithSeveralRequestsInFlight() throws IOException {
    UnreadRequestDetector request = request(true, "127.0.0.1", "127.0.0.1");
    request.sent();
    assertThat(request.unanswered(RESET)).isSameAs(RESET);
    request.answered();
    assertThat(request.unanswered(RESET)).isNotSameAs(RESET);
  }

  @Test
  void anOrderlyCloseDoesNotMarkTheRequestAsUnread() throws IOException {
    JedisConnectionException end = new JedisConnectionException("Unexpected end of stream.");
    assertThat(request(true, "127.0.0.1", "127.0.0.1").unanswered(end)).isSameAs(end);
  }
}
