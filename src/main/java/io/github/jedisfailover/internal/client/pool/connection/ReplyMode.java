package io.github.jedisfailover.internal.client.pool.connection;

import io.github.jedisfailover.internal.client.routing.CommandNames;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;

/** Follows {@code CLIENT REPLY} on one connection. Pure, and not thread-safe. */
@NullMarked
final class ReplyMode {
  private boolean off;
  private boolean skips;

  /** Returns the mode that the command sets, or an empty text for any other command. */
  static String setBy(CommandArguments command) {
    if (command.size() == 1 && "RESET".equals(CommandNames.name(command))) {
      return "ON";
    }
    boolean sets =
        command.size() == 3
            && "CLIENT".equals(CommandNames.name(command))
            && "REPLY".equalsIgnoreCase(CommandNames.exact(command, 1));
    return sets ? CommandNames.exact(command, 2).toUpperCase(Locale.ROOT) : "";
  }

  /** Notes a reply that was not expected, as after a denied {@code CLIENT REPLY}. */
  void replied() {
    off = false;
    skips = false;
  }

  /** Takes the result of {@link #setBy} for each command, and returns whether it has no reply. */
  boolean silences(String mode) {
    boolean skipped = skips;
    skips = "SKIP".equals(mode);
    if ("ON".equals(mode)) {
      off = false;
      return false;
    }
    off |= "OFF".equals(mode);
    return off || skips || skipped;
  }
}
