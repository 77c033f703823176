package io.github.jedisfailover.internal.client.routing;

import java.util.Set;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;

/** Reads that run code or work through many keys, and so often keep a healthy node busy. */
@NullMarked
public final class ExpensiveReads {
  private static final Set<String> NAMES =
      Set.of(
          "EVAL_RO",
          "EVALSHA_RO",
          "FCALL_RO",
          "KEYS",
          "SORT_RO",
          "LCS",
          "SDIFF",
          "SINTER",
          "SINTERCARD",
          "SUNION",
          "ZDIFF",
          "ZINTER",
          "ZINTERCARD",
          "ZUNION");

  private ExpensiveReads() {}

  public static boolean contain(CommandArguments read) {
    if (QuickReads.contain(read)) {
      return false;
    }
    String name = CommandNames.name(read);
    return NAMES.contains(name) || name.startsWith("FT.");
  }
}
