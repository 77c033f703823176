package io.github.jedisfailover.internal.monitor.core.state;

import static io.github.jedisfailover.internal.monitor.core.state.Times.NEVER;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.internal.monitor.core.settings.GlobalSettings;
import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.internal.monitor.core.settings.Period;
import io.github.jedisfailover.internal.monitor.core.settings.Periods;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** All that one monitor knows. Only the core's own rules touch it, on one thread. */
public final class CoreState {
  /** Longer payloads of events are cut, as in Sentinel. */
  private static final int MAX_PAYLOAD = 1_023;

  public final String myId;
  public final NodeAddress me;
  public final Departures departures;
  public final Names names = new Names(this);
  private final int configuredVoters;
  private final int configuredRank;
  public final Dice dice;
  public final PersistentState stored;
  public final Map<String, Group> groups = new TreeMap<>();
  public final Map<NodeAddress, PeerNode> peers = new LinkedHashMap<>();
  public final List<CoreAction> actions = new ArrayList<>();

  /** Tickets whose answer in this step stands after a {@code Persist}. */
  public final List<Long> awaitDisk = new ArrayList<>();

  /** Votes that are told in this step after a {@code Persist}. */
  public final List<CoreAction.AnswerPeer> votesAwaitDisk = new ArrayList<>();

  /** Whether the last {@code Persist} failed: this voter leaves elections to the others. */
  public boolean diskFails;

  /** Whether it is not known yet how the last {@code Persist} ended. */
  public boolean storing;

  public long storedAt = NEVER;

  /** Epoch of the last vote in groups that were removed. */
  public final Map<String, Long> removedVotes = new HashMap<>();

  /** Whether peers are discovered, as a Sentinel does, or configured. */
  public final boolean discovers;

  /** Whether the nodes have elected this monitor, which then has no peers. */
  public boolean elected;

  /** The members of node election; empty for a voter. */
  public Set<NodeAddress> electionMembers = Set.of();

  public long electionMembersSince;

  /** Whether the stored master is known to be the latest one, so that it needs no confirmation. */
  public boolean storedIsCurrent;

  /** The master's run ID if clients used that process before the first election; else empty. */
  public String usedWithoutLeader = "";

  /** When an elected monitor last had no unread input. */
  public long readUntil = Long.MAX_VALUE;

  /** See {@code CoreInput.AwaitOperator}. */
  public boolean awaitsOperator;

  /** See {@code CoreInput.Pause}. */
  public boolean paused;

  public Periods periods = Periods.DEFAULT;
  public GlobalSettings global;
  public int simulated;
  public long now;
  public long startedAt;
  public long currentEpoch;

  /** Whether every earlier vote of this voter is known, or can no longer be repeated. */
  public boolean remembers;

  /** Epochs up to this one get no vote: we may have voted in them before a restart. */
  public long voteFloor;

  public boolean tilt;
  public long tiltSince = NEVER;
  public long lastTick = NEVER;

  /** When the next tick is expected. A later one shows that this monitor was paused. */
  public long tickDueAt = NEVER;

  public CoreState(
      String myId,
      NodeAddress me,
      List<NodeAddress> voters,
      PersistentState stored,
      boolean remembers,
      Departures departures,
      long seed) {
    this.myId = myId;
    this.me = me;
    this.configuredVoters = voters.size();
    this.configuredRank = voters.indexOf(me);
    this.discovers = voters.isEmpty();
    this.departures = departures;
    this.dice = new Dice(seed);
    this.stored = stored;
    this.global = stored.global();
    this.remembers = remembers || discovers || voters.size() == 1;
    this.currentEpoch =
        stored.groups().stream()
            .mapToLong(PersistentState.Group::configEpoch)
            .reduce(stored.currentEpoch(), Math::max);
  }

  /** What the last run stored of a group, unless it was removed in this one. */
  public Optional<PersistentState.Group> stored(String name) {
    return removedVotes.containsKey(name) ? Optional.empty() : stored.group(name);
  }

  public long period(Period period) {
    return periods.get(period);
  }

  /** All voters of a group, this one and dead ones included. */
  public int voters(Group g) {
    return discovers ? g.opinions.size() + 1 : configuredVoters;
  }

  public int majority(Group g) {
    return voters(g) / 2 + 1;
  }

  /** Our place among the voters of a group, the same in everybody's eyes. */
  public long rank(Group g) {
    return discovers
        ? g.opinions.keySet().stream().filter(p -> p.id.compareTo(myId) < 0).count()
        : configuredRank;
  }

  /** Our place in the configured list; -1 without one. */
  public int configuredRank() {
    return configuredRank;
  }

  /**
   * Sentinel's timer is irregular so that candidacies do not collide; ours reacts at once, so the
   * voters take turns, the first one that lives without a delay. Without it three at the same
   * moment would vote for themselves. Whoever lets others go first already goes on doing so.
   */
  public void takeTurn(Group g, long from) {
    g.election.standNotBefore(from + livingBefore(g) * Times.STAGGER);
  }

  private long livingBefore(Group g) {
    List<PeerNode> others = new ArrayList<>(g.opinions.keySet()); // in the order of the list
    if (discovers) {
      others.sort(Comparator.comparing(p -> p.id));
    }
    long own = rank(g);
    long before = 0;
    for (int i = 0; i < others.size(); i++) {
      boolean lives = others.get(i).link.up() && !g.opinions.get(others.get(i)).sDown;
      before += lives && turn(g, i < own ? i : i + 1) < turn(g, own) ? 1 : 0;
    }
    return before;
  }

  /** Another one begins in each epoch: one that cannot lead is not waited for every time. */
  public long turn(Group g, long rank) {
    return Math.floorMod(rank + currentEpoch, voters(g));
  }

  /** How many groups share the link to a peer. */
  public long sharing(PeerNode peer) {
    long sharing = 0;
    for (Group g : groups.values()) {
      sharing += g.opinions.containsKey(peer) ? 1 : 0;
    }
    return sharing;
  }

  public void act(CoreAction action) {
    actions.add(action);
  }

  public void log(String text) {
    act(new CoreAction.Note(CoreAction.Level.NOTICE, "", text));
  }

  /** The log adds the group's name where it is needed. */
  public void log(Group group, String text) {
    act(new CoreAction.Note(CoreAction.Level.NOTICE, group.name(), text));
  }

  public void logWarning(String text) {
    act(new CoreAction.Note(CoreAction.Level.WARNING, "", text));
  }

  public void logWarning(Group group, String text) {
    act(new CoreAction.Note(CoreAction.Level.WARNING, group.name(), text));
  }

  public void askInfo(WatchedNode n) {
    if (n.link.up()) {
      act(n.askInfo(now));
    }
  }

  /** The time against which a reply's deadline counts. A later reply may only be unread. */
  public long repliesReadAt() {
    return Math.min(now, readUntil);
  }

  /** As {@link #askInfo}, unless the node was asked a moment ago. */
  public void askInfoSoon(WatchedNode n) {
    if (now - n.infoAskedAt() >= Times.INFO_PERIOD_AWAITED) {
      askInfo(n);
    }
  }

  /** The node at this address. A link is opened to a new one, which is not a member yet. */
  public WatchedNode watch(Group g, NodeAddress address) {
    WatchedNode node = g.node(address);
    if (node == null) {
      node = new WatchedNode(new Target.Redis(g.name(), address), false, now);
      g.replicas.put(address, node);
      g.seeds.recall(address);
      act(new CoreAction.OpenLink(node.target));
    }
    return node;
  }

  /**
   * Whether the clients of a node that gets another role must leave: those of a master would go on
   * writing to it. Who reads from a replica loses nothing by staying.
   */
  public boolean dismisses(WatchedNode n) {
    return !departures.readersStay() || n.info() == null || n.reportsMaster();
  }

  public void report(Group group, CoreAction.Level level, String name, String payload) {
    String text = payload.substring(0, Math.min(payload.length(), MAX_PAYLOAD));
    act(new CoreAction.Report(level, name, text));
    if (group != null && level == CoreAction.Level.WARNING) {
      String script = group.settings.text(MasterOption.NOTIFICATION_SCRIPT);
      run(script, List.of(name, text));
    }
  }

  private void run(String path, List<String> arguments) {
    if (!path.isEmpty()) {
      act(new CoreAction.RunScript(path, arguments));
    }
  }

  /** As {@code sentinelCallClientReconfScript}: the addresses as they are shown to others. */
  public void runReconfigScript(Group g, String role, NodeAddress from, NodeAddress to) {
    NodeAddress old = names.shown(from);
    NodeAddress next = names.shown(to);
    run(
        g.settings.text(MasterOption.CLIENT_RECONFIG_SCRIPT),
        List.of(
            g.name(),
            role,
            "start",
            old.host(),
            Integer.toString(old.port()),
            next.host(),
            Integer.toString(next.port())));
  }

  public void warn(Group group, String name, String payload) {
    report(group, CoreAction.Level.WARNING, name, payload);
  }

  public void notice(Group group, String name, String payload) {
    report(group, CoreAction.Level.NOTICE, name, payload);
  }

  /**
   * Whether an epoch that was told may be taken over. Epochs grow by one per candidacy and are
   * never given back, so one far above ours is a mistake or an attack, unless a majority of the
   * group's voters has told one as high: then it is the group's, however it came to be, and
   * refusing it would shut this voter out.
   */
  public boolean believable(long epoch, Group group) {
    if (!departures.epochCap() || epoch <= currentEpoch + Times.EPOCH_JUMP) {
      return true;
    }
    long tellers =
        group == null
            ? peers.values().stream().filter(p -> p.currentEpoch >= epoch).count()
            : group.opinions.keySet().stream().filter(p -> p.currentEpoch >= epoch).count();
    long voters = group == null ? peers.size() + 1 : voters(group);
    return tellers >= Math.max(1, Math.min(voters / 2 + 1, voters - 1));
  }

  /** Takes a higher epoch that can be believed; returns whether it was taken. */
  public boolean raiseEpoch(long epoch, Group group) {
    if (epoch <= currentEpoch || !believable(epoch, group)) {
      return false;
    }
    currentEpoch = epoch;
    warn(group, "+new-epoch", Long.toString(epoch));
    return true;
  }

  /**
   * Stores everything; what must not happen without it has to be added after this. Nothing is
   * stored while earlier votes are unknown: the next start would take the file for a memory.
   */
  public void persist() {
    if (!remembers) {
      return;
    }
    act(new CoreAction.Persist(persistent()));
    storing = true;
    storedAt = now;
  }

  private PersistentState persistent() {
    List<PersistentState.Group> all = new ArrayList<>();
    for (Group g : groups.values()) {
      List<NodeAddress> replicas = new ArrayList<>();
      for (WatchedNode r :
          g.replicas.values().stream().filter(x -> x.member() || x.named()).toList()) {
        // As Sentinel: once promoted, the two change places in what a restart will find.
        replicas.add(
            r == g.failover().promoted() && g.promotionSeen() ? g.master().address() : r.address());
      }
      all.add(
          new PersistentState.Group(
              g.name(),
              g.currentMaster(),
              g.configEpoch(),
              g.election.leaderEpoch(),
              replicas,
              knownPeers(g),
              Optional.of(g.settings),
              nodes(g),
              List.copyOf(g.attachments().nodes)));
    }
    for (PersistentState.Group g : stored.groups()) {
      if (!groups.containsKey(g.name()) && !removedVotes.containsKey(g.name())) {
        all.add(g); // not watched yet in this run: its vote must not be forgotten
      }
    }
    return new PersistentState(myId, currentEpoch, all, global);
  }

  private static PersistentState.Nodes nodes(Group g) {
    SyncReplicaSet a = g.attachments();
    return new PersistentState.Nodes(
        g.record(),
        a.caughtUp,
        a.replicationId,
        g.provenCopies(),
        g.seeds.bound(),
        g.seeds.former());
  }

  private static List<PersistentState.KnownPeer> knownPeers(Group g) {
    return g.opinions.keySet().stream()
        .filter(p -> !p.id.isEmpty())
        .map(p -> new PersistentState.KnownPeer(p.target.address(), p.id))
        .toList();
  }
}
