package io.github.jedisfailover.internal.client.execution.consistency;

import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.execution.stats.ReadCounts;
import io.github.jedisfailover.internal.client.lag.Proofs;
import io.github.jedisfailover.internal.client.pool.socket.Backoff;
import io.github.jedisfailover.internal.client.probe.Probes;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether the master responds to one client's reads, and limits how often a read also
 * queries the master's offset in its packet. Thread-safe.
 */
@NullMarked
public final class MasterSilence {
  /**
   * A read that a replica could serve, and then the probe, each wait for the master this much
   * longer than the fastest round trip.
   */
  public static final int PATIENCE_MILLIS = 100;

  /** The limit that applies until a round trip has been measured. */
  private static final int FIRST_TIMEOUT_MILLIS = 500;

  /**
   * A master that is loading its data responds intermittently, so it is avoided for longer after
   * each relapse.
   */
  private static final Backoff HOLD = new Backoff(1_000_000_000L, 8_000_000_000L);

  private static final long QUERY_INTERVAL_NANOS = 250_000;

  /** Only an outage that lasts this long is logged. */
  private static final long LOG_AFTER_NANOS = 3_000_000_000L;

  private static final Log log = Log.of(MasterSilence.class);

  private final Probes probes;
  private final MasterProbe probe;
  private final MonotonicClock clock;
  private final String client;
  private final InfoRefusals refusals;
  private final AtomicLong lastAsked;
  private final AtomicInteger slowReads = new AtomicInteger();
  private volatile @Nullable Trip quickest; // Null before the first reply.
  private volatile boolean silent;
  private volatile long silentSince;
  private volatile long holdNanos; // The master is avoided for at least this long.
  private volatile long recoveredAt; // When the master last became responsive again.
  private volatile Proofs.@Nullable Reign silentIn;
  private volatile boolean logged;

  /** The fastest round trip to one master. */
  private record Trip(Proofs.Reign reign, long nanos) {}

  public MasterSilence(
      Probes probes,
      MasterProbe probe,
      MonotonicClock clock,
      String client,
      ReadCounts reads,
      InfoRefusals refusals) {
    this.refusals = refusals;
    this.probes = probes;
    this.probe = probe;
    this.clock = clock;
    this.client = client;
    this.lastAsked = new AtomicLong(clock.nanos() - QUERY_INTERVAL_NANOS);
    reads.watch(this::isSilent);
  }

  /**
   * Returns whether this read should query the offset. Only one of several concurrent reads does.
   */
  boolean isDue() {
    long now = clock.nanos();
    long last = lastAsked.get();
    return !refusals.isByMaster()
        && now - last >= QUERY_INTERVAL_NANOS
        && lastAsked.compareAndSet(last, now);
  }

  /** Runs a read that may keep the master from responding to any other client. */
  <T extends @Nullable Object> T whileBusy(Supplier<T> read) {
    slowReads.incrementAndGet();
    try {
      return read.get();
    } finally {
      slowReads.decrementAndGet();
    }
  }

  /**
   * Probes a master whose reply is overdue, unless it may be running a slow read of this client.
   *
   * @param waitNanos how long the caller can wait for the result
   * @return whether the master counts as unresponsive
   */
  boolean suspect(long waitNanos) {
    int timeoutMillis = patienceMillis();
    if (!isSilent() && timeoutMillis > 0) {
      Proofs.Reign reign = probes.proofs().reign();
      probe.start(timeoutMillis, () -> unanswered(reign));
      probe.await(Math.min(waitNanos, 2_000_000L * timeoutMillis));
    }
    return isSilent();
  }

  private void unanswered(Proofs.Reign reign) {
    if (!silent && slowReads.get() == 0) {
      long now = clock.nanos();
      boolean again = recoveredAt != 0 && now - recoveredAt < HOLD.firstNanos();
      holdNanos = again ? HOLD.after(holdNanos) : 0;
      silentSince = now;
      silentIn = reign;
      silent = true;
    }
  }

  /**
   * Records the master's reply to a read.
   *
   * @param nanos the round-trip time, which raises the timeout for a distant master
   */
  void answered(long nanos) {
    measured(nanos);
    answered();
    logRecovery(probes.proofs().reign());
  }

  /** Records a round-trip time to the master. */
  void measured(long nanos) {
    Proofs.Reign reign = probes.proofs().reign();
    Trip known = quickest;
    if (known == null || nanos < known.nanos() || !known.reign().equals(reign)) {
      quickest = new Trip(reign, nanos);
    }
  }

  /** Returns how long a read waits for the master, or 0 for the socket timeout. */
  int patienceMillis() {
    if (slowReads.get() > 0 && !silent) {
      return 0;
    }
    Trip known = quickest;
    return known != null && known.reign().equals(probes.proofs().reign())
        ? PATIENCE_MILLIS + (int) (known.nanos() / 1_000_000)
        : FIRST_TIMEOUT_MILLIS;
  }

  private void answered() {
    if (silent) {
      silent = false;
      recoveredAt = clock.nanos();
    }
  }

  private void logOutage(Proofs.Reign reign) {
    if (!logged && reign.master() != null && clock.nanos() - silentSince >= LOG_AFTER_NANOS) {
      logged = true;
      log.info(
          "[{}] master {} does not answer reads. Reads continue on replicas and may miss recent"
              + " writes",
          client,
          reign.master());
    }
  }

  /** Logs the end of the outage. Usually a new master has responded. */
  private void logRecovery(Proofs.Reign reign) {
    if (logged && reign.master() != null) {
      logged = false;
      log.info(
          "[{}] master {} answers reads. Read-your-writes consistency is restored",
          client,
          reign.master());
    }
  }

  /**
   * Returns whether the master is unresponsive. Meanwhile the probes query it, so that no read has
   * to wait for it.
   */
  boolean isSilent() {
    if (!silent && !logged) {
      return false;
    }
    Proofs proofs = probes.proofs();
    boolean held = silent && clock.nanos() - silentSince < holdNanos;
    if (!held && proofs.knowsMasterSince(silentSince)) {
      answered();
      logRecovery(proofs.reign());
      return false;
    }
    Proofs.Reign affected = silent ? silentIn : null;
    if (affected == null || !proofs.reign().equals(affected)) {
      answered(); // A new master has not been queried yet.
      return false;
    }
    logOutage(affected);
    probes.demand(Probes.SESSION_PACE);
    return true;
  }
}
