package io.github.jedisfailover.internal.monitor.link;

import io.github.jedisfailover.internal.monitor.core.message.CoreInput.LinkDown.Sign;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/** What the failure of a connection tells of its far end. */
@NullMarked
final class DisconnectCause {
  private DisconnectCause() {}

  /** Of an attempt to connect. */
  static Sign ofAttempt(JedisException failure) {
    return all(failure, DisconnectCause::isRefusal) ? Sign.REFUSED : Sign.NONE;
  }

  /**
   * Of a connection that stood, and that we have not cut ourselves: its end was told, by the stream
   * or by a reset.
   */
  static Sign ofLoss(JedisException failure) {
    boolean told = failure instanceof JedisConnectionException;
    boolean silent = !all(failure, cause -> !(cause instanceof SocketTimeoutException));
    return told && !silent ? Sign.CLOSED : Sign.NONE;
  }

  /**
   * The host's own word that nobody listens, or its firewall's. The message is in the language of
   * the system, so that only a time-out can be told by it, which the system has in this class too.
   */
  private static boolean isRefusal(Throwable cause) {
    String message = String.valueOf(cause.getMessage());
    return cause instanceof ConnectException && !message.contains("timed out");
  }

  /** Jedis wraps the causes, one for each address that the name has. */
  private static boolean all(Throwable failure, Predicate<Throwable> test) {
    Optional<Throwable> cause = Optional.ofNullable(failure.getCause());
    if (cause.isPresent()) {
      return all(cause.get(), test);
    }
    Throwable[] each = failure.getSuppressed();
    return each.length == 0 ? test.test(failure) : Arrays.stream(each).allMatch(e -> all(e, test));
  }
}
