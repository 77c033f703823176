package io.github.jedisfailover.internal.monitor.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.CoreInput.LinkDown.Sign;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.exceptions.JedisAccessControlException;
import redis.clients.jedis.exceptions.JedisConnectionException;

class DisconnectCauseTest {
  private static final Exception REFUSED = new ConnectException("Connection refused");

  /** As Jedis tells it: one cause for each address of the name. */
  private static Sign attempt(Exception... each) {
    JedisConnectionException failure = new JedisConnectionException("Failed to connect to a:1.");
    for (Exception one : each) {
      failure.addSuppressed(one);
    }
    return DisconnectCause.ofAttempt(failure);
  }

  @Test
  void anAttemptIsRefusedIfEachAddressSaysSo() {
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
  void anyOtherFailureOfAnAttemptTellsNothing() {
    assertThat(attempt(REFUSED, new SocketTimeoutException("Connect timed out")))
        .isEqualTo(Sign.NONE);
    assertThat(attempt(new ConnectException("Connection timed out"))).isEqualTo(Sign.NONE);
    assertThat(attempt(new NoRouteToHostException("No route to host"))).isEqualTo(Sign.NONE);
    assertThat(attempt(new SocketException("Connection reset"))).isEqualTo(Sign.NONE);
    assertThat(
            DisconnectCause.ofAttempt(new JedisConnectionException(new UnknownHostException("a"))))
        .isEqualTo(Sign.NONE);
    assertThat(DisconnectCause.ofAttempt(new JedisAccessControlException("WRONGPASS")))
        .isEqualTo(Sign.NONE);
  }

  @Test
  void aConnectionIsClosedByItsFarEndUnlessThatIsSilent() {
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
