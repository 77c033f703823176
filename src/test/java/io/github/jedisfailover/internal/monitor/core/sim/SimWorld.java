package io.github.jedisfailover.internal.monitor.core.sim;

import io.github.jedisfailover.internal.monitor.core.SentinelCore;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.internal.monitor.core.safety.BootRule;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Monitors, Redis nodes and the network between them, all from one seed. The driver's promises are
 * kept (actions in order, {@code Persist} as a barrier), everything else may go wrong.
 */
final class SimWorld extends SimNet {
  static final String GROUP = "mymaster";

  /** Changes the settings of the group for a seed. */
  interface Settings {
    MasterSettings of(long seed, MasterSettings usual);
  }

  private static final Settings USUAL = (seed, usual) -> usual;

  final long seed;
  final List<SimMonitor> monitors = new ArrayList<>();
  final Map<NodeAddress, SimRedis> nodes = new HashMap<>();
  final List<NodeAddress> nodeOrder = new ArrayList<>();
  final Invariants invariants;
  final MasterSettings settings;
  final boolean mixed;

  /** Whether data sets have histories, and every write is accounted for. */
  final boolean histories;

  final DecisionAudit audit = new DecisionAudit(this);
  final SimClients clients = new SimClients(this);

  /** The group's data. */
  final Timeline line;

  /** {@code null} unless it is to be told. */
  private final Story story;

  private final List<NodeAddress> voters = new ArrayList<>();
  final SimNames names;
  final SimPeers peers = new SimPeers(this);
  final SimLinks connections = new SimLinks(this);
  private final SimServers servers = new SimServers(this);
  private int lives;
  long steps;
  long handovers;
  long killedScripts;
  long lostInHandover;

  /** Confirmed writes; {@code null} unless the group counts copies. */
  final SimCopies copies;

  /** Idle until it is begun, unless the group counts copies. */
  final SimFence fence;

  /** A master has come back without anything. */
  boolean diskLost;

  SimWorld(long seed) {
    this(seed, false);
  }

  /**
   * @param mixed monitors that discover their peers, some of them with exactly Sentinel's rules
   */
  SimWorld(long seed, boolean mixed) {
    this(seed, mixed, null);
  }

  SimWorld(long seed, boolean mixed, Story story) {
    this(seed, mixed, false, Departures.ALL, story, 0, USUAL, false);
  }

  /** Data sets with histories. */
  SimWorld(long seed, Departures departures, Story story) {
    this(seed, departures, story, USUAL, false);
  }

  SimWorld(long seed, Departures departures, Story story, Settings settings, boolean named) {
    this(seed, false, true, departures, story, 0, settings, named);
  }

  /**
   * A group that counts copies, and whose servers wait to be told their role when they start.
   *
   * @param count how many replicas confirm a write
   */
  static SimWorld counting(long seed, int count, Story story) {
    return counting(seed, count, story, USUAL);
  }

  static SimWorld counting(long seed, int count, Story story, Settings settings) {
    return new SimWorld(seed, false, true, Departures.ALL, story, count, settings, false);
  }

  private SimWorld(
      long seed,
      boolean mixed,
      boolean histories,
      Departures departures,
      Story story,
      int copyCount,
      Settings chosen,
      boolean named) {
    super(seed);
    this.mixed = mixed;
    this.histories = histories;
    this.inOrder = histories;
    this.story = story;
    this.seed = seed;
    fence = new SimFence(this);
    int monitorCount = random.nextInt(4) == 0 && !histories ? 5 : 3;
    int nodeCount = (copyCount > 0 ? 3 : 2) + random.nextInt(histories ? 2 : 3);
    boolean byMajority = random.nextBoolean() || mixed;
    int quorum = byMajority ? monitorCount / 2 + 1 : 2;
    invariants = new Invariants(monitorCount, quorum);
    settings =
        chosen.of(
            seed,
            new MasterSettings(GROUP, quorum, 1_000, 3_000, 1 + random.nextInt(2))
                .with(MasterOption.COPIES, copyCount));
    // The default copies are 2 only from five nodes on.
    nodeCount = copyCount == 2 && settings.copies() == 0 ? 5 : nodeCount;
    copies = copyCount > 0 ? new SimCopies(this, Math.max(1, settings.copies())) : null;
    NodeAddress first = new NodeAddress("10.0.0.1", 7000);
    line = Timeline.first(100, histories ? Workload.any(random) : Workload.GROWING);
    for (int i = 0; i < nodeCount; i++) {
      NodeAddress a = new NodeAddress("10.0.0." + (i + 1), 7000);
      nodeOrder.add(a);
      nodes.put(a, new SimRedis(a, i == 0 ? null : first, line));
      if (copyCount > 0) {
        nodes.get(a).startsAsNobodysReplica();
      }
    }
    for (int i = 0; i < monitorCount; i++) {
      voters.add(new NodeAddress("10.0.1." + (i + 1), 26379));
    }
    for (int i = 0; i < monitorCount; i++) {
      monitors.add(new SimMonitor(i, voters.get(i)));
      monitors.get(i).departures = departures;
      if (mixed && (i == 0 || random.nextInt(3) == 0)) {
        monitors.get(i).departures = Departures.NONE;
      }
    }
    names = new SimNames(this, named);
    monitors.forEach(m -> start(m, false));
    at(50, servers::replicate);
    if (copies != null) {
      fence.begin();
    }
  }

  void start(SimMonitor m, boolean forget) {
    m.alive = true;
    m.life = ++lives;
    connections.changed(m.address);
    m.startedAt = now;
    m.links.clear();
    m.failures.clear();
    m.waiting.clear();
    m.lastEpochs = null;
    m.stalledUntil = 0;
    boolean remembers = m.disk != null && !forget;
    if (!remembers) {
      m.id = SimMonitor.idPrefix(m.index) + m.life;
      m.disk = null;
    }
    if (mixed) {
      MixedGroup.start(this, m, random.nextLong());
      int life = m.life;
      at(random.nextInt(25), () -> tick(m, life));
      return;
    }
    PersistentState stored = remembers ? m.disk : new PersistentState(m.id, 0, List.of());
    m.core =
        new SentinelCore(
            m.id, m.address, voters, stored, remembers, m.departures, random.nextLong());
    int life = m.life;
    names.start(m);
    Optional<NodeAddress> known = stored.group(GROUP).map(PersistentState.Group::master);
    if (known.isPresent() || !histories) {
      names.watch(m, known.orElseGet(this::bootMaster), true);
    } else {
      scan(m, life);
    }
    at(random.nextInt(25), () -> tick(m, life));
  }

  /** Asks the seeds until they tell the master. */
  private void scan(SimMonitor m, int life) {
    if (!m.alive || m.life != life) {
      return;
    }
    names.lookUp(m);
    BootRule.Decision found = BootRule.decide(servers.infos(m));
    if (found.master() == null) {
      found = BootRule.fromVoters(peers.mastersKnownToOthers(m), monitors.size(), found);
    }
    if (found.master() == null) {
      m.notes.add(found.reason());
      at(1_000, () -> scan(m, life));
    } else {
      tell("%s finds the master %s: %s", m, found.master(), found.reason());
      names.watch(m, found.master(), found.certain());
    }
  }

  /** As the seed scan: the master that most nodes follow. */
  NodeAddress bootMaster() {
    Map<NodeAddress, Integer> votes = new HashMap<>();
    for (NodeAddress a : nodeOrder) {
      SimRedis n = nodes.get(a);
      if (n.alive) {
        votes.merge(n.master() ? a : n.masterAddress, 1, Integer::sum);
      }
    }
    NodeAddress best = nodeOrder.get(0);
    for (NodeAddress a : nodeOrder) {
      if (votes.getOrDefault(a, 0) > votes.getOrDefault(best, 0)) {
        best = a;
      }
    }
    return best;
  }

  void crash(SimMonitor m) {
    m.alive = false;
    m.endedAt = now;
    m.core = null;
    m.forget();
    connections.changed(m.address);
    m.life = ++lives;
  }

  private void tick(SimMonitor m, int life) {
    if (!m.alive || m.life != life) {
      return;
    }
    if (m.stalled(now)) {
      at(m.stalledUntil - now, () -> tick(m, life));
      return;
    }
    input(m, life, new CoreInput.Tick());
    at(SentinelCore.TICK_MILLIS, () -> tick(m, life));
  }

  void input(SimMonitor m, int life, CoreInput input) {
    if (!m.alive || m.life != life) {
      return;
    }
    if (m.stalled(now) || !m.waiting.isEmpty()) { // nothing overtakes what waits
      if (m.waiting.isEmpty()) {
        at(m.stalledUntil - now, () -> drain(m, life));
      }
      m.waiting.add(input);
      return;
    }
    steps++;
    List<CoreAction> actions = m.core.step(input, now + m.skew);
    if (actions.isEmpty()) {
      return; // nobody can see a difference
    }
    if (!histories) {
      look(m, actions);
    }
    boolean lost = false;
    for (CoreAction action : actions) {
      lost |= m.diskFull && action instanceof CoreAction.Persist;
      if (lost && action.needsDisk()) {
        continue;
      }
      perform(m, action);

      if (faults && random.nextInt(20_000) == 0) {
        crash(m); // in the middle of a step: the rest of it never happens
        at(random.nextInt(4_000), () -> restart(m));
        return;
      }
    }
    if (lost && !(input instanceof CoreInput.PersistFailed)) {
      input(m, life, new CoreInput.PersistFailed());
    }
  }

  private void look(SimMonitor m, List<CoreAction> actions) {
    Epochs epochs = Epochs.of(m.core);
    if (m.lastEpochs != null) {
      invariants.epochsGrow(m.lastEpochs, epochs);
    }
    m.lastEpochs = epochs;
    actions.forEach(action -> invariants.calm(epochs.tilt(), action));
  }

  /** For people who read how a run has failed. */
  void tell(String format, Object... of) {
    if (story != null) {
      story.tell(now, format, of);
    }
  }

  void restart(SimMonitor m) {
    if (!m.alive) {
      boolean othersRemember =
          monitors.stream()
              .filter(x -> x != m)
              .allMatch(x -> x.disk != null && (!x.alive || x.core.view(now + x.skew).canVote()));
      start(m, !mixed && faults && othersRemember && random.nextInt(3) == 0);
    }
  }

  private void drain(SimMonitor m, int life) {
    if (m.alive && m.life == life) {
      List<CoreInput> inputs = new ArrayList<>(m.waiting);
      m.waiting.clear();
      inputs.forEach(i -> input(m, life, i));
    }
  }

  private void perform(SimMonitor m, CoreAction action) {
    int life = m.life;
    if (action instanceof CoreAction.Persist a) {
      m.disk = a.state();
      names.persisted(m);
    } else if (action instanceof CoreAction.OpenLink a) {
      m.links.put(a.target(), false);
      connections.connect(m, life, a.target());
    } else if (action instanceof CoreAction.CloseLink a) {
      m.links.remove(a.target());
    } else if (action instanceof CoreAction.Report a) {
      reported(m, a);
    } else if (action instanceof CoreAction.PublishTopology a) {
      NodeAddress before = m.master();
      m.tell(a.snapshot(), a.process());
      if (histories && copies == null) {
        audit.published(m);
      }
      m.replacedFor = Objects.equals(before, m.master()) ? m.replacedFor : a.trouble();
    } else if (action instanceof CoreAction.Note a) {
      m.notes.add(a.text());
      tell("%s: %s", m, a.text());
    } else if (action instanceof CoreAction.AnswerPeer a) {
      peers.answer(m, a);
    } else if (action instanceof CoreAction.AskPeer a) {
      peers.ask(m, a);
    } else if (action instanceof CoreAction.AskMembers a) {
      peers.askMembers(m, a.peer());
    } else if (action instanceof CoreAction.AskDoubts a) {
      peers.askDoubts(m, a.peer());
    } else if (action instanceof CoreAction.AskEpoch a) {
      peers.askEpoch(m, a.peer());
    } else if (action instanceof CoreAction.AskCopies a) {
      peers.askCopies(m, a.peer());
    } else if (action instanceof CoreAction.AskAttach a) {
      peers.askAttach(m, a);
    } else if (action instanceof CoreAction.AnswerOperator a) {
      peers.answer(m, a);
    } else if (action instanceof CoreAction.SayHello a && a.target() instanceof Target.Peer p) {
      invariants.told(a.hello());
      SimMonitor to = peers.at(p.address());
      if (to == null) {
        return;
      }
      int toLife = to.life;
      send(
          m.address,
          to.address,
          () -> input(to, toLife, new CoreInput.HelloHeard(a.hello(), true)));
    } else if (action instanceof CoreAction.Ping a && a.target() instanceof Target.Peer p) {
      SimMonitor to = peers.at(p.address());
      input(m, life, new CoreInput.PingSent(a.target()));
      if (to == null) {
        return;
      }
      send(m.address, to.address, () -> peers.pong(to, m, life, a.target()));
    } else {
      servers.command(m, life, action);
    }
  }

  private void reported(SimMonitor m, CoreAction.Report a) {
    if (a.name().equals("+new-epoch")) {
      m.lastNewEpoch = Long.parseLong(a.payload());
    } else if (a.name().equals("+vote-for-leader")) {
      m.votedEpoch = Long.parseLong(a.payload().split(" ")[1]);
    } else if (a.name().equals("+switch-master")) {
      m.votedEpoch = 0;
    } else if (a.name().equals("+try-failover")) {
      m.epochOfTry = m.lastNewEpoch;
    } else if (a.name().equals("+promoted-slave")) {
      SimRedis next = nodes.get(NodeAddress.parse(a.payload().split(" ")[1]));
      fence.published(next, m.epochOfTry);
      if (copies != null) {
        copies.published(next, m.epochOfTry);
      }
    } else if (a.name().equals("+elected-leader") && copies != null) {
      copies.elected(m);
    }
    if (story != null) {
      story.event(now, m, a);
    }
  }

  /** Who would answer a write of this monitor's clients now; {@code null} if nobody. */
  SimRedis takingWritesOf(SimMonitor m) {
    SimRedis node = m.alive && !m.stalled(now) ? nodes.get(m.master()) : null;
    boolean serves = node != null && node.alive && node.master() && !node.frozen(now);
    return serves && m.admits(node) && connected(m.address, node.address) ? node : null;
  }

  /** The longest time from a decision of the monitors to its effect. */
  long decisionMillis() {
    return faults ? 2_000 : 300;
  }

  boolean allAgreeOnAReachableMaster() {
    return Goals.allAgreeOnAReachableMaster(this);
  }
}
