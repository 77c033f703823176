package io.github.jedisfailover.internal.monitor.link;

import io.github.jedisfailover.internal.monitor.core.message.RequiredCommand.Refusal;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Why a server refuses a command for good, by its words. */
@NullMarked
final class CommandRejections {
  private CommandRejections() {}

  /** Empty if it is no refusal, or one only for now, as while it loads its data. */
  static Optional<Refusal> of(Object answer) {
    String words = answer instanceof Exception e ? String.valueOf(e.getMessage()) : "";
    if (words.startsWith("NOPERM")) {
      return Optional.of(Refusal.FORBIDDEN);
    }
    return words.toLowerCase(Locale.ROOT).startsWith("err unknown command")
        ? Optional.of(Refusal.UNKNOWN)
        : Optional.empty();
  }

  /** The server did not even look at the command: LOADING, BUSY and the like. */
  static boolean isPutOff(Object answer) {
    return answer instanceof Exception e
        && of(e).isEmpty()
        && !String.valueOf(e.getMessage()).startsWith("ERR");
  }
}
