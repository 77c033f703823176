package io.github.jedisfailover.internal.monitor.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.internal.monitor.core.message.CoreInput.LinkDown.Sign;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.NoRouteToHostException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.exceptions.JedisAccessControlException;
import redis.clients.jedis.exceptions.JedisConnectionException;

class DisconnectCauseTest {
  private static final Exception REFUSED = new ConnectException("Connection refused");

  /** Jedis reports one suppressed exception for each address of the host name. */
  private static Sign attempt(Exception... each) {
    JedisConnectionException failure = new JedisConnectionException("Failed to connect to a:1.");
    for (Exception one : each) {
      failure.addSuppressed(one);
    }
    return DisconnectCause.ofAttempt(failure);
  }

  @Test
  void anAttemptCountsAsRefusedIfEveryAddressRefusesIt() {
    assertThat(attempt(REFUSED)).isEqualTo(Sign.REFUSED);
    assertThat(attempt(REFUSED, REFUSED)).isEqualTo(Sign.REFUSED);
    assertThat(attempt(new ConnectException("Verbindungsaufbau abgelehnt")))
        .as("in the language of the system")
        .isEqualTo(Sign.REFUSED);
    assertThat(
            DisconnectCause.ofAttempt(
                new JedisConnectionException("cannot connect to a:1", REFUSED)))
        .isEqualTo(Sign.REFUSED);
  }

  @Test
  void otherConnectFailuresAreInconclusive() {
    assertThat(attempt(REFUSED, new SocketTimeoutException("Connect timed out")))
        .isEqualTo(Sign.NONE);
    assertThat(attempt(new ConnectException("Connection timed out"))).isEqualTo(Sign.NONE);
    assertThat(attempt(new NoRouteToHostException("No route to host"))).isEqualTo(Sign.NONE);
    assertThat(attempt(new SocketException("Connection reset"))).isEqualTo(Sign.NONE);
    assertThat(
            DisconnectCause.ofAttempt(new JedisConnectionException(new UnknownHostException("a"))))
        .isEqualTo(Sign.NONE);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "WRONGPASS",
        "NOAUTH Authentication required.",
        "ERR max number of clients reached",
        "EXECABORT Transaction discarded because of: NOAUTH Authentication required."
      })
  void aRejectionIsRecognizedAnywhereInTheReply(String reply) {
    assertThat(DisconnectCause.ofAttempt(new JedisAccessControlException(reply)))
        .isEqualTo(Sign.REJECTED);
    assertThat(DisconnectCause.ofLoss(new JedisAccessControlException(reply)))
        .isEqualTo(Sign.REJECTED);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"Connection timed out", "Die Wartezeit ist abgelaufen", "No route to host"})
  void aKernelTimeoutDoesNotCountAsAClose(String text) {
    Exception timeout = new SocketException(text);
    for (Exception cause : List.of(timeout, new SSLException(timeout))) {
      assertThat(DisconnectCause.ofLoss(new JedisConnectionException(cause))).isEqualTo(Sign.NONE);
    }
  }

  @Test
  void aWriteAfterAResetIsACloseInAnyLanguage() throws IOException {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Socket client = new Socket(server.getInetAddress(), server.getLocalPort())) {
      server.accept().close();
      Throwable failure =
          await()
              .until(
                  () -> catchThrowable(() -> client.getOutputStream().write(1)), Objects::nonNull);
      Exception localized = new SocketException("Relais interrompu");
      localized.setStackTrace(failure.getStackTrace());

      assertThat(DisconnectCause.ofLoss(new JedisConnectionException(failure)))
          .isEqualTo(Sign.CLOSED);
      assertThat(DisconnectCause.ofLoss(new JedisConnectionException(localized)))
          .isEqualTo(Sign.CLOSED);
    }
  }

  @Test
  void endOfStreamAndResetCountAsACloseButAReadTimeoutDoesNot() {
    assertThat(DisconnectCause.ofLoss(new JedisConnectionException("Unexpected end of stream.")))
        .isEqualTo(Sign.CLOSED);
    assertThat(
            DisconnectCause.ofLoss(
                new JedisConnectionException(new SocketException("Connection reset"))))
        .isEqualTo(Sign.CLOSED);
    assertThat(
            DisconnectCause.ofLoss(
                new JedisConnectionException(new SocketTimeoutException("Read timed out"))))
        .isEqualTo(Sign.NONE);
  }
}
