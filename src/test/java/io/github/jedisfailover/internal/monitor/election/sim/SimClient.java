package io.github.jedisfailover.internal.monitor.election.sim;

import io.github.jedisfailover.internal.base.replication.Acknowledgers;
import io.github.jedisfailover.internal.base.replication.CopiesWish;
import io.github.jedisfailover.internal.base.text.LoginSource;
import io.github.jedisfailover.internal.monitor.core.SentinelCore;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.OrderResult;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.internal.monitor.core.sim.PendingWrites;
import io.github.jedisfailover.internal.monitor.core.sim.SimResolver;
import io.github.jedisfailover.internal.monitor.election.Participant;
import io.github.jedisfailover.internal.monitor.election.message.Author;
import io.github.jedisfailover.internal.monitor.election.message.ElectionAction;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** One JVM. It does the work of {@code ElectionRuntime} for a real {@link Participant}. */
final class SimClient extends Host {
  private static final int MAX_STEPS_PER_MILLISECOND = 5_000;
  private static final int KILL_TIMEOUT_MILLIS = 15_000;

  final List<SimConnection> connections = new ArrayList<>();
  final Deque<OrderResult> answers = new ArrayDeque<>();
  final boolean mayLead;
  final int copies;
  final int unreachableAfter;
  final int hungAfter;
  final boolean hasDefaultCopies;
  final PendingWrites pending = new PendingWrites();
  final SimResolver resolver;
  final Tunnels tunnels;

  /** The configured nodes, and the result of their last lookup. */
  List<NodeAddress> listed;

  CoreInput.Seeds seeds;

  ElectionAction.Status status = ElectionAction.Status.STARTING;

  /** The master of the last topology; {@code null} without one. */
  SimNode master;

  /** The addresses of the last topology. */
  NodeAddress masterRoute;

  List<NodeAddress> topologyNodes = List.of();

  long acknowledgedWrites;
  long readableReplicas;
  String trouble = "";

  /** How many topologies had no reachable master. */
  int topologiesWithoutMaster;

  /** Whether no leader's heartbeat had reached the client when it adopted its master process. */
  boolean choseWithoutLeader;

  MasterProcess process = MasterProcess.HELD;
  long leaseUntil = Long.MIN_VALUE;

  /** When the first input of the current step arrived. A pause can delay that step. */
  long queuedSince;

  /** How often a timer has woken the participant. */
  int wakeUps;

  /** The longest time that a step takes, because the application uses up the CPU. */
  int slowMillis;

  /** Whether each step in which the client would begin to lead throws instead. */
  boolean failsAsLeader;

  int failedSteps;

  /** The last value that the participant has sent for a register. */
  String sentRegister = "";

  private final ElectionWorld world;
  private final SimClock clock;
  private final String name;
  private final Participant participant;

  /** The origin of a monotonic clock is arbitrary. */
  private final long clockOffset;

  private final Deque<ElectionInput> inputs = new ArrayDeque<>();
  private final Map<Long, SimLink> links = new HashMap<>();
  private final Map<NodeAddress, SimSubscription> subscriptions = new TreeMap<>();
  private ElectionAction.Acknowledge acknowledge =
      ElectionAction.Acknowledge.of(Optional.empty(), 0);
  private boolean alive = true;
  private boolean stepping;
  private boolean wasOrdered;
  private boolean hasSeenPromotion;
  private long timerAt = Long.MAX_VALUE;
  private long steppedAt;
  private int steps;

  /** The term of {@link #sentRegister}. */
  private long term;

  ElectionAction.Ask asked = new ElectionAction.Ask(CopiesWish.NONE, false);

  /** The last value that did not erase a register. */
  private String sentRecord = "";

  SimClient(ElectionWorld world, String name, SimResolver resolver) {
    this.resolver = resolver;
    this.world = world;
    this.name = name;
    clock = world.clock;
    hasDefaultCopies = world.hasDefaultCopies;
    copies = hasDefaultCopies ? 0 : world.copies;
    mayLead = world.mayLead;
    tunnels = world.tunnels;
    unreachableAfter = world.unreachableAfter;
    hungAfter = world.hungAfter;
    slowMillis = world.slowMillis;
    clockOffset = clock.between(1, 1_000_000_000);
    participant =
        new Participant(
            world
                .setup
                .settings(copies, world.downAfter)
                .with(MasterOption.PROMOTE_UNCERTAIN, world.promotesUncertain ? 1 : 0)
                .with(MasterOption.STRICT, world.strict ? 1 : 0)
                .with(MasterOption.FAILOVER_TIMEOUT, world.failoverTimeout)
                .with(MasterOption.UNREACHABLE_AFTER, unreachableAfter)
                .with(MasterOption.RESTART_GRACE, world.restartGrace)
                .with(MasterOption.COPIES_CHOSEN, hasDefaultCopies ? 0 : 1)
                .with(MasterOption.HUNG_AFTER, hungAfter),
            mayLead,
            Departures.ALL,
            clock.random.split()::nextLong,
            new Author(toString(), () -> clock.now / 1_000),
            LoginSource.APPLICATION);
    if (hasDefaultCopies) {
      inputs.add(new ElectionInput.Wish(CopiesWish.DEFAULT));
    }
  }

  void configure(List<NodeAddress> nodes) {
    listed = nodes;
    seeds = null;
    lookUp();
  }

  void watchNames() {
    lookUp();
    after(SimResolver.PERIOD_MILLIS, this::watchNames);
  }

  private void lookUp() {
    CoreInput.Seeds next = resolver.lookUp(Setup.GROUP, tunnels.routes(world, listed), clock.now);
    if (!next.equals(seeds)) {
      seeds = next;
      world.log("%s has the seeds %s %s", this, next.seeds(), new TreeMap<>(next.names()));
      feed(new ElectionInput.Nodes(next, resolver.found()));
    }
  }

  /** Runs an action of one of this JVM's threads, which waits while the JVM is paused. */
  void after(long millis, Runnable action) {
    clock.after(
        millis,
        () -> {
          if (alive && isPaused()) {
            after(Math.min(100, stoppedUntil - clock.now), action);
          } else if (alive) {
            action.run();
          }
        });
  }

  boolean isPaused() {
    return stoppedUntil > clock.now;
  }

  /**
   * @param notifies false if the machine disappears, which leaves its connections open at the nodes
   */
  void crash(boolean notifies) {
    world.log("%s crashes", this);
    alive = false;
    List.copyOf(connections).forEach(connection -> connection.closeAtClient(notifies));
    (mayLead ? world.clients : world.jobs).remove(this);
  }

  void feed(ElectionInput input) {
    wasOrdered |= input instanceof ElectionInput.Operator;
    queuedSince = inputs.isEmpty() ? clock.now : queuedSince;
    inputs.add(input);
    if (!stepping) {
      stepping = true;
      drain();
    }
  }

  /** Only the participant's thread gets no CPU. The connections continue to queue their inputs. */
  void starveParticipant(long millis) {
    stepping = true;
    after(millis, this::drain);
  }

  private void drain() {
    while (alive && !inputs.isEmpty()) {
      if (isPaused()) {
        after(0, this::drain);
        return;
      }
      steps = steppedAt == clock.now ? steps + 1 : 0;
      steppedAt = clock.now;
      world.check(steps < MAX_STEPS_PER_MILLISECOND, "%s is in a busy loop", this);
      while (inputs.size() > 1) {
        participant.read(inputs.remove(), clock.now + clockOffset);
      }
      List<ElectionAction> actions = participant.step(inputs.remove(), clock.now + clockOffset);
      if (failsAsLeader && announcesLead(actions)) {
        recover();
        continue;
      }
      if (slowMillis > 0) {
        after(clock.between(0, slowMillis), () -> finishSlowStep(actions));
        return;
      }
      actions.forEach(this::carryOut);
    }
    stepping = false;
    setTimer();
  }

  /** The step after a recovery first repeats the former status. */
  private static boolean announcesLead(List<ElectionAction> actions) {
    boolean leads = false;
    for (ElectionAction action : actions) {
      leads = action instanceof ElectionAction.Status next ? next.leads() : leads;
    }
    return leads;
  }

  /** The actions of the failed step are lost. */
  private void recover() {
    world.log("%s fails in a step", this);
    failedSteps++;
    links.values().forEach(SimLink::close);
    links.clear();
    participant.abandon();
    after(SentinelCore.TICK_MILLIS, () -> feed(new ElectionInput.Tick()));
  }

  /** The actions leave late, and the inputs that have arrived meanwhile are read late. */
  private void finishSlowStep(List<ElectionAction> actions) {
    world.count(Tally.SLOW_LEADER_STEPS, status.leads() ? 1 : 0);
    actions.forEach(this::carryOut);
    drain();
  }

  private void setTimer() {
    long at = participant.wakeAt() - clockOffset;
    if (at < timerAt) {
      timerAt = at;
      after(at - clock.now, () -> wake(at));
    }
  }

  private void wake(long at) {
    if (at == timerAt) {
      timerAt = Long.MAX_VALUE;
      if (participant.wakeAt() - clockOffset <= clock.now) {
        wakeUps++;
        feed(new ElectionInput.Tick());
      } else {
        setTimer();
      }
    }
  }

  private void carryOut(ElectionAction action) {
    if (action instanceof ElectionAction.Connect connect) {
      links.put(connect.link(), new SimLink(world, this, connect.node(), connect.link()));
    } else if (action instanceof ElectionAction.Send send) {
      world.check(
          mayLead || send.commands().stream().allMatch(NodeReport.INFO::equals),
          "JOB: %s sends %s",
          this,
          send.commands());
      noteTerm(send.commands().get(0));
      links.get(send.link()).offer(action, term);
    } else if (action instanceof ElectionAction.Execute execute) {
      checkPause(execute.action());
      links.get(execute.link()).offer(action, term);
    } else if (action instanceof ElectionAction.Dial dial) {
      dial(dial.dial(), dial.route());
    } else if (action instanceof ElectionAction.KillScript kill) {
      kill(kill.kill(), kill.route());
    } else if (action instanceof ElectionAction.Close close) {
      Optional.ofNullable(links.remove(close.link())).ifPresent(SimLink::close);
    } else if (action instanceof ElectionAction.Subscribe subscribe) {
      subscribe(subscribe.nodes());
    } else if (action instanceof ElectionAction.Ask ask && !ask.equals(asked)) {
      asked = ask;
      subscriptions.values().forEach(SimSubscription::reconnect);
    } else if (action instanceof ElectionAction.Resubscribe again) {
      Optional.ofNullable(subscriptions.get(again.node())).ifPresent(SimSubscription::reconnect);
    } else if (action instanceof ElectionAction.Acknowledge next) {
      if (world.isLogging() && !next.current().equals(acknowledge.current())) {
        world.log("%s needs %s", this, next.current().map(SimClient::describe).orElse("a lease"));
      }
      acknowledge = next;
    } else if (action instanceof ElectionAction.Status next) {
      world.log("%s: %s %s %s", this, next.summary(), next.readiness().obstacles(), next.refusal());
      status = next;
    } else if (action instanceof ElectionAction.AddNode add) {
      listed = Stream.concat(listed.stream(), Stream.of(add.name())).distinct().toList();
    } else if (action instanceof ElectionAction.Tell tell) {
      tell(tell.action());
    }
  }

  /**
   * A paused leader may only reinstate the master, complete a promotion that has happened, or
   * replace a master that has returned to a group with {@code copies}.
   */
  private void checkPause(CoreAction.ToLink action) {
    if (action instanceof CoreAction.MakeMaster && !wasOrdered && world.keepsCommits()) {
      ElectionRecord record = Register.parse(sentRecord).record();
      world.check(
          !record.paused()
              || world.node(action.target().address()).name.equals(masterName())
              || hasSeenPromotion
              || record.copies() > 0 && !world.strict && hasMasterReturned(record)
              || world.seenPromotions.contains(action.target().address().toString()),
          "PAUSE: %s promotes %s",
          this,
          action.target().address());
    }
  }

  /** Whether another process has started under the master's name, or the master is a replica. */
  private boolean hasMasterReturned(ElectionRecord record) {
    NodeAddress name = masterName();
    return world.nodes.stream()
        .filter(node -> name.equals(node.name))
        .anyMatch(
            node -> !node.runId.equals(record.masterRunId()) || node.alive && !node.isMaster());
  }

  private NodeAddress masterName() {
    return world.records.committed.group().nodes().names().entrySet().stream()
        .filter(entry -> entry.getValue().equals(world.records.committed.master()))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(world.master().name);
  }

  private void dial(CoreAction.Dial dial, NodeAddress route) {
    SimConnection probe = new SimConnection(world, this, route, sign -> {});
    CoreInput.Dialed result = new CoreInput.Dialed(dial, probe.isAccepted(), probe.isRefused());
    after(
        result.connected() || result.refused() ? 1 + world.delay() : CoreAction.Dial.TIMEOUT_MILLIS,
        () -> feed(new ElectionInput.Dialed(result)));
  }

  private void kill(CoreAction.KillScript kill, NodeAddress route) {
    Consumer<String> result =
        reply ->
            feed(new ElectionInput.KillAnswered(new CoreInput.KillAnswered(kill.target(), reply)));
    SimConnection connection = new SimConnection(world, this, route, sign -> result.accept(""));
    world.log("%s sends a kill to %s", this, connection.node);
    world.scripts.killSent(this, route);
    connection.open(
        () ->
            connection.ask(
                () -> connection.node.killScript(kill.function()),
                reply -> {
                  connection.closeAtClient(true);
                  result.accept(reply);
                }));
    after(KILL_TIMEOUT_MILLIS, () -> connection.lose(CoreInput.LinkDown.Sign.NONE));
  }

  private void noteTerm(List<String> command) {
    if (command.size() == 4 && command.get(2).equals(Register.SETTING)) {
      sentRegister = command.get(3);
      String[] fields = sentRegister.split(":");
      sentRecord = fields.length > 4 ? sentRegister : sentRecord;
      term = fields.length > 4 ? Long.parseLong(fields[4]) : term;
    }
  }

  private void subscribe(Set<NodeAddress> nodes) {
    for (NodeAddress node : List.copyOf(subscriptions.keySet())) {
      if (!nodes.contains(node)) {
        subscriptions.remove(node).close();
      }
    }
    for (NodeAddress node : nodes) {
      subscriptions.computeIfAbsent(node, a -> new SimSubscription(world, this, a));
    }
  }

  private void tell(CoreAction action) {
    if (action instanceof CoreAction.PublishTopology topology) {
      SimNode before = master;
      if (topology.snapshot().master().filter(NodeView::reachable).isEmpty()) {
        topologiesWithoutMaster++;
      }
      master =
          topology
              .snapshot()
              .master()
              .map(view -> tunnels.reach(world, view.address()))
              .orElse(null);
      masterRoute = topology.snapshot().master().map(NodeView::address).orElse(null);
      topologyNodes = topology.snapshot().nodes().stream().map(NodeView::address).toList();
      if (master != before || !topology.process().equals(process)) {
        leaseUntil = Long.MIN_VALUE;
        choseWithoutLeader = world.leaders().isEmpty() || status.copies() < 0;
      }
      process = topology.process();
      // While a master is reachable, the trouble is the reason for the last failover.
      boolean down = topology.snapshot().master().filter(view -> !view.reachable()).isPresent();
      boolean hung = topology.trouble().startsWith("is hung") && !trouble.startsWith("is hung");
      if (status.leads() && master != null && down && hung) {
        world.hangs.calledHung(this, master);
      }
      trouble = topology.trouble();
      readableReplicas =
          topology.snapshot().replicas().stream().filter(NodeView::fitForReads).count();
      world.count(
          Tally.UNREACHABLE_MASTERS,
          status.leads() && topology.trouble().contains("is unreachable") ? 1 : 0);
      long epoch = topology.snapshot().version().configEpoch();
      world.log("%s uses %s in epoch %d, %s %s", this, master, epoch, process, topology.trouble());
      if (mayLead || master != before) { // A job may keep a master that has lost its majority.
        world.records.published(this, epoch);
      }
    } else if (action instanceof CoreAction.AnswerOperator answer) {
      world.log("%s answers %s", this, answer.result());
      answers.add(answer.result());
      world.count(Tally.ORDERS_DONE, answer.result() instanceof OrderResult.Done ? 1 : 0);
    } else if (action instanceof CoreAction.Note note) {
      world.log("%s: %s", this, note.text());
      world.count(Tally.SHUTDOWN_SWITCHOVERS, note.text().contains("is shutting down") ? 1 : 0);
    } else if (action instanceof CoreAction.Report report) {
      world.log("%s: %s %s", this, report.name(), report.payload());
      if (report.payload().matches("slave .* new reported role is master")) {
        hasSeenPromotion = true;
        world.seenPromotions.add(report.payload().split(" ")[1]);
      } else if (report.name().equals("+promoted-slave")) {
        world.seenPromotions.remove(report.payload().split(" ")[1]);
      }
    }
  }

  /** The sets have another order in each JVM. */
  private static String describe(Acknowledgers rule) {
    return "%d of %s among %s, with the run IDs %s"
        .formatted(
            rule.copies(),
            new TreeSet<>(rule.attached()),
            new TreeSet<>(rule.replicas()),
            rule.runIds().map(ids -> ids.stream().map(id -> id.substring(0, 6)).sorted().toList()));
  }

  /** Empty if the client's writes have no guarantee, or if other monitors give it. */
  Optional<Acknowledgers> acknowledgers() {
    return acknowledge
        .at(clock.now + clockOffset)
        .filter(rule -> (hasDefaultCopies || copies > 0) && rule.copies() > 0);
  }

  /** Returns {@code null} if the address leads this client to no server. */
  SimNode reach(NodeAddress address) {
    return tunnels.reach(
        world, world.dns.isName(address) ? resolver.resolve(address, clock.now) : address);
  }

  /** Whether the client would send its writes to a process that executes them. */
  boolean hasWritableMaster() {
    return master != null && master.takesWrites() && process.admits(master.runId);
  }

  @Override
  public String toString() {
    return name;
  }
}
