package io.github.jedisfailover.bench;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** Threads that run a call in a loop during each measured turn, and sleep between turns. */
final class Crowd implements AutoCloseable {
  /** The resolution of the latency histogram. Each bucket starts 9 % above the previous one. */
  private static final int STEPS_PER_DOUBLING = 8;

  private final int size;
  private final int timedOneOf;
  private volatile Shift shift = new Shift(null, 0, false);

  /**
   * @param cpuMicros the CPU time of this JVM per call
   */
  record Turn(double perSecond, double cpuMicros, double p99Millis) {}

  private static final class Shift {
    final IntConsumer call; // null makes the threads exit
    final boolean loops;
    final CompletableFuture<Shift> next = new CompletableFuture<>();
    final CountDownLatch begun;
    final CountDownLatch ended;
    final LongAdder calls = new LongAdder();
    final AtomicLongArray times = new AtomicLongArray(Long.SIZE * STEPS_PER_DOUBLING);
    volatile boolean counts;
    volatile boolean over;
    volatile RuntimeException failure;

    Shift(IntConsumer call, int size, boolean loops) {
      this.call = call;
      this.loops = loops;
      begun = new CountDownLatch(size);
      ended = new CountDownLatch(size);
    }
  }

  Crowd(int size, ThreadFactory threads) {
    this(size, threads, 8);
  }

  /** Measures the latency of one call in {@code timedOneOf}. */
  Crowd(int size, ThreadFactory threads, int timedOneOf) {
    this.size = size;
    this.timedOneOf = timedOneOf;
    Shift first = shift;
    for (int i = 0; i < size; i++) {
      int caller = i;
      threads
          .newThread(
              () -> {
                for (Shift now = first.next.join(); now.call != null; now = now.next.join()) {
                  work(now, caller);
                }
              })
          .start();
    }
  }

  private void work(Shift now, int caller) {
    now.begun.countDown();
    try {
      if (!now.loops) {
        now.call.accept(caller);
        return;
      }
      for (int i = caller; !now.over; i++) {
        long start = i % timedOneOf == 0 ? System.nanoTime() : 0;
        now.call.accept(caller);
        if (now.counts) {
          now.calls.increment();
          if (start != 0) {
            now.times.incrementAndGet(
                (int) (Math.log(System.nanoTime() - start) / Math.log(2) * STEPS_PER_DOUBLING));
          }
        }
      }
    } catch (RuntimeException e) {
      now.failure = e;
    } finally {
      now.ended.countDown();
    }
  }

  /** Waits up to {@code millis} for all threads to start, and then measures for that long. */
  Turn turn(IntConsumer call, long millis) throws InterruptedException {
    Shift now = begin(call, true);
    now.begun.await(millis, TimeUnit.MILLISECONDS);
    long cpu = cpuNanos();
    long start = System.nanoTime();
    now.counts = true;
    TimeUnit.MILLISECONDS.sleep(millis);
    double calls = now.calls.sum();
    double perSecond = calls * 1e9 / (System.nanoTime() - start);
    double cpuMicros = (cpuNanos() - cpu) / 1e3 / calls;
    now.over = true;
    // The latencies of calls that are still in flight are included.
    awaitEnd(now, 0);
    return new Turn(perSecond, cpuMicros, p99Millis(now.times));
  }

  /** Runs a task of about {@code millis} once on each thread, and waits for all of them. */
  void runOnce(IntConsumer task, long millis) throws InterruptedException {
    awaitEnd(begin(task, false), millis);
  }

  int size() {
    return size;
  }

  private Shift begin(IntConsumer call, boolean loops) {
    Shift now = new Shift(call, size, loops);
    shift.next.complete(now);
    shift = now;
    return now;
  }

  private static void awaitEnd(Shift now, long expectedMillis) throws InterruptedException {
    if (!now.ended.await(expectedMillis + TimeUnit.MINUTES.toMillis(1), TimeUnit.MILLISECONDS)) {
      throw new IllegalStateException(now.ended.getCount() + " callers hang");
    }
    if (now.failure != null) {
      throw now.failure;
    }
  }

  private static double p99Millis(AtomicLongArray times) {
    long above = IntStream.range(0, times.length()).mapToLong(times::get).sum() / 100;
    int step = times.length();
    while (above >= 0 && step > 0) {
      above -= times.get(--step);
    }
    return Math.pow(2, (step + 0.5) / STEPS_PER_DOUBLING) / 1e6;
  }

  /** Returns the CPU time of this JVM, including its compiler and garbage collector. */
  static long cpuNanos() {
    return ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
        .getProcessCpuTime();
  }

  @Override
  public void close() {
    shift.next.complete(new Shift(null, 0, false));
  }
}
