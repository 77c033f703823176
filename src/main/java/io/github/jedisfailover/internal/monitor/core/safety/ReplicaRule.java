package io.github.jedisfailover.internal.monitor.core.safety;

import static io.github.jedisfailover.internal.monitor.core.state.Times.NEVER;

import io.github.jedisfailover.internal.monitor.core.decision.MemberTable;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.quorum.HelloRule;
import io.github.jedisfailover.internal.monitor.core.settings.Period;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.Texts;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** Applies {@link MemberTable}: makes the other members replicas of the accepted master. */
@NullMarked
public final class ReplicaRule {
  private final CoreState s;
  private final HelloRule hellos;
  private final AddressAliasRule aliases;

  public ReplicaRule(CoreState state, HelloRule hellos, AddressAliasRule aliases) {
    this.s = state;
    this.hellos = hellos;
    this.aliases = aliases;
  }

  /** The row for a node that has answered INFO. */
  public static MemberTable row(CoreState s, Group g, WatchedNode n) {
    WatchedNode m =
        g.promotionSeen() ? Objects.requireNonNull(g.failover().promoted()) : g.master();
    return MemberTable.decide(
        n.status(g.record()),
        m.info() == null ? null : m.status(g.record()),
        address -> {
          WatchedNode other = address == null ? null : g.node(g.known(s.names, address));
          // A replica may not have been told yet that its master has moved.
          boolean left =
              s.elected
                  && address != null
                  && g.seeds.isFormer(address)
                  && !n.reportsMaster()
                  && address.equals(n.info().masterAddress())
                  && !n.info().linkUp();
          return other != null && other.member() || left;
        });
  }

  /** Why a node that answers is not made a replica; empty if nothing prevents that. */
  public static String whyLeftAlone(CoreState s, Group g, WatchedNode n) {
    if (n.aliasOf() != null || !n.link.up() || !n.isKnownProcess() || n.loads()) {
      return "";
    }
    if (g.isOutsideSeeds(n)) {
      return "no configured host name resolves to its address any more";
    }
    MemberTable row = row(s, g, n);
    if (n.member()) {
      return s.departures.provenDemotion() ? row.reason : "";
    }
    boolean unknown = row.isForeign() || row == MemberTable.PRESUMED_OURS;
    return unknown && g.seeds.contains(n.address())
        ? "it has data and has never replicated from the group"
        : "";
  }

  /** Called after an INFO reply of a node that is not the master. */
  public void read(Group g, WatchedNode n) {
    if (g.failingOver() || s.awaitsOperator || n.loads() && s.departures.provenDemotion()) {
      return;
    }
    String why = whyLeftAlone(s, g, n);
    boolean lasting = s.now - n.process().since >= Times.ROLE_TOLD; // Its master has answered too.
    if (lasting && n.progress().leaveAlone(why) && !why.isEmpty()) {
      s.warn(g, "+foreign-data", Texts.node(g, n) + " #" + why);
    }
    NodeAddress master = g.master().address();
    if (!why.isEmpty() || !n.member()) {
      return;
    } else if (awaitsMasterPosition(g, n)) {
      if (n.isDetached()) {
        s.askInfo(g.master()); // Writes may be waiting for this replica.
      }
    } else if (n.reportsMaster()) {
      demote(g, n);
    } else if (n.isDetached() && s.departures.emptyMaster()) {
      reattach(g, n);
    } else if (!master.equals(n.reportedMaster()) || followsOutdatedName(g, n)) {
      redirect(g, n);
    } else if (aliases.needsListedAddress(g, n) && mayCommand(g, n, NEVER)) {
      command(g, n, g.master().listedAs(), "+fix-slave-config");
    }
  }

  /**
   * With {@code copies}, an attached replica blocks a failover unless the master's position from
   * before its attachment is known.
   */
  private static boolean awaitsMasterPosition(Group g, WatchedNode n) {
    return g.countsCopies() && g.isMasterInUse() && n.progress().masterPosition() == null;
  }

  /**
   * Sentinel waits four hello periods for a newer configuration. That is not enough for a master
   * with keys: a monitor with an old record would overwrite the real master.
   */
  private void demote(Group g, WatchedNode n) {
    long since = n.progress().roleSince();
    long wait = 4 * s.period(Period.PUBLISH);
    boolean waited = s.now - Math.max(since, n.progress().downSince()) > wait;
    boolean harmless = !s.departures.provenDemotion() || n.info().data().empty();
    boolean certain =
        hellos.confirmedSince(g, since) || waited && (harmless || hellos.agreedSince(g, since));
    if (mayCommand(g, n, since) && certain) {
      command(g, n, g.master().address(), "+convert-to-slave");
      reportDiscarded(g, n);
    }
  }

  /** A replica resolves its master's name only when it connects, and never reports the address. */
  private boolean followsOutdatedName(Group g, WatchedNode n) {
    NodeAddress name = n.info().masterAddress();
    WatchedNode m = g.master();
    if (name == null
        || !g.seeds.bound().containsKey(name) && s.names.ip(name.host()).equals(name.host())
        || !g.seeds.bound().containsValue(m.address())
        || !g.isMasterInUse()
        || m.info().replicas().contains(n.address())) {
      return false;
    }
    return n.info().linkUp()
        ? !n.info().data().sameHistory(m.info().data())
        : !g.seeds.resolves(name, m.address());
  }

  private void redirect(Group g, WatchedNode n) {
    long since = n.progress().upstreamSince();
    long wait = g.settings.failoverTimeoutMillis();
    boolean waited = s.now - Math.max(since, n.progress().downSince()) > wait;
    // A leader of node election knows the latest configuration, also after an aborted failover.
    boolean current = s.elected && s.departures.fastDemotion() || hellos.confirmedSince(g, since);
    if ((waited || current) && mayCommand(g, n, since)) {
      command(g, n, g.master().address(), "+fix-slave-config");
    }
  }

  /** No replica stays detached, because the next failover needs it. */
  private void reattach(Group g, WatchedNode n) {
    boolean mayBePromoted = s.now - g.election.backoffSince() < Times.ROLE_TOLD;
    boolean due = s.now - n.progress().commandedAt() >= Times.INFO_PERIOD_AWAITED;
    if (!mayBePromoted && due && isMasterSaneSince(g, n.progress().upstreamSince())) {
      n.progress().commanded(s.now);
      s.act(new CoreAction.Follow(n.target, s.names.shown(g.master().address())));
      s.notice(g, "-slave-set-aside", Texts.node(g, n));
    }
  }

  private boolean mayCommand(Group g, WatchedNode n, long since) {
    return isMasterSaneSince(g, since)
        && s.now - n.progress().commandedAt() >= Times.INFO_PERIOD_IN_TROUBLE;
  }

  /**
   * The master must have answered after the member changed. Otherwise the command could undo a
   * {@code FAILOVER}, or attach a replica to a restarted master that another monitor has noticed.
   */
  private boolean isMasterSaneSince(Group g, long since) {
    WatchedNode m = g.master();
    if (m.infoAt() < since) {
      s.askInfoSoon(m);
      return false;
    }
    return m.hasFreshInfo()
        && !g.isHeld(s.departures)
        && !g.term().decision().row().needsElection()
        && g.masterLooksSane(s.now, s.periods);
  }

  private void command(Group g, WatchedNode n, NodeAddress master, String event) {
    n.progress().commanded(s.now);
    n.expectInfo(s.now);
    s.act(new CoreAction.MakeReplicaOf(n.target, s.names.shown(master), s.dismisses(n)));
    s.notice(g, event, Texts.node(g, n));
  }

  private void reportDiscarded(Group g, WatchedNode old) {
    long bytes = DiscardedWrites.of(old.info().data(), g.master().info().data()).orElse(0);
    if (bytes > 0) {
      s.act(new CoreAction.Discarded(g.name(), old.address(), bytes));
      String most = " #at most " + bytes + " bytes of writes";
      s.warn(g, "+writes-discarded", Texts.node(g, old) + most);
    }
  }
}
