package io.github.jedisfailover.internal.base.startup;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.topology.TopologySnapshot;
import io.github.jedisfailover.topology.TopologyView;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Has the building thread serve the {@link StartCallbacks} while it waits for a topology, in the
 * start or in a call. The awaited topology may depend on an address that is not mapped yet.
 */
@NullMarked
public final class ServingTopology implements TopologyView {
  private static final long STEP_NANOS = 5_000_000;

  private final TopologyView topology;
  private final StartCallbacks callbacks;
  private final BooleanSupplier closed;

  private ServingTopology(TopologyView topology, StartCallbacks callbacks, BooleanSupplier closed) {
    this.topology = topology;
    this.callbacks = callbacks;
    this.closed = closed;
  }

  /** Returns the same view if no callback is blocked. Must be called by the building thread. */
  public static TopologyView of(
      TopologyView topology, StartCallbacks callbacks, BooleanSupplier closed) {
    return callbacks.needCurrentThread()
        ? new ServingTopology(topology, callbacks, closed)
        : topology;
  }

  @Override
  public TopologySnapshot current() {
    TopologySnapshot current = topology.current();
    if (callbacks.needCurrentThread()) {
      callbacks.serve(current);
    }
    return current;
  }

  @Override
  public Optional<TopologySnapshot> awaitNewerThan(
      TopologySnapshot.Version seen, Duration timeout) {
    long start = MonotonicClock.SYSTEM.nanos();
    long left = timeout.toNanos();
    while (left > 0 && callbacks.needCurrentThread() && !closed.getAsBoolean()) {
      Optional<TopologySnapshot> newer =
          topology.awaitNewerThan(seen, Duration.ofNanos(Math.min(left, STEP_NANOS)));
      callbacks.serve(topology.current());
      if (newer.isPresent()) {
        return newer;
      }
      left = Math.max(0, timeout.toNanos() - (MonotonicClock.SYSTEM.nanos() - start));
    }
    return topology.awaitNewerThan(seen, Duration.ofNanos(left));
  }
}
