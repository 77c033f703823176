package io.github.jedisfailover.internal.monitor.core.durability;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.PeerNode;
import io.github.jedisfailover.internal.monitor.core.state.ReplIdHistory;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Which replica has every write that copies have confirmed. Each was confirmed by some of the
 * replicas that may; so many of them are asked that at least one of those is among them, and the
 * one that has most is promoted.
 *
 * <p>Each is told to copy nobody before it is asked: a master that still lives, for some of its
 * clients, gets no more writes confirmed by it. Priorities do not count.
 */
@NullMarked
public final class QuorumPromotionRule {
  /** Longest wait for those that are not needed: they may have more that nobody has confirmed. */
  private static final long OTHERS_WAIT = 50;

  private final CoreState s;

  public QuorumPromotionRule(CoreState state) {
    this.s = state;
  }

  /** This voter was elected. */
  public void begin(Group g) {

    g.opinions.values().forEach(o -> o.copiesAskedAt = Times.NEVER);
  }

  public void detached(Group g, CoreInput.Detached in) {
    WatchedNode n = g.node(in.target().address());
    if (n != null && CoreAction.Detach.NOBODY.equals(in.info().masterAddress())) {
      g.failover().wasDetached(n, in.info());
      g.lineage.learn(in.info().data());
    }
  }

  /** With each tick; a leader does not wait for it. */
  public void askIfDue(Group g) {
    if (g.settings.copies() > 0 && !g.failingOver()) {
      ask(g, 10_000);
    }
  }

  private void ask(Group g, long period) {
    g.opinions.forEach(
        (peer, o) -> {
          long patience = o.copies == null ? Times.INFO_PERIOD_AWAITED : period;
          boolean due = s.now - Math.max(o.copiesToldAt, o.copiesAskedAt) >= patience;
          if (peer.link.up() && (due || o.copiesAskedAt < peer.link.connectedAt())) {
            o.copiesAskedAt = s.now;
            s.act(new CoreAction.AskCopies(peer.target, g.name()));
          }
        });
  }

  public void told(Group g, CoreInput.CopiesTold in) {
    PeerNode.Opinion o = g.opinions.get(s.peers.get(in.peer().address()));
    if (o == null) {
      return;
    }
    o.copies = in.news();
    o.copiesToldAt = s.now;
    boolean same = in.news().copies() > 0 && in.news().epoch() == g.configEpoch();
    if (same && g.attachments().nodes.addAll(notRemoved(g, in.news().attached()))) {
      s.persist();
    }
  }

  /**
   * Whether a majority has told what it knows since this voter was elected, and no later master.
   * What it agrees to from then on is about a later one.
   */
  public boolean heardMajority(Group g) {
    ask(g, Times.INFO_PERIOD_AWAITED);
    long answers = g.opinions.values().stream().filter(o -> isNews(g, o)).count();
    boolean outdated =
        g.opinions.values().stream()
            .anyMatch(o -> isNews(g, o) && o.copies.epoch() > g.configEpoch());
    return 1 + answers >= s.majority(g) && !outdated; // who knows a later one says hello
  }

  /** A voter answers in order, so what comes after its vote was said after it. */
  private boolean isNews(Group g, PeerNode.Opinion o) {
    boolean voted = o.leader.equals(s.myId) && o.leaderEpoch == g.failover().epoch;
    return voted && o.copies != null && o.copiesToldAt >= g.failover().electedAt();
  }

  /** The one to promote; empty while it is not certain who has all. */
  public Optional<WatchedNode> choose(Group g) {
    detach(g);
    if (!heardMajority(g)) {
      return Optional.empty();
    }
    Set<NodeAddress> attached = new TreeSet<>(g.attachments().nodes);
    Set<String> level = new HashSet<>(g.attachments().level);
    String history = g.attachments().history;
    for (PeerNode.Opinion o : g.opinions.values()) {
      if (isNews(g, o)) { // also if it has missed a renewal: it has voted about this master
        attached.addAll(known(g, o.copies.attached()));
      }
      if (o.copies != null && o.copies.epoch() == g.configEpoch()) {
        attached.addAll(notRemoved(g, o.copies.attached()));
        level.addAll(o.copies.level());
        history = history.isEmpty() ? o.copies.history() : history;
      }
    }
    List<WatchedNode> proven =
        g.replicas.values().stream()
            .filter(
                r ->
                    g.failover().detached(r) != null
                        && g.failover().detached(r).runId().equals(r.runId()))
            .filter(r -> level.contains(r.runId()))
            .toList();
    Optional<WatchedNode> best = best(g, proven, history);
    List<WatchedNode> covered = coveredBy(g, best, proven, history);
    long witnesses = covered.stream().filter(r -> attached.contains(r.address())).count();
    int needed = attached.size() - g.settings.copies() + 1;
    if (proven.isEmpty() || witnesses < needed || history.isEmpty() && !isOneHistory(g, proven)) {
      reinstateMaster(g, level, history);
      return Optional.empty();
    }
    return othersAnswer(g) ? best : Optional.empty();
  }

  /**
   * A witness vouches only for a node that has all that it has itself. Of one whose place in the
   * history is not known, the offset is the most that it can have.
   */
  private static List<WatchedNode> coveredBy(
      Group g, Optional<WatchedNode> best, List<WatchedNode> proven, String history) {
    if (best.isEmpty()) {
      return proven;
    }
    long most = position(g, best.get(), history);
    return proven.stream()
        .filter(
            r -> {
              long own = position(g, r, history);
              boolean placed = own != ReplIdHistory.UNKNOWN || most == ReplIdHistory.UNKNOWN;
              return (placed ? own : g.failover().detached(r).data().offset()) <= most;
            })
        .toList();
  }

  /**
   * A late order has set the promoted process aside, before its replicas could prove anything. It
   * has all that it took; once it leads again, its epoch is renewed.
   */
  private void reinstateMaster(Group g, Set<String> level, String history) {
    WatchedNode m = g.master();
    boolean intact =
        m.isDetached()
            && m.link.up()
            && m.isKnownProcess()
            && level.contains(m.runId())
            && m.info().data().history().equals(history);
    boolean due =
        s.now - Math.max(g.failover().phaseSince(), m.progress().commandedAt())
            >= Times.INFO_PERIOD_AWAITED;
    if (intact && due) {
      m.progress().commanded(s.now);
      s.act(new CoreAction.MakeMaster(m.target, s.dismisses(m)));
    }
  }

  private Set<NodeAddress> known(Group g, Set<NodeAddress> told) {
    return told.stream().map(a -> g.known(s.names, a)).collect(Collectors.toSet());
  }

  private List<NodeAddress> notRemoved(Group g, Set<NodeAddress> told) {
    Set<NodeAddress> removed = g.attachments().removed;
    return known(g, told).stream().filter(a -> !removed.contains(a)).toList();
  }

  /** Then offsets tell who has most, whichever it is. */
  private static boolean isOneHistory(Group g, List<WatchedNode> proven) {
    return proven.stream().map(r -> g.failover().detached(r).data().history()).distinct().count()
        == 1;
  }

  private void detach(Group g) {
    for (WatchedNode r : g.replicas.values()) {
      boolean due = s.now - g.failover().detachAskedAt(r) >= Times.INFO_PERIOD_AWAITED;
      boolean reachable = r.member() && r.link.up() && r.aliasOf() == null;
      if (reachable && due && g.failover().detached(r) == null) {
        g.failover().askDetach(r, s.now);
        s.act(new CoreAction.Detach(r.target));
      }
    }
  }

  private boolean othersAnswer(Group g) {
    return s.now - g.failover().phaseSince() >= OTHERS_WAIT
        || g.replicas.values().stream()
            .allMatch(r -> g.failover().detached(r) != null || !r.member() || !r.usable());
  }

  /**
   * @param history of the master that has failed; those that never copied it have what was there
   *     before it, and that alone
   */
  private static Optional<WatchedNode> best(Group g, List<WatchedNode> proven, String history) {
    return proven.stream()
        .filter(WatchedNode::obeys)
        .max(
            Comparator.<WatchedNode>comparingLong(r -> position(g, r, history))
                .thenComparing(r -> g.failover().detached(r).data().offset())
                .thenComparing(r -> r.link.takesWrites())
                .thenComparing(Comparator.comparingInt(r -> -g.failover().detached(r).priority()))
                .thenComparing(Comparator.comparing(WatchedNode::address).reversed()));
  }

  private static long position(Group g, WatchedNode witness, String history) {
    return g.lineage.position(g.failover().detached(witness).data(), history);
  }

  /** The replica that was chosen is not proven to have all. */
  public void tellOfGuess(Group g) {
    String text =
        String.format(
            "Promoting %s in %s although too few replicas answer, because 'whenUncertain'"
                + " is promote. Acknowledged writes may be lost. They are counted as discarded"
                + " when %s returns",
            g.failover().promoted().address(), g.name(), g.master().address());
    s.logWarning(text);
  }
}
