package io.github.jedisfailover.internal.client.execution.consistency;

import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.execution.stats.ReadCounts;
import io.github.jedisfailover.internal.client.lag.Proofs;
import io.github.jedisfailover.internal.client.pool.socket.Backoff;
import io.github.jedisfailover.internal.client.probe.Probes;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;

/**
 * Whether the master of one client answers, and whether it may be asked for its offset: it is by
 * reads that go there, in the same packet, and not by all of them. Thread-safe.
 */
@NullMarked
public final class MasterSilence {
  /**
   * How much longer than usual a read waits at most for a master that says nothing, if a replica
   * could serve it.
   */
  public static final int PATIENCE_MILLIS = 100;

  /** The same before anything is known of how far it is away. */
  private static final int FIRST_PATIENCE_MILLIS = 500;

  /**
   * One that loads its data answers now and then: it is tried again after this time, and longer.
   */
  private static final Backoff HOLD = new Backoff(1_000_000_000L, 8_000_000_000L);

  private static final long PACE_NANOS = 250_000;

  /** People are told of what lasts. */
  private static final long NEWS_NANOS = 3_000_000_000L;

  private static final Log log = Log.of(MasterSilence.class);

  private final Probes probes;
  private final MonotonicClock clock;
  private final String client;
  private final InfoRefusals refusals;
  private final AtomicLong lastAsked;
  private final AtomicInteger slowReads = new AtomicInteger();
  private volatile Trip quickest; // null before the first
  private volatile boolean silent;
  private volatile long silentSince;
  private volatile long holdNanos; // how long it counts as silent at least
  private volatile long heardAt; // when that ended last
  private volatile Proofs.Reign silentIn;
  private volatile boolean told;

  /** The quickest answer under one master. */
  private record Trip(Proofs.Reign reign, long nanos) {}

  public MasterSilence(
      Probes probes, MonotonicClock clock, String client, ReadCounts reads, InfoRefusals refusals) {
    this.refusals = refusals;
    this.probes = probes;
    this.clock = clock;
    this.client = client;
    this.lastAsked = new AtomicLong(clock.nanos() - PACE_NANOS);
    reads.watch(this::isSilent);
  }

  /** Whether this read should bring the question along; one of several at once is told so. */
  boolean isDue() {
    long now = clock.nanos();
    long last = lastAsked.get();
    return !refusals.isByMaster() && now - last >= PACE_NANOS && lastAsked.compareAndSet(last, now);
  }

  /** Runs a read of this client that may keep the master from answering anybody. */
  <T> T whileBusy(Exchange<T> read) {
    slowReads.incrementAndGet();
    try {
      return read.receive();
    } finally {
      slowReads.decrementAndGet();
    }
  }

  /**
   * It has left a read without an answer for too long.
   *
   * @return whether it counts as silent; it does not while it may be running a slow read
   */
  boolean wasSilent() {
    if (!silent && slowReads.get() == 0) {
      long now = clock.nanos();
      boolean again = heardAt != 0 && now - heardAt < HOLD.firstNanos();
      holdNanos = again ? HOLD.after(holdNanos) : 0;
      silentSince = now;
      silentIn = probes.proofs().reign();
      silent = true;
    }
    return silent;
  }

  /**
   * It has answered a read.
   *
   * @param nanos how long that took: one that is far away needs longer each time
   */
  void answered(long nanos) {
    Proofs.Reign reign = probes.proofs().reign();
    Trip known = quickest;
    if (known == null || nanos < known.nanos() || !known.reign().equals(reign)) {
      quickest = new Trip(reign, nanos);
    }
    answered();
    tellEnd(reign);
  }

  /** Of a read that waits for it; 0 for the usual timeout. */
  int patienceMillis() {
    if (slowReads.get() > 0 && !silent) {
      return 0;
    }
    Trip known = quickest;
    boolean measured = known != null && known.reign().equals(probes.proofs().reign());
    return measured ? PATIENCE_MILLIS + (int) (known.nanos() / 1_000_000) : FIRST_PATIENCE_MILLIS;
  }

  private void answered() {
    if (silent) {
      silent = false;
      heardAt = clock.nanos();
    }
  }

  private void tell(Proofs.Reign reign) {
    if (!told && reign.master() != null && clock.nanos() - silentSince >= NEWS_NANOS) {
      told = true;
      log.info(
          "[{}] master {} does not answer reads. Reads continue on replicas and may miss recent"
              + " writes",
          client,
          reign.master());
    }
  }

  /** Mostly it is another one that answers. */
  private void tellEnd(Proofs.Reign reign) {
    if (told && reign.master() != null) {
      told = false;
      log.info(
          "[{}] master {} answers reads. Read-your-writes consistency is restored",
          client,
          reign.master());
    }
  }

  /** While it is, the probes ask it, and no read has to wait for it. */
  boolean isSilent() {
    if (!silent && !told) {
      return false;
    }
    Proofs proofs = probes.proofs();
    boolean held = silent && clock.nanos() - silentSince < holdNanos;
    if (!held && proofs.knowsMasterSince(silentSince)) {
      answered();
      tellEnd(proofs.reign());
      return false;
    }
    if (!silent || !proofs.reign().equals(silentIn)) {
      answered(); // there is another master, which has not said anything yet
      return false;
    }
    tell(silentIn);
    probes.demand(Probes.SESSION_PACE);
    return true;
  }
}
