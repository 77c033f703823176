package io.github.jedisfailover.internal.failover;

import io.github.jedisfailover.topology.NodeAddress;

/** What an INFO reply changes, as {@code sentinelRefreshInstanceInfo}. */
final class InfoRule {
  private final CoreState s;
  private final FailoverFlow flow;
  private final HelloRule hellos;
  private final JudgeRule judge;
  private final DemotionRule demotions;
  private final SuccessorRule successors;
  private final UpstreamRule upstreams;
  private final AliasRule aliases;
  private final LevelRule levels;
  private final RemovalRule removals;

  InfoRule(
      CoreState state,
      FailoverFlow flow,
      HelloRule hellos,
      JudgeRule judge,
      DemotionRule demotions,
      SuccessorRule successors,
      UpstreamRule upstreams,
      AliasRule aliases,
      LevelRule levels) {
    this.s = state;
    this.flow = flow;
    this.hellos = hellos;
    this.judge = judge;
    this.demotions = demotions;
    this.successors = successors;
    this.upstreams = upstreams;
    this.aliases = aliases;
    this.levels = levels;
    this.removals = new RemovalRule(state);
  }

  void askIfDue(Group g) {
    for (WatchedNode n : g.nodes()) {
      long period = period(g, n);
      boolean due = s.now - n.infoAt >= period && s.now - n.infoAskedAt >= Math.min(period, 1_000);
      if (n.link.up() && due) {
        ask(n);
      }
    }
  }

  void ask(WatchedNode n) {
    n.infoAskedAt = s.now;
    n.asked++;
    s.act(new CoreAction.AskInfo(n.target, n.asked));
  }

  private long period(Group g, WatchedNode n) {
    if (n.loads()) { // it answers seldom, and a PING must not wait behind many questions
      boolean answered = n.infoAt >= n.infoAskedAt;
      return answered ? Times.INFO_PERIOD_AWAITED : Times.INFO_PERIOD_IN_TROUBLE;
    }
    if (flow.awaits(g, n) || s.now - g.judgement.since < Times.JUDGEMENT) {
      return Times.INFO_PERIOD_AWAITED;
    }
    if (g.judgement.open()) {
      return Times.INFO_PERIOD_IN_TROUBLE; // it waits for people
    }
    if (LevelRule.isAwaitedSoon(g, n)) {
      return Times.INFO_PERIOD_AWAITED;
    }
    if (n == g.master) {
      long often = s.departures.adoption() ? Times.INFO_PERIOD_IN_TROUBLE : Long.MAX_VALUE;
      return Math.min(s.period(Period.INFO), often); // only it tells that people have demoted it
    }
    long glance = Math.min(Times.INFO_PERIOD_IN_TROUBLE, g.settings.downAfterMillis() / 4);
    if (s.departures.emptyMaster() && mayHaveFilled(g, n, glance)) {
      return Math.min(glance, s.period(Period.INFO));
    }
    boolean trouble = n.aliasOf == null && isInTrouble(g, n);
    return trouble ? Times.INFO_PERIOD_IN_TROUBLE : s.period(Period.INFO);
  }

  /**
   * Others may promote it before this voter calls the master down. If it still took the replica for
   * empty then, it would keep the old master apart, as the only one with data.
   */
  private boolean mayHaveFilled(Group g, WatchedNode n, long silence) {
    WatchedNode m = g.master;
    return n.copy != null
        && n.copy.data().empty()
        && (m.copy != null && m.copy.data().some() || m.link.silence(s.now) > silence);
  }

  private static boolean isInTrouble(Group g, WatchedNode n) {
    return g.master.sDown
        || g.failingOver()
        || n.info == null
        || !n.member
        || n.reportsMaster
        || !n.follows(g.master.address())
        || n.info.syncing()
        || LevelRule.isAwaited(g, n);
  }

  void read(Group g, WatchedNode n, InfoReport info) {
    noteRunId(g, n, info);
    n.info = info;
    n.infoAt = s.now;
    WatchedNode node = aliases.nodeBehind(g, n);
    if (node.named && node != g.master && !node.member) {
      join(g, node);
    }
    if (node != n) {
      return;
    }
    if (n == g.master) {
      info.replicas().stream().filter(s.names::usable).forEach(a -> listed(g, a));
    }
    noteRole(g, n, info);
    g.lineage.learn(info.data());
    judge.read(g, n);
    demotions.read(g, n);
    successors.read(g, n);
    upstreams.read(g, n);
    levels.read(g);
    removals.read(g);
    if (n == g.master) {
      g.replicas.values().stream().filter(r -> isAwaitedNow(g, r)).forEach(this::ask);
    }
    if (n == g.master && g.handover != null) {
      g.handover.masterRead(info);
    }
    if (s.tilt || n == g.master) {
      return; // a master that claims to be a replica is a matter of SDOWN
    }
    if (!n.member && SeedRule.belongs(s, g, n)) {
      join(g, n);
    }
    if (info.master()) {
      replicaClaimsMaster(g, n);
    } else {
      flow.noteProgress(g, n);
      fixWrongMaster(g, n);
    }
  }

  private boolean isAwaitedNow(Group g, WatchedNode r) {
    boolean due = s.now - r.infoAskedAt >= SentinelCore.TICK_MILLIS;
    return r.link.up() && due && LevelRule.isAwaitedSoon(g, r);
  }

  private void noteRunId(Group g, WatchedNode n, InfoReport info) {
    if (info.runId().isEmpty() || info.runId().equals(n.runId)) {
      return;
    }
    boolean another = !n.runId.isEmpty() && n.aliasOf == null;
    if (n.runId.isEmpty() && !n.ours.isEmpty() && !n.ours.equals(info.runId())) {
      n.settled = false; // nobody knows what it was in between
    }
    boolean hadNothing = n.copy != null && !n.copy.data().some();
    boolean promoted = another && DemotionRule.promotedUnseen(n);
    if (another && hadNothing || promoted) {
      n.settled = false; // that was about other data
    }
    if (another) {
      s.notice(g, "+reboot", Texts.node(g, n));
    }
    // Sentinel shows the flag only if the period is set, and does not know who began before it
    boolean told = s.discovers ? another && g.settings.rebootDownAfterMillis() != 0 : another;
    if (n == g.master && (told || !s.discovers && info.data().loading())) {
      n.rebooted = true;
      n.rebootedAt = s.now;
    }
    boolean copied = n.info != null && !n.info.master();
    if (another && copied && g.master.address().equals(n.reportedMaster)) {
      n.replacedAt = Times.NEVER; // it may have been in step since
    }
    n.runId = info.runId();
    n.formerSeenAt = another ? n.infoAt : Times.NEVER;
    n.runIdSince = s.now;
    n.masterAsked = g.master.asked;
    n.first = null;
    n.copy = null;
    n.hasMore = false;
    n.outdone = false;
    n.asideSeenAt = Times.NEVER;
    n.fedUnseen = promoted; // by people, who may have written to it
    n.rival = false;
    n.asideByUs = false;
    n.forgetDoubts();
  }

  /** A new one is a member once it is known not to be one that we know by another address. */
  private void listed(Group g, NodeAddress told) {
    NodeAddress heard = aliases.heard(g.master, told);
    NodeAddress address = g.known(s.names, heard);
    lookAt(g, address);
    WatchedNode node = g.node(address);
    node.listedAs = heard;
    boolean silent = node.sDown && aliases.isMissing(g, g.master.info.replicas().size());
    if (!s.departures.aliases() || node.info != null || silent) {
      discover(g, address);
    } else if (!node.named) {
      node.named = true;
      s.persist(); // it may be gone, and this monitor too, before its first word
    }
  }

  /** Another voter may know our master by an address that we have never heard. */
  void lookAtMasterOf(Hello hello) {
    Group g = s.groups.get(hello.masterName());
    boolean agrees = g != null && hello.configEpoch() == g.configEpoch;
    boolean counts = s.departures.aliases() && s.peers.containsKey(hello.sender());
    if (agrees && counts && s.names.usable(hello.master())) {
      lookAt(g, g.known(s.names, hello.master()));
    }
  }

  void discover(Group g, NodeAddress told) {
    NodeAddress address = g.known(s.names, told);
    lookAt(g, address);
    WatchedNode node = g.node(address);
    if (node != g.master && !node.member) {
      join(g, node);
    }
  }

  /** A replica of the stored state; nothing is told of it, and it is stored already. */
  void remember(Group g, NodeAddress address) {
    lookAt(g, address);
    g.node(address).member = true;
  }

  /** Opens a link to a node that is named as part of the group; it is not a member yet. */
  void lookAt(Group g, NodeAddress address) {
    if (g.node(address) != null) {
      return;
    }
    Target.Redis target = new Target.Redis(g.name(), address);
    WatchedNode node = new WatchedNode(target, new LinkHealth(s.now), false, s.now);
    node.member = false;
    g.replicas.put(address, node);
    s.act(new CoreAction.OpenLink(target));
  }

  private void join(Group g, WatchedNode node) {
    node.member = true;
    node.named = false;
    s.notice(g, "+slave", Texts.node(g, node));
    s.persist();
  }

  private void noteRole(Group g, WatchedNode n, InfoReport info) {
    if (info.master() != n.reportsMaster) {
      n.reportsMaster = info.master();
      n.roleSince = s.now;
      if (info.master() && n.wasReplica && n.runId.equals(n.ours)) {
        n.replacedAt = Times.NEVER; // people have chosen it since
      }
      if (!info.master()) {
        n.masterChangedAt = s.now;
      }
      boolean asConfigured = info.master() == (n == g.master);
      s.report(
          g,
          CoreAction.Level.VERBOSE,
          asConfigured ? "+role-change" : "-role-change",
          Texts.node(g, n) + " new reported role is " + (info.master() ? "master" : "slave"));
    }
    if (!info.master() && info.masterAddress() != null) {
      NodeAddress heard = g.known(s.names, aliases.heard(n, info.masterAddress()));
      NodeAddress told = aliases.copied(g, n, heard);
      if (!told.equals(n.reportedMaster)) {
        n.reportedMaster = told;
        n.masterChangedAt = s.now;
      }
      WatchedNode copied = g.node(n.reportedMaster);
      boolean joins = AsideRule.isAside(n) || copied != null && copied.member;
      if (!n.member && joins) {
        join(g, n);
      }
    }
  }

  private void replicaClaimsMaster(Group g, WatchedNode n) {
    if (n == g.promoted) {
      if (g.phase == Group.Phase.WAIT_PROMOTION) {
        flow.leadsNow(g);
      }
      return;
    }
    askMaster(g, n);
    // Sentinel waits four hello periods for news of a newer configuration; a confirmed one need
    // not.
    long wait = 4 * s.period(Period.PUBLISH);
    boolean waited = s.now - n.sDownSince > wait && s.now - n.roleSince > wait;
    boolean certain = waited || hellos.confirmedSince(g, n.roleSince);
    if (certain && mayCommand(g, n) && demotions.may(g, n)) {
      command(g, n, g.master.address(), "+convert-to-slave");
      tellDiscarded(g, n);
    }
  }

  /** If that one is still a master too, the other was promoted beside it, and succeeds nobody. */
  private void askMaster(Group g, WatchedNode other) {
    WatchedNode m = g.master;
    boolean unseen = s.departures.adoption() && m.link.up() && m.infoAt <= other.roleSince;
    if (unseen && s.now - m.infoAskedAt >= Times.INFO_PERIOD_AWAITED) {
      m.infoAskedAt = s.now;
      s.act(new CoreAction.AskInfo(m.target));
    }
  }

  private void tellDiscarded(Group g, WatchedNode old) {
    if (g.master.info == null) {
      return;
    }
    DiscardedWrites.of(old.info.data(), g.master.info.data())
        .ifPresent(
            bytes -> {
              if (bytes > 0) {
                s.act(new CoreAction.Discarded(g.name(), old.address(), bytes));
                String most = " #at most " + bytes + " bytes of writes";
                s.warn(g, "+writes-discarded", Texts.node(g, old) + most);
              }
            });
  }

  private void fixWrongMaster(Group g, WatchedNode n) {
    boolean right = g.master.address().equals(n.reportedMaster);
    if (right && aliases.needsAnotherWay(g, n) && mayCommand(g, n)) {
      command(g, n, g.master.listedAs, "+fix-slave-config");
    }
    boolean kept = AsideRule.isAside(n) && (s.departures.emptyMaster() || n.info.data().some());
    if (g.failingOver() || right || kept) {
      return;
    }
    long wait = g.settings.failoverTimeoutMillis();
    boolean waited = s.now - n.sDownSince > wait && s.now - n.masterChangedAt > wait;
    boolean certain = waited || hellos.confirmedSince(g, n.masterChangedAt);
    if (certain && mayCommand(g, n) && demotions.may(g, n)) {
      command(g, n, g.master.address(), "+fix-slave-config");
    }
  }

  private boolean mayCommand(Group g, WatchedNode n) {
    return n.member
        && !g.held
        && g.masterLooksSane(s.now, s.periods)
        && s.now - n.commandedAt >= Times.INFO_PERIOD_IN_TROUBLE;
  }

  private void command(Group g, WatchedNode n, NodeAddress master, String event) {
    n.commandedAt = s.now;
    n.infoAskedAt = s.now;
    s.act(new CoreAction.MakeReplicaOf(n.target, s.names.shown(master), s.dismisses(n)));
    s.notice(g, event, Texts.node(g, n));
  }
}
