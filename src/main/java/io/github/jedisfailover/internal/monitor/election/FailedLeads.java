package io.github.jedisfailover.internal.monitor.election;

import org.jspecify.annotations.NullMarked;

/**
 * Recognizes errors that recur while a participant stands for election or leads, as in an
 * application whose class loader was closed. That participant would otherwise win every election,
 * because it is the first to know of the vacancy.
 */
@NullMarked
final class FailedLeads {
  private static final long MEMORY_MILLIS = 60_000;

  private long rememberedUntil = Long.MIN_VALUE;

  /** Notes an error, and returns whether another one has shortly preceded it. */
  boolean recursAt(long nowMillis) {
    boolean recurs = nowMillis < rememberedUntil;
    rememberedUntil = nowMillis + MEMORY_MILLIS;
    return recurs;
  }
}
