package io.github.jedisfailover.comparison;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs eight writers and eight readers of the written keys, each at about 200 calls per second, and
 * records the outcome of each call.
 */
final class Load implements AutoCloseable {
  static final int KEYS = 8;
  private static final long PACE_NANOS = 5_000_000;
  private static final long END_MILLIS = 30_000;

  /**
   * One call, with times from {@link System#nanoTime}.
   *
   * @param number the value that was written or read, or -1 if there was none
   * @param failure the exception, or {@code null} if the call succeeded
   */
  record Call(int key, long start, long end, long number, RuntimeException failure) {
    boolean done() {
      return failure == null;
    }

    long nanos() {
      return end - start;
    }
  }

  private final Subject.Session session;
  private final List<Thread> threads = new ArrayList<>();
  private final List<List<Call>> writes = new ArrayList<>();
  private final List<List<Call>> reads = new ArrayList<>();
  private volatile boolean stopping;

  Load(Subject.Session session) {
    this.session = session;
    for (int i = 0; i < KEYS; i++) {
      session.write().set(name(i), "0");
    }
  }

  private static String name(int key) {
    return "count:" + key;
  }

  void start() {
    for (int i = 0; i < KEYS; i++) {
      int own = i;
      begin("writer-" + i, writes, turn -> call(own, () -> write(own, turn)));
      begin("reader-" + i, reads, turn -> reading((int) (own + turn) % KEYS));
    }
  }

  private long write(int key, long number) {
    session.write().set(name(key), Long.toString(number));
    return number;
  }

  private Call reading(int key) {
    return call(
        key,
        () -> {
          String found = session.read().get(name(key));
          return found == null ? -1 : Long.parseLong(found);
        });
  }

  private interface Step {
    Call take(long turn);
  }

  private interface Body {
    long run();
  }

  private static Call call(int key, Body body) {
    long start = System.nanoTime();
    try {
      long number = body.run();
      return new Call(key, start, System.nanoTime(), number, null);
    } catch (RuntimeException e) {
      return new Call(key, start, System.nanoTime(), -1, e);
    }
  }

  private void begin(String name, List<List<Call>> logs, Step step) {
    List<Call> log = new ArrayList<>(10_000);
    logs.add(log);
    Thread thread = new Thread(() -> repeat(step, log), name);
    thread.setDaemon(true);
    threads.add(thread);
    thread.start();
  }

  private void repeat(Step step, List<Call> log) {
    long next = System.nanoTime();
    for (long turn = 1; !stopping; turn++) {
      log.add(step.take(turn));
      next = Math.max(next + PACE_NANOS, System.nanoTime());
      while (!stopping && System.nanoTime() - next < 0) {
        LockSupport.parkNanos(next - System.nanoTime());
      }
    }
  }

  /** Returns one list per key. The lists are complete after {@link #close}. */
  List<List<Call>> writes() {
    return writes;
  }

  /** Returns one list per thread. */
  List<List<Call>> reads() {
    return reads;
  }

  @Override
  public void close() {
    stopping = true;
    for (Thread thread : threads) {
      try {
        thread.join(END_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
