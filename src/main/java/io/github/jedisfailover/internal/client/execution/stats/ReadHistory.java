package io.github.jedisfailover.internal.client.execution.stats;

import io.github.jedisfailover.internal.client.routing.CommandNames;
import io.github.jedisfailover.internal.client.routing.ReadCost;
import java.util.Arrays;
import java.util.Iterator;
import java.util.concurrent.atomic.AtomicIntegerArray;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.args.Rawable;

/**
 * Corrects the {@link ReadCost} of a command by its last run, because a replica that hangs cannot
 * be distinguished from one that works. A small {@code SINTER} then leaves a hung replica, and a
 * huge {@code HGETALL} is not run twice. Thread-safe.
 */
@NullMarked
public final class ReadHistory {
  private static final int SLOTS = 1_024;
  private static final int RUNS_AFTER_SLOW = 1_000;
  private static final int HASHED_ARGUMENTS = 6;
  private static final long SLOW_NANOS = 200_000_000;

  /** Holds the hashes of the calls that were slow. */
  private final AtomicIntegerArray slowCalls = new AtomicIntegerArray(SLOTS);

  /** Holds the hashes of the expensive commands and scripts that were short. */
  private final AtomicIntegerArray shortCommands = new AtomicIntegerArray(SLOTS);

  /** Holds how many short runs an expensive command needs after a slow one to count as short. */
  private final AtomicIntegerArray runsNeeded = new AtomicIntegerArray(SLOTS);

  public ReadCost costOf(CommandArguments read) {
    ReadCost cost = ReadCost.of(read);
    return dependsOnData(cost)
        ? corrected(cost, commandHash(read, cost), hash(read, HASHED_ARGUMENTS))
        : cost;
  }

  /**
   * Corrects the cost of a pipeline, which is recognized by its first command and its approximate
   * size.
   */
  public ReadCost costOf(CommandArguments first, int size, ReadCost cost) {
    return dependsOnData(cost) ? corrected(cost, shape(first, size), shape(first, size)) : cost;
  }

  /** Records how long one node took for the read. */
  public void ran(CommandArguments read, long nanos) {
    ReadCost cost = ReadCost.of(read);
    if (dependsOnData(cost)) {
      record(cost, commandHash(read, cost), hash(read, HASHED_ARGUMENTS), nanos);
    }
  }

  /** Records how long one node took for a pipeline. */
  public void ran(CommandArguments first, int size, ReadCost cost, long nanos) {
    if (dependsOnData(cost)) {
      record(cost, shape(first, size), shape(first, size), nanos);
    }
  }

  private ReadCost corrected(ReadCost cost, int command, int call) {
    boolean isShort =
        (cost == ReadCost.VARIABLE || has(shortCommands, command)) && !has(slowCalls, call);
    return isShort ? ReadCost.VARIABLE : ReadCost.EXPENSIVE;
  }

  private void record(ReadCost cost, int command, int call, long nanos) {
    set(slowCalls, call, nanos > SLOW_NANOS);
    if (cost == ReadCost.EXPENSIVE) {
      int needed =
          runsNeeded.updateAndGet(
              Math.floorMod(command, SLOTS),
              runs -> nanos > SLOW_NANOS ? RUNS_AFTER_SLOW : Math.max(0, runs - 1));
      set(shortCommands, command, needed == 0);
    }
  }

  private static int shape(CommandArguments first, int size) {
    return hash(first, 1) ^ Integer.numberOfLeadingZeros(size);
  }

  private static boolean dependsOnData(ReadCost cost) {
    return cost == ReadCost.VARIABLE || cost == ReadCost.EXPENSIVE;
  }

  private static int commandHash(CommandArguments read, ReadCost cost) {
    String name = cost == ReadCost.EXPENSIVE ? CommandNames.name(read) : "";
    return hash(read, name.startsWith("EVAL") || name.startsWith("FCALL") ? 2 : 1);
  }

  /** Never returns 0, which marks an empty slot. */
  private static int hash(CommandArguments read, int count) {
    int hash = 0;
    Iterator<Rawable> arguments = read.iterator();
    for (int i = 0; i < count && arguments.hasNext(); i++) {
      hash = 31 * hash + Arrays.hashCode(arguments.next().getRaw());
    }
    return hash | Integer.MIN_VALUE;
  }

  private static boolean has(AtomicIntegerArray hashes, int hash) {
    return hashes.get(Math.floorMod(hash, SLOTS)) == hash;
  }

  private static void set(AtomicIntegerArray hashes, int hash, boolean present) {
    if (has(hashes, hash) != present) {
      hashes.set(Math.floorMod(hash, SLOTS), present ? hash : 0);
    }
  }
}
