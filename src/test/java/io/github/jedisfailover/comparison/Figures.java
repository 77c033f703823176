package io.github.jedisfailover.comparison;

import io.github.jedisfailover.comparison.Load.Call;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import java.util.Comparator;
import java.util.List;

/**
 * The measured effect of one fault on the callers. Times are in milliseconds.
 *
 * @param firstWrite the time from the fault to the acknowledged write that ended the longest write
 *     outage
 * @param longestWrite the duration of the longest write
 * @param longestRead the duration of the longest read
 * @param failedWrites the number of writes that threw
 * @param unknownWrites the number of failed writes whose outcome the client reported as unknown
 * @param failedReads the number of reads that threw
 * @param readGap the longest time without a successful read
 * @param staleReads the number of reads that returned nil, or a value that had been overwritten
 *     more than a second earlier
 * @param backwardReads the number of reads that returned an older value than the same thread had
 *     already read
 * @param replaced whether a replica was promoted before the fault ended
 */
record Figures(
    long firstWrite,
    long longestWrite,
    long longestRead,
    long failedWrites,
    long unknownWrites,
    long failedReads,
    long readGap,
    long staleReads,
    long backwardReads,
    boolean replaced) {
  private static final long STALE = 1_000_000_000;

  /** A write that is acknowledged within this many nanoseconds before the fault may be lost. */
  private static final long MAY_BE_LOST = 100_000_000;

  /**
   * @param writes one list per key, in order
   * @param readers one list per thread, in order
   */
  static Figures of(
      long fault, boolean replaced, List<List<Call>> writes, List<List<Call>> readers) {
    List<Call> reads = readers.stream().flatMap(List::stream).toList();
    List<Call> later =
        writes.stream().flatMap(List::stream).filter(c -> c.end() - fault > 0).toList();
    List<Call> readLater = reads.stream().filter(c -> c.end() - fault > 0).toList();
    Gap silence = Gap.longest(fault, later);
    return new Figures(
        millis(silence.end() - fault),
        longest(later),
        longest(readLater),
        later.stream().filter(c -> !c.done()).count(),
        later.stream().filter(c -> c.failure() instanceof OutcomeUnknownException).count(),
        readLater.stream().filter(c -> !c.done()).count(),
        millis(Gap.longest(fault, readLater).nanos()),
        reads.stream()
            .filter(Call::done)
            .filter(r -> isStale(fault, silence, r, writes.get(r.key())))
            .count(),
        readers.stream().mapToLong(Figures::backward).sum(),
        replaced);
  }

  private static long backward(List<Call> reads) {
    long[] seen = new long[Load.KEYS];
    long backward = 0;
    for (Call read : reads) {
      if (read.done()) {
        backward += read.number() < seen[read.key()] ? 1 : 0;
        seen[read.key()] = Math.max(seen[read.key()], read.number());
      }
    }
    return backward;
  }

  private static long longest(List<Call> calls) {
    return millis(calls.stream().mapToLong(Call::nanos).max().orElse(0));
  }

  /** An interval without a successful call. */
  private record Gap(long start, long end) {
    long nanos() {
      return end - start;
    }

    static Gap longest(long fault, List<Call> calls) {
      Gap longest = new Gap(fault, fault);
      long before = fault;
      for (Call call :
          calls.stream().filter(Call::done).sorted(Comparator.comparing(Call::end)).toList()) {
        if (call.end() - before > longest.nanos()) {
          longest = new Gap(before, call.end());
        }
        before = call.end();
      }
      return longest;
    }
  }

  private static boolean isStale(long fault, Gap silence, Call read, List<Call> writes) {
    if (read.number() < 0) {
      return true;
    }
    // Find the next write of the key that must have survived the fault.
    return writes.stream()
        .skip(read.number()) // The first write stored 1.
        .filter(Call::done)
        .filter(w -> w.end() - fault < -MAY_BE_LOST || w.end() - silence.end() >= 0)
        .findFirst()
        .filter(w -> read.start() - w.end() > STALE)
        .isPresent();
  }

  private static long millis(long nanos) {
    return nanos < 0 ? nanos : nanos / 1_000_000;
  }
}
