package io.github.jedisfailover.internal.client.routing;

import io.github.jedisfailover.internal.client.routing.CommandTraits.Trait;
import java.util.Collection;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Recognizes the commands with {@link Trait#POP} or {@link Trait#BLOCKING_POP}. */
@NullMarked
public final class Pops {
  private Pops() {}

  /** Whether the command with this upper-case name is a pop. */
  public static boolean contain(String name) {
    return Trait.POP.isIn(CommandTraits.ofName(name)) || mayBlock(name);
  }

  /** Whether it is a pop that may wait at the server. */
  public static boolean mayBlock(String name) {
    return Trait.BLOCKING_POP.isIn(CommandTraits.ofName(name));
  }

  /** Whether the reply to a pop shows that it took nothing. */
  public static boolean tookNothing(@Nullable Object reply) {
    return reply == null || reply instanceof Collection<?> elements && elements.isEmpty();
  }
}
