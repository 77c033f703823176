package io.github.jedisfailover.internal.monitor.link;

import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.monitor.core.message.RequiredCommand.Refusal;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Classifies the error replies with which a server permanently rejects a command. */
@NullMarked
final class CommandRejections {
  private CommandRejections() {}

  /** Empty if the reply is no rejection, or only a temporary one such as {@code LOADING}. */
  static Optional<Refusal> of(Object reply) {
    String message = reply instanceof Exception e ? String.valueOf(e.getMessage()) : "";
    if (ServerError.of(message) == ServerError.NOPERM) {
      return Optional.of(Refusal.FORBIDDEN);
    }
    return message.toLowerCase(Locale.ROOT).startsWith("err unknown command")
        ? Optional.of(Refusal.UNKNOWN)
        : Optional.empty();
  }

  /**
   * Whether the server did not examine the command at all, as with {@code LOADING} or {@code BUSY}.
   */
  static boolean isTemporary(Object reply) {
    return reply instanceof Exception e
        && of(e).isEmpty()
        && !String.valueOf(e.getMessage()).startsWith("ERR");
  }
}
