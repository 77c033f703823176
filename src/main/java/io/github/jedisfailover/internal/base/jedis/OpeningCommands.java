package io.github.jedisfailover.internal.base.jedis;

import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;

/** Recognizes the commands that bind a connection, and whose effect ends with it. Pure. */
@NullMarked
public final class OpeningCommands {
  private OpeningCommands() {}

  /** Returns whether a caller without state may send this command again on another connection. */
  public static boolean contain(CommandArguments command) {
    ConnectionEffect effect = ConnectionEffect.of(command);
    return effect == ConnectionEffect.WATCH
        || effect == ConnectionEffect.SETTING && "SELECT".equals(ConnectionEffect.word(command, 0));
  }
}
