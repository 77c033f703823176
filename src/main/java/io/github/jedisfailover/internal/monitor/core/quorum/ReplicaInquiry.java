package io.github.jedisfailover.internal.monitor.core.quorum;

import io.github.jedisfailover.internal.monitor.core.decision.FailureTable;
import io.github.jedisfailover.internal.monitor.core.decision.FailureTable.Link;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.Suspicion.Witness;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Asks the replicas about their links to the master. A link looks up long after its master has
 * hung, so only new input or a new connection shows that the master is alive.
 */
@NullMarked
final class ReplicaInquiry {
  /** A replica notices the loss of its master within milliseconds, unless it is busy. */
  private static final long NOTICE_MILLIS = 300;

  /** Replicas report the downtime of their link in whole seconds. */
  private static final long ROUNDING_MILLIS = 1_000;

  private static final Set<Link> UNLINKED =
      Set.of(Link.LOST, Link.LOST_EARLIER, Link.NOT_RECONNECTED, Link.DOWN);

  private final CoreState s;

  ReplicaInquiry(CoreState state) {
    this.s = state;
  }

  /**
   * Sends the requests that are due, and returns what the replies show.
   *
   * @param exitedSince since when the master seems to have exited; otherwise {@link Times#NEVER}
   */
  FailureTable.Replicas ask(Group g, long exitedSince) {
    Set<Link> links = EnumSet.noneOf(Link.class);
    for (WatchedNode r : g.replicas.values()) {
      if (r.aliasOf() != null || !r.usable()) {
        continue;
      }
      Witness w = g.suspicion.witnesses.computeIfAbsent(r, any -> new Witness(s.now));
      long since =
          Math.max(exitedSince == Times.NEVER ? w.since : exitedSince, r.link.connectedAt());
      if (r.infoAt() >= Math.max(since, w.since) && r.info() != w.last) {
        compare(g, r, w);
      }
      w.link =
          w.isOverdue(r, s.repliesReadAt())
              ? Link.OVERDUE
              : r.infoAt() < since ? Link.PENDING : link(g, r, w, exitedSince);
      links.add(w.link);
      askIfDue(g, r, w, exitedSince);
    }
    return new FailureTable.Replicas(links, s.now - g.suspicion.heardAt(), false);
  }

  /** Compares a new reply with the previous one. */
  private void compare(Group g, WatchedNode r, Witness w) {
    InfoReport before = w.last;
    InfoReport info = r.info();
    w.last = info;
    if (before == null || !before.runId().equals(info.runId())) {
      w.quietSince = s.now;
      return;
    }
    // The source of a snapshot is unknown until it is loaded. After a close, it may be a new
    // process.
    boolean transfers =
        info.syncing() && !r.loads() && g.master().link.host.closedAt() == Times.NEVER;
    boolean grown =
        (info.linkUp() || transfers) && info.replicationInput() > before.replicationInput();
    boolean reconnected = info.linkUp() && (!before.linkUp() || hasReconnectResult(r, w));
    if (isLinkedToAnotherProcess(g, r)) {
      w.heardAt = Times.NEVER;
    } else if (replicatesFromMaster(g, r) && (grown || reconnected)) {
      w.heardAt = s.now;
      w.quietSince = s.now;
      w.closedAt = Times.NEVER;
    }
  }

  private Link link(Group g, WatchedNode r, Witness w, long exitedSince) {
    InfoReport info = r.info();
    // A monitor that was elected after the exit does not know its time, and may find the replicas
    // detached.
    Link unprompted = g.master().link.host.isInherited() ? Link.LOST : Link.DOWN;
    Link down = w.closedAt == Times.NEVER ? unprompted : Link.NOT_RECONNECTED;
    if (!replicatesFromMaster(g, r)) {
      return down;
    } else if (info.syncing()) {
      return Link.SYNCING;
    } else if (isLinkedToAnotherProcess(g, r)) {
      return Link.OTHER_PROCESS;
    } else if (w.closedAt >= r.link.connectedAt()) {
      return hasReconnectResult(r, w) && !info.linkUp() ? down : Link.PENDING;
    } else if (info.linkUp()) {
      return r.infoAt() - w.quietSince >= g.settings.leaseMillis() / 2 ? Link.QUIET : Link.PENDING;
    }
    if (down == Link.LOST
        || exitedSince == Times.NEVER
        || w.closedAt != Times.NEVER
        || info.linkDownSeconds() < 0) {
      return down;
    }
    long lostBy = s.now - info.linkDownSeconds() * 1_000 + NOTICE_MILLIS + ROUNDING_MILLIS;
    return lostBy >= exitedSince
        ? Link.LOST
        : lostBy >= g.master().link.lastPong() ? Link.LOST_EARLIER : down;
  }

  private void askIfDue(Group g, WatchedNode r, Witness w, long exitedSince) {
    boolean confirms = UNLINKED.contains(w.link);
    long period =
        s.elected ? Math.max(Times.TICK, g.settings.leaseMillis() / 8) : Times.INFO_PERIOD_AWAITED;
    if (!confirms && s.now - exitedSince < NOTICE_MILLIS) {
      period = Times.TICK;
    }
    boolean result =
        w.closedAt != Times.NEVER
            && w.question == 0
            && s.now - w.closedAt >= g.settings.leaseMillis() / 4;
    boolean due = s.now - r.infoAskedAt() >= period || !confirms && r.infoAskedAt() < exitedSince;
    if (result || due && (s.elected || !confirms)) {
      s.askInfo(r);
      w.question = result ? r.asked() : w.question;
    }
    if (r.infoAt() >= w.askedAt) {
      w.askedAt = r.infoAskedAt();
    }
  }

  /** Makes the replicas with a quiet link reconnect. */
  void reconnect(Group g) {
    for (WatchedNode r : g.replicas.values()) {
      Witness w = g.suspicion.witnesses.get(r);
      if (w != null && w.link == Link.QUIET && r.usable() && r.aliasOf() == null) {
        w.closedAt = s.now;
        w.question = 0;
        s.act(new CoreAction.DropMasterLink(r.target));
      }
    }
  }

  private static boolean hasReconnectResult(WatchedNode r, Witness w) {
    return w.closedAt >= r.link.connectedAt()
        && w.question > 0
        && r.process().answered() >= w.question;
  }

  private static boolean replicatesFromMaster(Group g, WatchedNode r) {
    return r.member() && !r.reportsMaster() && g.master().address().equals(r.reportedMaster());
  }

  /** Every start of a master creates a new replication ID. */
  private static boolean isLinkedToAnotherProcess(Group g, WatchedNode r) {
    String id = g.record().replicationId();
    return r.info().linkUp() && !id.isEmpty() && !id.equals(r.info().data().history());
  }

  /** When the last replica lost the master; empty if one still has it or has not reported yet. */
  static OptionalLong lastLinkLoss(Group g) {
    return lastLinkLoss(g, r -> replicatesFromMaster(g, r));
  }

  /**
   * When a master that is gone was last linked to a replica. Detached replicas count here, although
   * they cannot show that a master has been silent since.
   */
  static OptionalLong goneSince(Group g) {
    return lastLinkLoss(g, r -> replicatesFromMaster(g, r) || g.isSetAside(r));
  }

  private static OptionalLong lastLinkLoss(Group g, Predicate<WatchedNode> counts) {
    List<WatchedNode> replicas =
        g.replicas.values().stream()
            .filter(r -> r.member() && r.usable() && (r.info() == null || counts.test(r)))
            .toList();
    if (replicas.stream()
        .anyMatch(r -> r.info() == null || r.info().linkUp() || r.info().syncing())) {
      return OptionalLong.empty();
    }
    return replicas.stream()
        .filter(r -> r.info().linkDownSeconds() >= 0)
        .mapToLong(
            r -> r.infoAt() - Math.max(0, r.info().linkDownSeconds() * 1_000 - ROUNDING_MILLIS))
        .max();
  }
}
