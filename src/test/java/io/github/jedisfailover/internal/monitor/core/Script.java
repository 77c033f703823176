package io.github.jedisfailover.internal.monitor.core;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.CoreView;
import io.github.jedisfailover.internal.monitor.core.message.Hello;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.core.message.OrderResult;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.core.message.RecordReply;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.internal.monitor.core.settings.GlobalSettings;
import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Plays one core against a scripted world, on a clock of its own. */
public final class Script {
  public static final String GROUP = "mymaster";
  public static final NodeAddress MASTER = new NodeAddress("10.0.0.1", 7000);
  public static final NodeAddress REPLICA_1 = new NodeAddress("10.0.0.2", 7000);
  public static final NodeAddress REPLICA_2 = new NodeAddress("10.0.0.3", 7000);
  public static final NodeAddress ME = new NodeAddress("10.0.1.1", 26379);
  public static final NodeAddress PEER_1 = new NodeAddress("10.0.1.2", 26379);
  public static final NodeAddress PEER_2 = new NodeAddress("10.0.1.3", 26379);

  private static final MasterSettings SETTINGS = new MasterSettings(GROUP, 2, 1_000, 5_000, 1);

  private static final InfoReport.Data USUAL = new InfoReport.Data("one", -1, false);

  public final SentinelCore core;
  public final List<CoreAction> actions = new ArrayList<>();
  public final List<NodeAddress> silent = new ArrayList<>();
  public final List<NodeAddress> reportMaster = new ArrayList<>(List.of(MASTER));
  public NodeAddress followed = MASTER;
  public long now = 10_000;
  String pong = "PONG";

  /** Of nodes that answer something else than {@link #pong}. */
  public final Map<NodeAddress, String> pongs = new HashMap<>();

  /** Nodes that answer PING but not INFO. */
  public final List<NodeAddress> withoutInfo = new ArrayList<>();

  /** The master's answer to a pause; {@code null} if it gives none. */
  public String pauseRefusal = "";

  /** Nothing can be stored, and what depends on it does not happen. */
  boolean diskFull;

  /** How often the process at an address was started anew. */
  public final Map<NodeAddress, Integer> restarts = new HashMap<>();

  /** Other addresses of a server, and the one under which the rest of this class knows it. */
  public final Map<NodeAddress, NodeAddress> aliases = new HashMap<>();

  /** Whom a master lists. */
  public List<NodeAddress> listed = List.of(REPLICA_1, REPLICA_2);

  /** Whom a node copies, if not {@link #followed}; its link is down then. */
  public final Map<NodeAddress, NodeAddress> strays = new HashMap<>();

  /** What nodes hold, by address; one replication ID and an unknown number of keys if absent. */
  public final Map<NodeAddress, InfoReport.Data> data = new HashMap<>();

  /** What the peers reply when they are asked for their record. */
  public RecordReply peersRecord = RecordReply.NONE;

  /** What the nodes reply to {@code CONFIG GET save}. */
  public boolean savePoints = true;

  /** {@code master_link_down_since_seconds}: -1 for one that never was in step. */
  public final Map<NodeAddress, Long> linkDown = new HashMap<>();

  public final Map<NodeAddress, Long> offsets = new HashMap<>();
  public final Map<NodeAddress, Integer> priorities = new HashMap<>();
  public Function<NodeAddress, InfoReport.Signs> signs = node -> InfoReport.Signs.NONE;

  /** The seeds report role master until told otherwise. */
  public Script(boolean remembers, NodeAddress... seeds) {
    this(new PersistentState("me", 0, List.of()), remembers, seeds);
  }

  public Script(PersistentState stored, boolean remembers, NodeAddress... seeds) {
    this(List.of(ME, PEER_1, PEER_2), SETTINGS, stored, remembers, seeds);
  }

  /** With voters in this order. */
  public Script(List<NodeAddress> voters) {
    this(voters, SETTINGS, new PersistentState("me", 0, List.of()), true);
  }

  /** With one setting that is not as usual. */
  public static Script with(MasterOption option, long value) {
    return with(settings -> settings.with(option, value));
  }

  public static Script with(UnaryOperator<MasterSettings> change) {
    return new Script(
        List.of(ME, PEER_1, PEER_2),
        change.apply(SETTINGS),
        new PersistentState("me", 0, List.of()),
        true);
  }

  private Script(
      List<NodeAddress> voters,
      MasterSettings settings,
      PersistentState stored,
      boolean remembers,
      NodeAddress... seeds) {
    reportMaster.addAll(List.of(seeds));
    core = new SentinelCore("me", ME, voters, stored, remembers, Departures.ALL, 1);
    give(new CoreInput.Watch(settings, MASTER, List.of(seeds), true, Map.of()));
    run(500);
  }

  /** In one quorum with real Sentinels. */
  private Script(SentinelCore core) {
    this.core = core;
    run(500);
  }

  /** It has been away, and watches nothing yet. */
  public static Script returning(PersistentState stored) {
    List<NodeAddress> voters = List.of(ME, PEER_1, PEER_2);
    return new Script(new SentinelCore("me", ME, voters, stored, true, Departures.ALL, 1));
  }

  /** A leader of node election, which watches no group yet. */
  public static Script elected() {
    return new Script(SentinelCore.elected(TestGroup.NO_STATE, true, "", Departures.ALL, 1));
  }

  /** One of three voters, which watches no group yet. */
  public static Script idle(PersistentState stored, boolean remembers, Departures departures) {
    List<NodeAddress> voters = List.of(ME, PEER_1, PEER_2);
    return new Script(new SentinelCore("me", ME, voters, stored, remembers, departures, 1));
  }

  public static Script discovering(Departures departures, GlobalSettings global, String... groups) {
    return discovering(departures, global, List.of(), groups);
  }

  public static Script discovering(
      Departures departures,
      GlobalSettings global,
      List<PersistentState.KnownPeer> peers,
      String... groups) {
    List<PersistentState.Group> stored = new ArrayList<>();
    for (String group : groups) {
      stored.add(
          new PersistentState.Group(
              group,
              MASTER,
              0,
              0,
              List.of(),
              peers,
              Optional.of(new MasterSettings(group, 2, 1_000, 5_000, 1))));
    }
    PersistentState state = new PersistentState("me", 0, stored, global);
    return new Script(SentinelCore.discovering("me", ME, state, departures, 1));
  }

  public static Target.Redis redis(NodeAddress a) {
    return new Target.Redis(GROUP, a);
  }

  public static Target.Peer peer(NodeAddress a) {
    return new Target.Peer(a);
  }

  public List<CoreAction> give(CoreInput input) {
    List<CoreAction> now = core.step(input, this.now);
    int store = now.stream().map(Object::getClass).toList().indexOf(CoreAction.Persist.class);
    if (diskFull && store >= 0) {
      List<CoreAction> done = new ArrayList<>(now.subList(0, store));
      now.stream().skip(store).filter(a -> !a.needsDisk()).forEach(done::add);
      if (!(input instanceof CoreInput.PersistFailed)) {
        done.addAll(core.step(new CoreInput.PersistFailed(), this.now));
      }
      now = done;
    }
    actions.addAll(now);
    now.forEach(this::obey);
    return now;
  }

  /** Ticks on time; every node and peer that is not silent answers at once. */
  public void run(long millis) {
    for (long end = now + millis; now < end; ) {
      now += SentinelCore.TICK_MILLIS;
      give(new CoreInput.Tick());
    }
  }

  private void obey(CoreAction action) {
    if (action instanceof CoreAction.OpenLink a) {
      give(new CoreInput.LinkUp(a.target()));
    } else if (action instanceof CoreAction.Ping a && !silent.contains(a.target().address())) {
      give(new CoreInput.PingSent(a.target()));
      String answer = pongs.getOrDefault(a.target().address(), pong);
      give(new CoreInput.Pong(a.target(), answer));
    } else if (action instanceof CoreAction.AskInfo a
        && !silent.contains(a.target().address())
        && !withoutInfo.contains(a.target().address())
        && a.target() instanceof Target.Redis r) {
      info(r, a.number());
    } else if (action instanceof CoreAction.PauseWrites a && pauseRefusal != null) {
      give(new CoreInput.WritesPaused(a.target(), pauseRefusal));
      info(a.target());
    } else if (action instanceof CoreAction.StepDown a && !silent.contains(a.target().address())) {
      reportMaster.remove(a.target().address());
      followed = a.master();
      info(a.target());
    } else if (action instanceof CoreAction.Follow a && !silent.contains(a.target().address())) {
      strays.remove(a.target().address());
      if (!a.master().equals(followed)) {
        strays.put(a.target().address(), a.master());
      }
      info(a.target());
    } else if (action instanceof CoreAction.AskSavePoints a) {
      give(new CoreInput.SavePointsRead(a.target(), savePoints));
    } else if (action instanceof CoreAction.AskDoubts a && !silent.contains(a.peer().address())) {
      give(new CoreInput.DoubtsTold(a.peer(), a.masterName(), peersRecord));
    } else if (action instanceof CoreAction.SayHello a
        && a.target() instanceof Target.Redis r
        && !silent.contains(r.address())) {
      give(new CoreInput.HelloSaid(r));
    }
  }

  public void info(NodeAddress a) {
    info(redis(a));
  }

  private void info(Target.Redis target) {
    info(target, 0);
  }

  public void info(Target.Redis target, long number) {
    NodeAddress a = aliases.getOrDefault(target.address(), target.address());
    boolean master = reportMaster.contains(a);
    give(
        new CoreInput.InfoRead(
            target,
            new InfoReport(
                "run-" + a.host() + "-" + restarts.getOrDefault(a, 0),
                master,
                master ? listed : List.of(),
                master ? null : strays.getOrDefault(a, followed),
                !strays.containsKey(a) && !linkDown.containsKey(a),
                false,
                linkDown.getOrDefault(a, 0L),
                priorities.getOrDefault(a, 100),
                offsets.getOrDefault(a, 1_000L),
                true,
                false,
                "",
                data.getOrDefault(a, USUAL),
                signs.apply(a)),
            number));
  }

  public void hello(NodeAddress from, long epoch, NodeAddress master, long configEpoch) {
    Hello hello = new Hello(from, "id-" + from.host(), epoch, GROUP, master, configEpoch);
    give(new CoreInput.HelloHeard(hello, true));
  }

  public void members(NodeAddress from, NodeAddress... replicas) {
    give(new CoreInput.MembersTold(peer(from), GROUP, List.of(replicas)));
  }

  public OrderResult order(Order order) {
    return give(new CoreInput.Operator(1, order)).stream()
        .filter(CoreAction.AnswerOperator.class::isInstance)
        .map(a -> ((CoreAction.AnswerOperator) a).result())
        .findFirst()
        .orElseThrow();
  }

  /** Runs until the notice of an announced switchover has elapsed, if there is one. */
  public void passNotice() {
    while (master().instance().flags().contains("failover_in_progress")
        && !master().instance().flags().contains("force_failover")) {
      run(SentinelCore.TICK_MILLIS);
    }
  }

  public List<String> payloads(String event) {
    return all(CoreAction.Report.class).stream()
        .filter(r -> r.name().equals(event))
        .map(CoreAction.Report::payload)
        .toList();
  }

  public List<String> events() {
    return actions.stream()
        .filter(CoreAction.Report.class::isInstance)
        .map(a -> ((CoreAction.Report) a).name())
        .toList();
  }

  public <T extends CoreAction> List<T> all(Class<T> kind) {
    return actions.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  public TopologySnapshot published() {
    return lastPublished().snapshot();
  }

  /** Of the master, as clients are told. */
  public MasterProcess process() {
    return lastPublished().process();
  }

  private CoreAction.PublishTopology lastPublished() {
    List<CoreAction.PublishTopology> all = all(CoreAction.PublishTopology.class);
    return all.get(all.size() - 1);
  }

  public CoreView.Master master() {
    return core.view(now).master(GROUP).orElseThrow();
  }
}
