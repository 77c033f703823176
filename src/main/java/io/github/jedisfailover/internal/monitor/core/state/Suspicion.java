package io.github.jedisfailover.internal.monitor.core.state;

import io.github.jedisfailover.internal.monitor.core.decision.FailureTable;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What a monitor has found out about a master that it may have to replace. */
@NullMarked
public final class Suspicion {
  /** A replica that has not replied for this long abstains. */
  private static final long REPLY_MILLIS = 500;

  /** The last results of {@link FailureTable}. */
  public FailureTable.Verdict verdict = FailureTable.Verdict.WAIT;

  public boolean suspected;

  /** What the nodes were last told; {@code null} while they hold the previous leader's opinion. */
  public @Nullable Boolean stored;

  /** Whether every lease that was granted before the suspicion was stored has expired. */
  public boolean leasesExpired;

  /** When the master was last kept although it did not serve this monitor. */
  public long keptAt = Times.NEVER;

  /** The replicas that are being asked about the master. */
  public final Map<WatchedNode, Witness> witnesses = new HashMap<>();

  /** What one replica has reported. */
  public static final class Witness {
    /** When it was first asked. */
    public final long since;

    public FailureTable.Link link = FailureTable.Link.PENDING;
    public @Nullable InfoReport last;

    /** The time of the oldest request that may be unanswered. */
    public long askedAt = Times.NEVER;

    public long quietSince;
    public long heardAt = Times.NEVER;

    /** When the monitor closed its link to the master. */
    public long closedAt = Times.NEVER;

    /**
     * The number of the INFO request that shows whether it has reconnected; 0 before it is sent.
     */
    public long question;

    public Witness(long since) {
      this.since = since;
      quietSince = since;
    }

    public boolean isOverdue(WatchedNode replica, long now) {
      return replica.infoAt() < askedAt && now - askedAt > REPLY_MILLIS;
    }
  }

  /** When a replica was last seen to hear from the master. */
  public long heardAt() {
    long latest = Times.NEVER;
    for (Witness witness : witnesses.values()) {
      latest = Math.max(latest, witness.heardAt);
    }
    return latest;
  }

  public boolean isOverdue(WatchedNode replica, long now) {
    Witness witness = witnesses.get(replica);
    return witness != null && witness.isOverdue(replica, now);
  }

  /** Discards the observations. What the nodes store remains. */
  void forget() {
    verdict = FailureTable.Verdict.WAIT;
    suspected = false;
    keptAt = Times.NEVER;
    witnesses.clear();
  }
}
