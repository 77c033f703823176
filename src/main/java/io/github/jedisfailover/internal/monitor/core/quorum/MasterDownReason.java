package io.github.jedisfailover.internal.monitor.core.quorum;

import io.github.jedisfailover.internal.monitor.core.decision.FailureTable;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.Handover;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Describes why a master cannot be used or was replaced, in words that follow its address. */
@NullMarked
public final class MasterDownReason {
  /** The reason with {@code copies}, after which the group may have to wait for an operator. */
  public static final String MAY_LACK_WRITES = "may lack acknowledged writes";

  /** Begins the reason of a master that is disconnected or owes a reply, even if it is not down. */
  static final String NO_ANSWER = "does not answer";

  private MasterDownReason() {}

  /** Empty if the master is healthy, or steps down in a switchover. */
  public static String of(CoreState s, Group g) {
    WatchedNode m = g.master();
    List<String> details = new ArrayList<>();
    String why = "";
    if (g.term().hasMoved()) {
      why = "has restarted at another address";
    } else if (g.term().goneBy() == FailureTable.Verdict.UNREACHABLE) {
      why = "is unreachable";
      details.add("its host has not answered for unreachableAfter, and no replica reaches it");
    } else if (g.term().goneBy() == FailureTable.Verdict.HUNG_EARLY) {
      why = "is hung";
      details.add("it has not replied for hungAfter, and no replica reaches it");
    } else if (!m.link.up() || g.term().isSilent() || seemsSilent(s, g)) {
      why = NO_ANSWER;
      details.add(m.link.up() ? "" : m.link.lostBy());
      details.add(g.term().isGone() ? "its replicas have lost their connections too" : "");
    } else if (!ofRestart(g).isEmpty()) {
      why = ofRestart(g);
    } else if (m.isDetached() && !mayBeSteppingDown(s, g)) {
      why = "is a replica that is detached from replication";
    } else if (m.process().isRebooting() && m.loads()) {
      why = "has restarted and is loading its data";
    } else if (isUnaccepted(g)) {
      why = "is being checked for data loss";
    } else if (m.sDown() && !m.link.takesWrites()) {
      why = "cannot save its data and rejects writes";
    } else if (m.sDown() && isDemotedWithoutSuccessor(g)) {
      why = "has been made a replica";
    }
    if (g.term().isObjectivelyDown() && !s.elected) {
      long agreeing = 1 + g.opinions.values().stream().filter(o -> o.masterDown).count();
      details.add(agreeing + " of " + s.voters(g) + " monitors agree");
    }
    details.removeIf(String::isEmpty);
    return why.isEmpty() || details.isEmpty() ? why : why + " (" + String.join(", ", details) + ")";
  }

  /** Why a restarted master is not accepted; empty if that is not the case. */
  public static String ofRestart(Group g) {
    // Without a recorded process, the master is treated as restarted although it may not be.
    boolean known = !g.record().runId().isEmpty() || g.master().process().restarted;
    String restarted = known ? "has restarted and " : "";
    return switch (g.term().decision().row()) {
      case BEHIND, GUARDED -> restarted + "lacks data that a replica has";
      case UNPROVEN -> "has restarted from a snapshot of unknown age";
      case LOST_WITH_COPIES -> isUnaccepted(g) ? restarted + MAY_LACK_WRITES : "";
      default -> "";
    };
  }

  /**
   * With {@code copies}, a switchover detaches the master, and the other voters see that before
   * they hear of its successor. If none follows, they mark the master as down.
   */
  private static boolean mayBeSteppingDown(CoreState s, Group g) {
    boolean announced =
        g.announcementHeardAt >= g.term().switchedAt
            && s.now - g.announcementHeardAt <= 2 * Times.SWITCHOVER_NOTICE + Times.LONGEST_PAUSE;
    return g.failover().handover() != null
        || announced && !g.master().sDown() && !g.hasUnacceptedMaster();
  }

  private static boolean isDemotedWithoutSuccessor(Group g) {
    return g.master().hasFreshInfo()
        && !g.master().reportsMaster()
        && g.failover().handover() == null
        && !g.promotionSeen()
        && g.replicas.values().stream().noneMatch(r -> wasPromoted(g, r));
  }

  /** With {@code copies}, a failover also detaches a node that an operator has promoted. */
  private static boolean wasPromoted(Group g, WatchedNode node) {
    return node.reportsMaster()
        || node.isKnownProcess() && node.status(g.record()).wasDetachedAfterPromotion();
  }

  /** After a promotion the record names the successor, which says nothing about this process. */
  private static boolean isUnaccepted(Group g) {
    return g.hasUnacceptedMaster() && !g.promotionSeen();
  }

  /** The master may answer again by the time that its successor is known. */
  public static String ofReplaced(CoreState s, Group g) {
    String now = of(s, g);
    return now.isEmpty() ? g.term().trouble() : now;
  }

  /**
   * Remembers the reason, because the master may recover before it is replaced. Called after each
   * input that concerns the group.
   */
  public static void remember(CoreState s, Group g) {
    WatchedNode m = g.master();
    boolean election = g.failingOver() || s.now - g.election.backoffSince() < Times.ROLE_TOLD;
    boolean restarted =
        m.process().restarted
            && m.process().since > Math.max(g.term().switchedAt, s.now - Times.ROLE_TOLD);
    if (m.sDown() || !m.link.up()) {
      g.term().rememberTrouble(ofReplaced(s, g));
    } else if (restarted) {
      g.term().rememberTrouble("has restarted");
    } else if (m.isKnownProcess() && (!election || hasConfirmedPause(g))) {
      g.term().rememberTrouble("");
    }
  }

  /** A master that takes part in a switchover is not replaced for its earlier trouble. */
  private static boolean hasConfirmedPause(Group g) {
    Handover h = g.failover().handover();
    return h != null && h.offset != Times.NEVER && !g.promotionSeen();
  }

  /** Other monitors may have replaced the master before this one would consider it down. */
  private static boolean seemsSilent(CoreState s, Group g) {
    return g.master().link.silence(s.now) > g.settings.downAfterMillis() / 4;
  }
}
