package io.github.jedisfailover.internal.monitor.link;

import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.connection.Dialer;
import io.github.jedisfailover.internal.base.connection.LocalConnectException;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput.LinkDown.Sign;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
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
    return !(failure instanceof LocalConnectException) && all(failure, Dialer::isRefusal)
        ? Sign.REFUSED
        : Sign.ofReply(Connections.reason(failure));
  }

  /**
   * Classifies the failure of a connection that this monitor did not close. An end of stream or a
   * reset counts as closed at any time after the TCP handshake, including authentication.
   */
  static Sign ofLoss(JedisException failure) {
    return isEndOrReset(failure)
            || rootCause(failure).filter(DisconnectCause::followsReset).isPresent()
        ? Sign.CLOSED
        : Sign.ofReply(Connections.reason(failure));
  }

  /**
   * Whether a read has met an end of stream or a reset. Both texts come from Java code, so they are
   * never localized, unlike that of a timeout in the kernel.
   */
  static boolean isEndOrReset(JedisException failure) {
    return rootCause(failure)
        .filter(
            cause ->
                cause instanceof EOFException
                    || String.valueOf(cause.getMessage())
                        .startsWith(
                            cause instanceof IOException
                                ? "Connection reset"
                                : "Unexpected end of stream"))
        .isPresent();
  }

  /**
   * Whether a command was sent on a connection that the peer had ended. The write then fails with a
   * localized text, or Windows aborts the next read. A timeout in the kernel fails the read
   * instead, because a link awaits each reply.
   */
  private static boolean followsReset(Throwable cause) {
    String message = String.valueOf(cause.getMessage());
    return cause instanceof SocketException
        && !message.contains("timed out")
        && (message.contains("connection was aborted")
            || Arrays.stream(cause.getStackTrace())
                .anyMatch(frame -> "write".equals(frame.getMethodName())));
  }

  /** Returns empty unless the connection to the server has failed. */
  private static Optional<Throwable> rootCause(JedisException failure) {
    if (!(failure instanceof JedisConnectionException)
        || failure instanceof LocalConnectException) {
      return Optional.empty();
    }
    Throwable root = failure;
    for (Throwable cause = root.getCause(); cause != null; cause = cause.getCause()) {
      root = cause;
    }
    return Optional.of(root);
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
