package io.github.jedisfailover.internal.monitor.link;

import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput.LinkDown.Sign;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/** Classifies a connection failure as evidence that the remote process has exited. */
@NullMarked
final class DisconnectCause {
  private DisconnectCause() {}

  /** Classifies a failed attempt to connect. */
  static Sign ofAttempt(JedisException failure) {
    return all(failure, DisconnectCause::isRefusal)
        ? Sign.REFUSED
        : Sign.ofReply(Connections.reason(failure));
  }

  /**
   * Classifies the loss of an established connection that this monitor did not close. Only an end
   * of stream or a reset counts as closed.
   */
  static Sign ofLoss(JedisException failure) {
    boolean closed = failure instanceof JedisConnectionException;
    boolean timedOut = !all(failure, cause -> !(cause instanceof SocketTimeoutException));
    return closed && !timedOut ? Sign.CLOSED : Sign.ofReply(Connections.reason(failure));
  }

  /**
   * Whether the host or its firewall refused the connection. The operating system reports its own
   * timeout with the same exception class. Its messages may be localized, so only the timeout is
   * recognized by its text.
   */
  private static boolean isRefusal(Throwable cause) {
    String message = String.valueOf(cause.getMessage());
    return cause instanceof ConnectException && !message.contains("timed out");
  }

  /** Tests all root causes. Jedis wraps one cause for each address of the host name. */
  private static boolean all(Throwable failure, Predicate<Throwable> test) {
    Optional<Throwable> cause = Optional.ofNullable(failure.getCause());
    if (cause.isPresent()) {
      return all(cause.get(), test);
    }
    Throwable[] each = failure.getSuppressed();
    return each.length == 0 ? test.test(failure) : Arrays.stream(each).allMatch(e -> all(e, test));
  }
}
