package io.github.jedisfailover.internal.client.execution.consistency;

import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.execution.durability.DurabilityGuard;
import io.github.jedisfailover.internal.client.execution.route.Lane;
import io.github.jedisfailover.internal.client.execution.route.Routes;
import io.github.jedisfailover.internal.client.execution.stats.ReadCounts;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.internal.client.pool.connection.NodeEvidence;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides from the master's {@link NodeEvidence} whether one client's reads continue without the
 * master, and logs that state. Thread-safe.
 */
@NullMarked
public final class MasterSilence {
  /**
   * A read that a replica could serve waits for the master this much longer than the fastest round
   * trip.
   */
  public static final int PATIENCE_MILLIS = 100;

  /** The limit that applies until a round trip has been measured. */
  private static final int FIRST_TIMEOUT_MILLIS = 500;

  /** Only an outage that lasts this long is logged. */
  private static final long LOG_AFTER_NANOS = 3_000_000_000L;

  private static final Log log = Log.of(MasterSilence.class);

  private final Routes routes;
  private final MonotonicClock clock;
  private final String client;
  private final AtomicBoolean logged = new AtomicBoolean();
  private volatile long silentSince; // 0 while reads use the master.

  public MasterSilence(Routes routes, MonotonicClock clock, String client, ReadCounts reads) {
    this.routes = routes;
    this.clock = clock;
    this.client = client;
    reads.watch(this::isSilent);
  }

  /** Runs a read that may keep the master from responding to any other client. */
  <T extends @Nullable Object> T whileBusy(Supplier<T> read) {
    Lane master = routes.master();
    return master == null ? read.get() : master.pool().evidence().whileBusy(read);
  }

  /** Records a round-trip time to the master. */
  void measured(long nanos) {
    Lane master = routes.master();
    if (master != null) {
      master.pool().evidence().measured(nanos);
    }
  }

  /** Returns how long a read waits for the master, or 0 for the socket timeout. */
  public static int patienceMillis(NodeEvidence master) {
    return master.isBusy() ? 0 : master.plusRoundTrip(PATIENCE_MILLIS, FIRST_TIMEOUT_MILLIS);
  }

  /**
   * Probes a master that has not served a read in time.
   *
   * @param waitNanos how long the caller can wait for the result
   * @return whether reads continue without the master
   */
  boolean suspect(long waitNanos) {
    Lane master = routes.master();
    if (master == null) {
      silentSince = clock.nanos() | 1;
    } else {
      master.pool().probe().responds(waitNanos);
    }
    return isSilent();
  }

  /** Has the master probed soon, unless it sends something. */
  void expectReply() {
    Lane master = routes.master();
    if (master != null) {
      master.pool().evidence().expectReply(clock.nanos());
    }
  }

  /** Returns whether the master has failed, and is not only slow. */
  boolean isDown() {
    return DurabilityGuard.isMasterDown(routes.table());
  }

  /**
   * Returns whether the master is missing, or unresponsive for another reason than this client's
   * own read.
   */
  boolean isSilent() {
    Lane lane = routes.master();
    long since = silentSince;
    if (lane == null) {
      return since != 0;
    }
    NodePool master = lane.pool();
    boolean silent = master.evidence().isUnresponsive() && !master.evidence().isBusy();
    if (silent == (since == 0)) {
      silentSince = silent ? clock.nanos() | 1 : 0;
    } else if (silent && clock.nanos() - since >= LOG_AFTER_NANOS && !logged.getAndSet(true)) {
      log.info(
          "[{}] master {} does not answer reads. Reads continue on replicas and may miss"
              + " unreplicated writes",
          client,
          master.address());
    }
    if (!silent && logged.get() && logged.getAndSet(false)) {
      log.info(
          "[{}] master {} answers reads. Read-your-writes consistency is restored",
          client,
          master.address());
    }
    return silent;
  }
}
