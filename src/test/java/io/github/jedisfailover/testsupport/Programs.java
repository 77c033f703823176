package io.github.jedisfailover.testsupport;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * Programs that are correct on a single server. Each runs a given number of operations and returns
 * how many of them had a wrong result because of a stale read.
 */
public enum Programs {
  /**
   * Decrements a stock with {@code WATCH}, {@code GET}, {@code MULTI}, {@code SET} and {@code
   * EXEC}.
   */
  WATCH {
    @Override
    public int wrong(Door one, Door other, String prefix, int operations) throws Exception {
      String stock = prefix + "stock";
      return sales(one, other, stock, operations, door -> door.countDown(stock));
    }
  },

  /** Decrements a stock with {@code GET} and {@code SET} under a lock. */
  LOCK {
    @Override
    public int wrong(Door one, Door other, String prefix, int operations) throws Exception {
      String stock = prefix + "stock";
      return sales(one, other, stock, operations, door -> underLock(door, prefix, stock));
    }
  },

  /** A consumer takes a job from a queue and reads the job's data. */
  QUEUE {
    @Override
    public int wrong(Door one, Door other, String prefix, int operations) throws Exception {
      return jobs(one, other, prefix, operations, Runnable::run);
    }
  },

  /** A consumer takes a job from a queue, and a worker thread reads the job's data. */
  QUEUE_WITH_WORKERS {
    @Override
    public int wrong(Door one, Door other, String prefix, int operations) throws Exception {
      ExecutorService workers = Executors.newFixedThreadPool(4);
      try {
        return jobs(one, other, prefix, operations, job -> join(workers.submit(job)));
      } finally {
        workers.shutdownNow();
      }
    }
  },

  /** One thread writes and another then reads, as when a form is saved and displayed again. */
  OTHER_THREAD {
    @Override
    public int wrong(Door one, Door other, String prefix, int operations) throws Exception {
      BlockingQueue<Integer> saved = new SynchronousQueue<>();
      AtomicInteger wrong = new AtomicInteger();
      together(
          () -> {
            for (int i = 0; i < operations; i++) {
              one.set(prefix + "form", "" + i);
              saved.put(i);
            }
          },
          () -> {
            for (int i = 0; i < operations; i++) {
              int expected = saved.take();
              // The writer may already have stored the next value.
              wrong.addAndGet(Integer.parseInt(other.get(prefix + "form")) < expected ? 1 : 0);
            }
          });
      return wrong.get();
    }
  };

  private static final int SELLERS = 4;

  /** A step that may be interrupted. */
  @FunctionalInterface
  private interface Step {
    void run() throws InterruptedException;
  }

  /** One attempt to sell. */
  @FunctionalInterface
  private interface Sale {
    boolean by(Door door);
  }

  /** Runs a job to completion, on the calling thread or another one. */
  @FunctionalInterface
  private interface Worker {
    void does(Runnable job);
  }

  /**
   * @param one a client
   * @param other the same client, or another one in the same JVM
   * @param prefix the prefix of all keys
   */
  public abstract int wrong(Door one, Door other, String prefix, int operations) throws Exception;

  private static int sales(Door one, Door other, String stock, int operations, Sale sale)
      throws Exception {
    one.set(stock, "" + operations);
    AtomicInteger sold = new AtomicInteger();
    List<Step> sellers = new ArrayList<>();
    for (int s = 0; s < SELLERS; s++) {
      Door door = s % 2 == 0 ? one : other;
      sellers.add(
          () -> {
            for (int i = 0; i < operations / SELLERS; i++) {
              sold.addAndGet(sale.by(door) ? 1 : 0);
            }
          });
    }
    together(sellers.toArray(Step[]::new));
    return sold.get() - (operations - Integer.parseInt(one.get(stock)));
  }

  private static boolean underLock(Door door, String prefix, String stock) {
    until(() -> door.take(prefix + "lock"));
    door.set(stock, "" + (Integer.parseInt(door.get(stock)) - 1));
    door.delete(prefix + "lock");
    return true;
  }

  private static int jobs(Door one, Door other, String prefix, int operations, Worker worker)
      throws Exception {
    AtomicInteger wrong = new AtomicInteger();
    together(
        () -> {
          for (int i = 0; i < operations; i++) {
            one.set(prefix + "job:" + i, "text " + i);
            one.push(prefix + "jobs", "" + i);
          }
        },
        () -> {
          for (int i = 0; i < operations; i++) {
            String[] job = new String[1];
            until(() -> (job[0] = other.pop(prefix + "jobs")) != null);
            worker.does(
                () -> {
                  String text = other.get(prefix + "job:" + job[0]);
                  wrong.addAndGet(("text " + job[0]).equals(text) ? 0 : 1);
                });
          }
        });
    return wrong.get();
  }

  private static void until(BooleanSupplier done) {
    while (!done.getAsBoolean()) {
      Thread.onSpinWait();
    }
  }

  private static void join(Future<?> job) {
    try {
      job.get(1, TimeUnit.MINUTES);
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  /** Runs each step on its own thread, waits for them and propagates a failure. */
  private static void together(Step... steps) throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(steps.length);
    try {
      List<Future<?>> all = new ArrayList<>();
      for (Step step : steps) {
        all.add(
            threads.submit(
                () -> {
                  step.run();
                  return null;
                }));
      }
      for (Future<?> one : all) {
        one.get(10, TimeUnit.MINUTES);
      }
    } finally {
      threads.shutdownNow();
    }
  }
}
