package io.github.jedisfailover.internal.client.execution.durability;

import io.github.jedisfailover.internal.client.routing.CommandTraits;
import io.github.jedisfailover.internal.client.routing.CommandTraits.Trait;
import io.github.jedisfailover.internal.client.routing.DataWrites;
import java.util.BitSet;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;

/**
 * Recognizes an attempt whose only writes are pops that found nothing. They have changed nothing,
 * so they need neither a lease nor an acknowledgement. Pure, and not thread-safe.
 */
@NullMarked
final class EmptyPops {
  /** A borrower's pipeline has no limit of its own. */
  private static final int MOST_COMMANDS = 1_000_000;

  private final BitSet positions = new BitSet(0);
  private boolean possible = true;
  private int commands;
  private int replies;

  void sent(CommandArguments command) {
    if (possible) {
      boolean pop =
          CommandTraits.has(command, Trait.POP) || CommandTraits.has(command, Trait.BLOCKING_POP);
      positions.set(commands++, pop);
      possible =
          commands <= MOST_COMMANDS
              && (pop
                  || !DataWrites.contain(command)
                      && !CommandTraits.has(command, Trait.TRANSACTION_CONTROL));
    }
  }

  void replied(boolean empty) {
    if (possible) {
      possible = !positions.get(replies++) || empty;
    }
  }

  boolean areAllWrites() {
    return possible && replies == commands;
  }
}
