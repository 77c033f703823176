package io.github.jedisfailover.bench;

import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;
import java.util.stream.LongStream;

/**
 * Makes the threads of a {@link Crowd} send requests with exponentially distributed pauses, as
 * independent users do, and records the latency of each request.
 *
 * @param rate the requests per second of all threads if a request took no time, or {@link
 *     #SATURATED}
 */
record Pacer(Crowd crowd, int rate) {
  /** The rate at which the threads do not pause. */
  static final int SATURATED = 0;

  /**
   * The latencies of all requests of a run in ascending order, and their read commands.
   *
   * @param millis the duration of the run, including the wait for its last replies
   */
  record Requests(long[] sortedNanos, long reads, double millis) {
    int count() {
      return sortedNanos.length;
    }

    double percentileMillis(int percent) {
      if (count() == 0) {
        throw new IllegalStateException("A turn had no request. Raise --turn or --rates");
      }
      return sortedNanos[(int) Math.ceil(count() * percent / 100.0) - 1] / 1e6;
    }
  }

  /**
   * Starts requests for {@code millis}, and waits for their replies.
   *
   * @param request returns the number of its read commands
   */
  Requests run(IntSupplier request, int millis) throws InterruptedException {
    long[][] latencies = new long[crowd.size()][];
    LongAdder reads = new LongAdder();
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    crowd.runOnce(
        caller -> {
          LongStream.Builder own = LongStream.builder();
          while (pause(deadline)) {
            long start = System.nanoTime();
            int read = request.getAsInt();
            own.add(System.nanoTime() - start);
            reads.add(read);
          }
          latencies[caller] = own.build().toArray();
        },
        millis);
    double overtimeMillis = Math.max(0, System.nanoTime() - deadline) / 1e6;
    return new Requests(
        Arrays.stream(latencies).flatMapToLong(Arrays::stream).sorted().toArray(),
        reads.sum(),
        millis + overtimeMillis);
  }

  /** Waits until the next request is due. Returns false at once if that is after the deadline. */
  private boolean pause(long deadline) {
    if (rate == SATURATED) {
      return System.nanoTime() - deadline < 0;
    }
    double meanNanos = 1e9 * crowd.size() / rate;
    long due =
        System.nanoTime() + (long) (meanNanos * ThreadLocalRandom.current().nextExponential());
    if (due - deadline >= 0) {
      return false;
    }
    // A client may have left a permit, which ends the first park early.
    for (long left = due - System.nanoTime(); left > 0; left = due - System.nanoTime()) {
      LockSupport.parkNanos(left);
    }
    return true;
  }
}
