package io.github.jedisfailover.internal.monitor.core.quorum;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.Hello;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.internal.monitor.core.settings.Period;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.PeerNode;
import io.github.jedisfailover.internal.monitor.core.state.SettleEpochs;
import io.github.jedisfailover.internal.monitor.core.state.Texts;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.function.Predicate;

/** Telling others what we believe, hearing what they believe, and following the newer belief. */
public final class HelloRule {
  private final CoreState s;
  private final PeerRule peers;
  private final VoterWatch watch;
  private final DuplicateIdRule identities;

  public HelloRule(CoreState state, PeerRule peers, VoterWatch watch, DuplicateIdRule identities) {
    this.watch = watch;
    this.s = state;
    this.peers = peers;
    this.identities = identities;
  }

  public void sayIfDue(Group g) {
    for (WatchedNode n : g.nodes()) {
      boolean due = n.isHelloDue(s.now, s.period(Period.PUBLISH));
      if (n.link.up() && due && !(n == g.master() && mayPauseWrites(g)) && n.aliasOf() == null) {
        say(g, n);
      }
    }
    g.opinions.forEach(
        (peer, opinion) -> {
          if (peer.link.up() && s.now - opinion.helloSaidAt >= s.period(Period.PUBLISH)) {
            sayTo(g, peer);
          }
        });
  }

  /**
   * A master whose writes are paused answers neither PUBLISH nor a PING behind it. It pauses in a
   * switchover, and at shutdown until its replicas have synchronized, when a failover would lose
   * writes.
   */
  private boolean mayPauseWrites(Group g) {
    boolean unsynced =
        !s.discovers
            && g.linkedReplicas().findAny().isEmpty()
            && g.replicas.values().stream().anyMatch(r -> r.member() && r.usable());
    return unsynced
        || s.departures.handover() && g.master().process().hasBegunShutdown()
        || g.failover().handover() != null;
  }

  /** As Sentinel forces its hellos after a promotion. */
  public void sayNow(Group g) {
    g.nodes().stream().filter(n -> n.link.up()).forEach(n -> say(g, n));
    g.opinions.keySet().stream().filter(p -> p.link.up()).forEach(p -> sayTo(g, p));
  }

  private void say(Group g, WatchedNode n) {
    n.helloAsked(s.now);
    s.act(new CoreAction.SayHello(n.target, hello(g)));
  }

  public void sayTo(Group g, PeerNode peer) {
    g.opinions.get(peer).helloSaidAt = s.now;
    s.act(new CoreAction.SayHello(peer.target, hello(g)));
  }

  /** Asks the other monitors to announce a switchover to their own clients. */
  public void announceSwitchover(Group g) {
    g.opinions.keySet().stream()
        .filter(peer -> peer.link.up())
        .forEach(peer -> s.act(new CoreAction.SayHello(peer.target, hello(g).asAnnouncement())));
  }

  private Hello hello(Group g) {
    NodeAddress master = s.names.shown(g.currentMaster());
    return new Hello(announced(), s.myId, s.currentEpoch, g.name(), master, g.configEpoch());
  }

  /** Where peers find us; {@link Hello#ANY_HOST} if the driver must take the socket's address. */
  private NodeAddress announced() {
    if (!s.discovers) {
      return s.me;
    }
    String ip = s.global.announceIp();
    int port = s.global.announcePort();
    return new NodeAddress(ip.isEmpty() ? s.me.host() : ip, port == 0 ? s.me.port() : port);
  }

  public void heard(Hello hello, boolean direct) {
    if (hello.senderId().equals(s.myId) && (s.discovers || hello.sender().equals(s.me))) {
      return;
    }
    if (s.discovers) {
      fromAnybody(hello, direct);
    } else {
      fromVoter(hello, direct);
    }
  }

  /** As {@code sentinelProcessHelloMessage}: whoever knows a master of ours is a peer. */
  private void fromAnybody(Hello hello, boolean direct) {
    Group g = s.groups.get(hello.masterName());
    if (g == null) {
      return;
    }
    boolean changed = false;
    PeerNode peer = null;
    if (s.names.usable(hello.sender())) {
      peer = peers.met(g, hello.senderId(), hello.sender());
      changed = noted(g, peer, hello, direct);
    } else {
      changed = s.raiseEpoch(hello.currentEpoch(), g);
    }
    if (peer != null && s.names.usable(hello.master())) {
      changed |= follow(g, peer, hello);
    }
    if (changed) {
      s.persist();
    }
  }

  private boolean noted(Group g, PeerNode peer, Hello hello, boolean direct) {
    peer.currentEpoch = Math.max(peer.currentEpoch, hello.currentEpoch());
    PeerNode.Opinion opinion = g.opinions.get(peer);
    opinion.helloAt = s.now;
    if (direct) {
      opinion.direct = hello;
      opinion.directAt = s.now;
    }
    boolean raised = s.raiseEpoch(hello.currentEpoch(), g);
    if (raised && g.countsCopies() && hello.currentEpoch() > hello.configEpoch()) {
      // A candidate may have won without this vote, and a second leader would detach its choice.
      s.takeTurn(g, s.now + Times.OTHERS_FIRST);
    }
    return raised;
  }

  /**
   * Voters are configured by address, so a hello from an address that is no voter is not counted
   * and changes nothing: a stray monitor cannot move the master.
   */
  private void fromVoter(Hello hello, boolean direct) {
    PeerNode peer = s.peers.get(hello.sender());
    if (peer == null) {
      watch.onUnlistedHello(hello);
      followLeader(hello);
      return;
    }
    peer.currentEpoch = Math.max(peer.currentEpoch, hello.currentEpoch());
    peer.helloAt = s.now;
    // Not in the first moments: a request of our former self may still be on its way to that peer.
    peer.heardDirectly |= direct && s.now - s.startedAt >= Times.HELLO_DELAY_BOUND;

    Group g = s.groups.get(hello.masterName());
    if (g == null) {
      return;
    }
    boolean changed = learnId(g, peer, hello.senderId());
    changed |= noted(g, peer, hello, direct);
    changed |= follow(g, peer, hello);
    if (changed) {
      s.persist();
    }
  }

  /**
   * One that is not in our list and has our vote: it leads the failover of this epoch. While the
   * list of voters is changed, those that were restarted elect with those that were not.
   */
  private void followLeader(Hello hello) {
    Group g = s.groups.get(hello.masterName());
    boolean elected =
        g != null
            && hello.senderId().equals(g.election.leader())
            && hello.configEpoch() == g.election.leaderEpoch()
            && hello.configEpoch() > g.configEpoch();
    if (elected) {
      PeerNode leader = new PeerNode(new Target.Peer(hello.sender()), s.now);
      leader.id = hello.senderId();
      follow(g, leader, hello);
      s.persist();
    }
  }

  private boolean learnId(Group g, PeerNode peer, String id) {
    peer.idTold = true;
    if (peer.id.equals(id)) {
      return false;
    }
    if (!peer.id.isEmpty()) {
      s.notice(g, "+sentinel-invalid-addr", Texts.peer(g, peer));
    }
    peer.id = id;
    identities.onId(peer);
    s.notice(g, "+sentinel", Texts.peer(g, peer));
    return true;
  }

  /** A higher configuration epoch wins; a lower or equal one never changes anything. */
  private boolean follow(Group g, PeerNode peer, Hello hello) {
    boolean wrongGuess = othersStartedElsewhere(g, hello);
    boolean unknownEpoch = s.departures.epochCap() && hello.configEpoch() > s.currentEpoch;

    if (!wrongGuess && hello.configEpoch() <= g.configEpoch() || unknownEpoch) {
      return false; // no configuration is newer than the epoch that its sender knows
    }
    NodeAddress master = g.known(s.names, hello.master());
    if (master.equals(g.currentMaster())) {
      g.renew(hello.configEpoch());
    } else {
      g.beginEpoch(hello.configEpoch());
    }
    if (!master.equals(g.master().address())) {
      s.warn(g, "+config-update-from", Texts.peer(g, peer));
      NodeAddress from = g.master().address();
      MasterSwitch.to(s, g, master);
      s.runReconfigScript(g, "observer", from, hello.master());
      return true;
    }
    if (g.promotionSeen() || SettleEpochs.is(g.configEpoch()) && g.hasUnacceptedMaster()) {
      g.record(g.record().accept(master, "")); // The monitor that decided names the process.
      g.term().masterChanged(s.now);
    }
    // Others agreed on the master we were replacing: our own attempt is out of date.
    FailoverEnd.adopt(s, g, master);
    if (SettleEpochs.is(g.configEpoch())) {
      g.term().confirm();
    }
    return true;
  }

  /**
   * Before the first failover the master of configured voters is what each found at its start. One
   * that started without memory while that node was away found another, and no epoch will ever tell
   * it: there a majority does, or the nodes themselves if ours is no master. Monitors that discover
   * each other keep what they were given, as Sentinels do.
   */
  private boolean othersStartedElsewhere(Group g, Hello hello) {
    if (s.discovers || g.configEpoch() != 0 || hello.configEpoch() != 0 || g.failingOver()) {
      return false;
    }
    long agreeing =
        g.opinions.values().stream()
            .filter(o -> o.direct != null && o.direct.configEpoch() == 0)
            .filter(o -> o.direct.master().equals(hello.master()))
            .count();
    boolean oursIsNone = !leads(g.master()) && leads(g.node(g.known(s.names, hello.master())));
    return !g.isMaster(s.names, hello.master()) && (agreeing >= s.majority(g) || oursIsNone);
  }

  private static boolean leads(WatchedNode n) {
    return n != null && n.link.up() && n.info() != null && n.reportsMaster() && n.info().master();
  }

  /**
   * Whether it is certain that no configuration newer than ours was in force when something was
   * seen at {@code since}: a majority of the voters, this one included, told afterwards that they
   * know no epoch above our configuration's. A newer one would have needed the stored votes of a
   * majority, and two majorities share a voter.
   */
  public boolean confirmedSince(Group g, long since) {
    return s.departures.fastDemotion()
        && s.currentEpoch == g.configEpoch()
        && isMajoritySince(g, since, hello -> hello.currentEpoch() == g.configEpoch());
  }

  /**
   * Whether a majority has named our master in our configuration epoch since then. Unlike {@link
   * #confirmedSince}, it also holds after an election that changed nothing.
   */
  public boolean agreedSince(Group g, long since) {
    return isMajoritySince(g, since, hello -> true);
  }

  private boolean isMajoritySince(Group g, long since, Predicate<Hello> condition) {
    long confirming =
        g.opinions.values().stream()
            .filter(
                o ->
                    o.direct != null
                        && o.directAt >= since + Times.HELLO_DELAY_BOUND
                        && condition.test(o.direct)
                        && o.direct.configEpoch() == g.configEpoch()
                        && g.isMaster(s.names, o.direct.master()))
            .count();
    return 1 + confirming >= s.majority(g);
  }
}
