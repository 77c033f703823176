package io.github.jedisfailover.internal.client.routing;

import java.util.Collection;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Commands that take elements from a queue, and change nothing if the queue is empty. */
@NullMarked
public final class Pops {
  private static final Set<String> IMMEDIATE =
      Set.of(
          "LPOP",
          "RPOP",
          "LMPOP",
          "LMOVE",
          "LMOVEM",
          "RPOPLPUSH",
          "SPOP",
          "ZPOPMIN",
          "ZPOPMAX",
          "ZMPOP");

  private static final Set<String> BLOCKING =
      Set.of(
          "BLPOP",
          "BRPOP",
          "BLMPOP",
          "BLMOVE",
          "BLMOVEM",
          "BRPOPLPUSH",
          "BZPOPMIN",
          "BZPOPMAX",
          "BZMPOP",
          "XREADGROUP");

  private Pops() {}

  /** Whether the command with this upper-case name is a pop. */
  public static boolean contain(String name) {
    return IMMEDIATE.contains(name) || BLOCKING.contains(name);
  }

  /** Whether it is a pop that may wait at the server. */
  public static boolean mayBlock(String name) {
    return BLOCKING.contains(name);
  }

  /** Whether the reply to a pop shows that it took nothing. */
  public static boolean tookNothing(Object reply) {
    return reply == null || reply instanceof Collection<?> elements && elements.isEmpty();
  }
}
