package io.github.jedisfailover.internal.monitor.core.sim;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Compares each change of the master process with what Redis Sentinel would choose in the same
 * state. It fails if the change drops an acknowledged write that Sentinel's choice has, unless the
 * case is one of the documented exceptions, which it collects.
 */
final class DecisionAudit {
  /**
   * A replica in sync may lag by two seconds, and the link-down time has a one-second resolution.
   */
  private static final int TAIL_IDS = 4 * Workload.IDS_PER_SECOND;

  /** A monitor knows its nodes this long after it started or was paused. */
  private static final long WARM_UP_MILLIS = 1_500;

  private final SimWorld w;
  private SimRedis master;
  private NodeAddress servedAt;
  private String process;
  private int incarnation;
  private long epoch;

  /** The data of the node that acknowledged the newest write. Other writes are lost already. */
  private DataSet served;

  private boolean servedByHand;
  private long unavailableSince;

  /** When Sentinel last considered the master down. It completes a failover that has begun. */
  private long lastDownAt = Long.MIN_VALUE / 2;

  /** For each promoted process, the replica that Sentinel would have chosen at that moment. */
  private final Map<String, Optional<SimRedis>> alternatives = new HashMap<>();

  /**
   * The state of the master when a promotion was sent.
   *
   * @param down whether Sentinel considered it down
   * @param gone whether its process had exited, and no monitor could know of a new one yet
   */
  private record Promotion(long sentAt, boolean down, boolean gone) {}

  /** The last promotion that was sent to each process. */
  private final Map<String, Promotion> promotions = new HashMap<>();

  final BitSet acknowledged = new BitSet();
  final List<Verdict> exceptions = new ArrayList<>();
  int decisions;

  /** Whether a decision kept an acknowledged write that Sentinel's choice lacks. */
  boolean gained;

  /** Whether an operator writes to the last elected master while no monitor runs. */
  boolean operatorWrites;

  /** Whether decisions are checked; they are not under Sentinel's own policy. */
  boolean checks;

  DecisionAudit(SimWorld world) {
    this.w = world;
  }

  void acknowledged(SimRedis node, int id, boolean byHand) {
    acknowledged.set(id);
    served = node.data.copy();
    servedByHand = byHand;
  }

  /** Monitors without state begin with the first epoch. */
  void forgetEpochs() {
    master = null;
    epoch = 0;
  }

  /** The node that a monitor means by its master's address, even if it has moved since. */
  SimRedis masterAt(NodeAddress address) {
    return master != null && servedAt.equals(address) ? master : w.nodes.get(address);
  }

  /** Tracks the master's availability at each replication step. */
  void look() {
    boolean available =
        master == null
            || master.answersSince(w.now)
                && w.monitors.stream().allMatch(m -> w.connected(m.address, master.address));
    if (!available) {
      boolean down = w.now - unavailableSince >= w.settings.downAfterMillis() - 100;
      lastDownAt = down ? w.now : lastDownAt;
    } else if (!wasDown()) {
      // Sentinel needs a connection and a reply before it notices that a master is back.
      unavailableSince = w.now;
    }
  }

  private boolean wasDown() {
    return w.now - lastDownAt <= w.decisionMillis();
  }

  /**
   * Records that a monitor has sent a promotion, which may run much later and cannot be cancelled.
   */
  void promotionSent(SimRedis next) {
    promotions.put(next.runId, promotionNow());
  }

  private Promotion promotionNow() {
    SimRedis old = master == null ? null : w.nodes.get(master.address);
    boolean gone = old != null && (!old.alive || w.now - old.readyAt() <= w.decisionMillis());
    return new Promotion(w.now, wasDown(), gone);
  }

  /** Called just before a replica is promoted, because the promotion changes what it reports. */
  void promoting(SimRedis next, SimMonitor by) {
    if (master != null && !next.master()) {
      alternatives.put(
          next.runId, SentinelChoice.among(w, master, by, w.now - unavailableSince, next));
    }
  }

  /** Called when a monitor has published a master to its clients. */
  void published(SimMonitor by) {
    SimRedis next = w.nodes.get(by.master());
    if (master != null
        && next != null
        && !servedAt.equals(next.address)
        && w.monitors.stream()
            .allMatch(m -> m.masterEpoch() == 0 && next.address.equals(m.master()))
        && !next.alive) {
      master = next; // Monitors without state have agreed on a master that is down.
      servedAt = next.address;
    }
    if (next == null || !by.admits(next) || !next.master() || by.masterEpoch() < epoch) {
      return;
    }
    boolean elected = master != null && next.address != master.address && by.masterEpoch() > epoch;
    boolean restarted = next == master && !next.runId.equals(process);
    if (checks && served != null && (elected || restarted)) {
      decisions++;
      if (elected) {
        checkReplacement(w.nodes.get(master.address), next, by);
      } else {
        checkAcceptance(next, by);
      }
    }
    master = next;
    servedAt = next.address;
    process = next.runId;
    incarnation = next.incarnation;
    epoch = by.masterEpoch();
    if (elected || restarted) {
      unavailableSince = w.now;
      lastDownAt = elected ? Long.MIN_VALUE / 2 : lastDownAt;
    }
    w.clients.byHand = elected && operatorWrites ? next : w.clients.byHand;
  }

  private void checkReplacement(SimRedis old, SimRedis next, SimMonitor by) {
    long downMillis = w.now - unavailableSince;
    Promotion now = promotionNow();
    Promotion sent = promotions.getOrDefault(next.runId, now);
    promotions.remove(next.runId);
    boolean pending = w.now - sent.sentAt() <= w.settings.failoverTimeoutMillis();
    boolean down = now.down() || pending && sent.down();
    boolean gone = now.gone() || pending && sent.gone();
    Optional<SimRedis> replica =
        alternatives.containsKey(next.runId)
            ? alternatives.remove(next.runId)
            : SentinelChoice.among(w, old, by, downMillis, next);
    boolean replaced = old.alive ? !old.master() || down && quorumMissed(old) : down;
    SimRedis theirs = replaced ? replica.orElse(old) : old;
    gained |= !onlyIn(next.data.ids(), theirs.keptWrites()).isEmpty();
    BitSet dropped = onlyIn(theirs.keptWrites(), next.data.ids());
    if (dropped.isEmpty()) {
      return;
    }
    boolean tail = dropped.length() - dropped.nextSetBit(0) <= TAIL_IDS;
    Optional<Verdict> exception =
        theirs == old
            ? excuseForLeaving(old, next, down, gone, tail)
            : excuseForPassingOver(old, next, theirs);
    exceptions.add(
        exception
            .or(() -> excuseForMoves(old, theirs, by))
            .or(() -> excuseForSecondMaster(old, by))
            .orElseThrow(
                () ->
                    new AssertionError(
                        "%s lacks %d acknowledged writes that Sentinel's choice %s has"
                            .formatted(next, dropped.cardinality(), theirs))));
  }

  /**
   * Monitors without state have found only a second master, which an operator had promoted. They
   * have then replaced that node, and the real master was no candidate.
   */
  private Optional<Verdict> excuseForSecondMaster(SimRedis old, SimMonitor by) {
    SimRedis replaced = w.nodes.get(by.formerMaster);
    boolean found =
        epoch == 0
            && replaced != null
            && replaced != old
            && replaced.master()
            && replaced.order == SimRedis.Order.PEOPLE;
    return Optional.of(Verdict.OPERATOR_PROMOTION).filter(any -> found);
  }

  private Optional<Verdict> excuseForMoves(SimRedis old, SimRedis theirs, SimMonitor by) {
    if (!w.names.used) {
      return Optional.empty();
    }
    if (w.names.leadsToAnotherNode(by, old)) {
      return Optional.of(Verdict.OUTDATED_DNS);
    }
    if (w.names.hasMissed(by, old, servedAt)) {
      return Optional.of(Verdict.MISSED_MOVE);
    }
    boolean unjoined = theirs != old && !theirs.data.id.equals(served.id);
    return Optional.of(Verdict.EMPTY_REPLICA)
        .filter(any -> unjoined && theirs.data.keys(w.now) == 0);
  }

  /** Whether a quorum ran for {@code downAfter} before this master answered PING again. */
  private boolean quorumMissed(SimRedis old) {
    boolean back = old.answersSince(w.now) && old.incarnation > incarnation;
    long since =
        (back ? Math.max(old.startedAt, old.foundAt) : w.now)
            - (w.settings.downAfterMillis() - 100);
    return w.monitors.stream().filter(m -> m.startedAt <= since).count() >= w.settings.quorum();
  }

  private BitSet onlyIn(BitSet writes, BitSet others) {
    writes.and(served.ids());
    writes.andNot(others);
    return writes;
  }

  private Optional<Verdict> excuseForLeaving(
      SimRedis old, SimRedis next, boolean down, boolean gone, boolean tail) {
    boolean unobserved = !wasWatchedSince(Math.min(old.endedAt, w.now) - 2 * WARM_UP_MILLIS);
    if (next.order == SimRedis.Order.PEOPLE) {
      return Optional.of(Verdict.OPERATOR_PROMOTION);
    } else if (isOutdatedReplica(old)) {
      return Optional.of(Verdict.MASTER_IS_REPLICA);
    } else if (down) {
      return Optional.of(Verdict.LATE_MONITORS);
    } else if (servedByHand && old.alive) {
      return Optional.of(Verdict.BYPASSING_CLIENTS);
    } else if (old.alive && old.loadedEmptySnapshotWithoutId()) {
      return Optional.of(Verdict.EMPTY_SNAPSHOT);
    } else if (!tail && !unobserved) {
      return Optional.empty();
    }
    // After two restarts, the snapshot's replication ID is from a process that was never accepted.
    boolean unknownAge = old.version < 7 || old.incarnation > incarnation + 1;
    if (old.alive && old.disk.kind != SimDisk.Kind.AOF && unknownAge) {
      return Optional.of(Verdict.UNPROVEN_SNAPSHOT);
    }
    return gone ? Optional.of(Verdict.EARLY_FAILOVER) : Optional.empty();
  }

  /** Whether the former master runs as a replica, and its disk was lost or outdated. */
  private boolean isOutdatedReplica(SimRedis old) {
    return old.alive && !old.master() && served.in(old.data) < served.writes;
  }

  private Optional<Verdict> excuseForPassingOver(SimRedis old, SimRedis next, SimRedis theirs) {
    if (next.order == SimRedis.Order.PEOPLE) {
      return Optional.of(Verdict.OPERATOR_PROMOTION);
    } else if (isOutdatedReplica(old)) {
      return Optional.of(Verdict.MASTER_IS_REPLICA);
    } else if (theirs.loadedEmptySnapshotWithoutId()) {
      return Optional.of(Verdict.EMPTY_SNAPSHOT);
    }
    return Optional.empty();
  }

  /**
   * Checks that a master that lost all data does not empty its replicas. Sentinel lacks this
   * protection.
   */
  private void checkAcceptance(SimRedis next, SimMonitor by) {
    if (!next.startedWithoutData() || w.faults || !wasWatchedSince(next.endedAt - WARM_UP_MILLIS)) {
      return;
    }
    for (SimRedis replica : w.nodes.values()) {
      boolean inSync =
          !replica.master()
              && replica.priority != 0
              && replica.answersSince(next.endedAt)
              && replica.copying.sourceSince(next.endedAt) == next
              && replica.data.keys(w.now) > 0
              && replica.data.in(next.data) == 0
              && w.connectedSince(by.address, replica.address, next.endedAt);
      boolean fellThrough = w.now - next.startedAt > w.settings.failoverTimeoutMillis();
      w.invariants.check(
          !inSync || fellThrough, next + " is accepted empty, and " + replica + " has the data");
    }
  }

  private boolean wasWatchedSince(long since) {
    return w.monitors.stream()
        .allMatch(m -> m.alive && m.startedAt <= since && m.stalledUntil <= since);
  }
}
