package io.github.jedisfailover.internal.client.observe;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link MasterCheck} when health is requested, so an unobserved client sends nothing. The
 * check has its own thread, and a slow one counts for the next report. Thread-safe.
 */
@NullMarked
final class MasterChecks {
  private static final long INTERVAL_NANOS = 1_000_000_000;
  private static final long WAIT_NANOS = 200_000_000;

  private final MasterCheck check;
  private final DaemonThreads threads;
  private final MonotonicClock clock;
  private final AtomicReference<@Nullable Run> latest = new AtomicReference<>();

  private record Run(
      long generation,
      TopologySnapshot topology,
      long startedAt,
      CountDownLatch done,
      AtomicReference<MasterCheck.Result> result) {}

  MasterChecks(MasterCheck check, DaemonThreads threads, MonotonicClock clock) {
    this.check = check;
    this.threads = threads;
    this.clock = clock;
  }

  MasterCheck.Result result(NodePool master, TopologySnapshot topology) {
    Run last = latest.get();
    if (last == null
        || last.generation() < master.generation()
        || isOutdated(last, topology.version())) {
      Run next =
          new Run(
              master.generation(),
              topology,
              clock.nanos(),
              new CountDownLatch(1),
              new AtomicReference<>(resultOf(last, master)));
      if (latest.compareAndSet(last, next)) {
        start(next, master);
      }
    }
    Run run = Objects.requireNonNull(latest.get());
    try {
      run.done().await(run.startedAt() + WAIT_NANOS - clock.nanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return resultOf(run, master);
  }

  private boolean isOutdated(Run run, TopologySnapshot.Version topology) {
    return run.done().getCount() == 0
        && (clock.nanos() - run.startedAt() >= INTERVAL_NANOS
            || !run.topology().version().equals(topology));
  }

  private static MasterCheck.Result resultOf(@Nullable Run run, NodePool master) {
    if (run == null || run.generation() != master.generation()) {
      return MasterCheck.Result.UNKNOWN;
    }
    MasterCheck.Result result = Objects.requireNonNull(run.result().get());
    return PauseCheck.isDue(master) ? result : result.withoutPause(); // A write may have succeeded.
  }

  private void start(Run run, NodePool master) {
    try {
      threads.start(
          "health",
          () -> {
            try {
              run.result()
                  .set(
                      check
                          .run(master, run.topology())
                          .orElseGet(resultOf(run, master)::withoutPause));
            } finally {
              run.done().countDown();
            }
          });
    } catch (IllegalStateException | OutOfMemoryError e) {
      run.done().countDown(); // The client is closed, or no thread is available.
    }
  }
}
