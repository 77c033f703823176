package io.github.jedisfailover.internal.client.routing;

import io.github.jedisfailover.config.SideEffect;
import io.github.jedisfailover.internal.client.routing.CommandTraits.Trait;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol;

/**
 * Classifies how long a read may keep its node from responding, from the shortest to the longest.
 */
@NullMarked
public enum ReadCost {
  /** The read is small and takes constant time, like {@code GET}. */
  QUICK,
  /** The read is slow only for a very large value, like {@code HGETALL}. */
  VARIABLE,
  /** The read waits for data, while the node serves other connections. */
  BLOCKING,
  /** The read runs code or works through many keys. */
  EXPENSIVE;

  /** A server looks up this many keys or members in about a millisecond. */
  private static final int MOST_QUICK_ARGUMENTS = 1_000;

  public static ReadCost of(CommandArguments read) {
    if (CommandTraits.has(read, Trait.QUICK_READ)
        || SharedCommands.contain(read) && SideEffects.of(read) == SideEffect.READ) {
      return QUICK.withArguments(read.size() - 1);
    }
    // A script whose flags declare it read-only is routed as a read under these names too.
    boolean script =
        read.getCommand() == Protocol.Command.EVAL || read.getCommand() == Protocol.Command.EVALSHA;
    if (script || CommandTraits.has(read, Trait.EXPENSIVE_READ)) {
      return EXPENSIVE;
    }
    return read.isBlocking() ? BLOCKING : VARIABLE;
  }

  /** Returns the cost of a command or pipeline that has this many arguments in total. */
  public ReadCost withArguments(long count) {
    return count > MOST_QUICK_ARGUMENTS ? and(VARIABLE) : this;
  }

  /** Returns the cost of a pipeline that contains both reads. */
  public ReadCost and(ReadCost other) {
    return compareTo(other) < 0 ? other : this;
  }
}
