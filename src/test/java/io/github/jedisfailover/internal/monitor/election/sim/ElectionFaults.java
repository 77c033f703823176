package io.github.jedisfailover.internal.monitor.election.sim;

import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.core.sim.SimResolver;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/** The random faults and the operator's changes of one run. */
final class ElectionFaults {
  private static final int MAX_NODES = 8;

  /** The nodes whose process has exited at least once. */
  final Set<SimNode> crashed = new HashSet<>();

  private final ElectionWorld world;
  private final SimClock clock;
  private final Moves moves;

  /** Whether crashes may go beyond the protocol's assumption. */
  private final boolean reckless;

  private final boolean listsDiffer;
  private final boolean hasTunnels;
  private boolean ended;
  private int ambushes;
  private int startedClients;
  private long tickets;

  ElectionFaults(ElectionWorld world) {
    this.world = world;
    clock = world.clock;
    moves = new Moves(world);
    reckless = clock.oneIn(10);
    listsDiffer = clock.oneIn(3);
    // A client cannot find an unlisted node by the route of another client.
    hasTunnels = !world.setup.hasNames() && !listsDiffer && !clock.oneIn(3);
    world.hasReplicationUser = !clock.oneIn(4);
  }

  /** Every fourth client that may lead is a {@code monitor} process. */
  void startClient() {
    if (hasTunnels) {
      world.tunnels = Tunnels.any(clock);
      world.count(Tally.PRIVATE_ROUTES, world.tunnels == Tunnels.NONE ? 0 : 1);
    }
    if (world.setup.hasNames()) {
      world.addClient(
          seeds(), clock.oneIn(3), SimResolver.any(world.dns, new Random(clock.random.nextLong())));
    } else {
      world.addClient(seeds(), clock.oneIn(3));
    }
    if (world.mayLead && ++startedClients % 4 == 2) {
      world.clients.get(world.clients.size() - 1).feed(new ElectionInput.Standalone());
    }
  }

  void startJob() {
    world.count(Tally.JOBS, 1);
    world.mayLead = false;
    startClient();
    world.mayLead = true;
  }

  /** Pauses or resumes failovers. {@link Ending} resumes them after the faults. */
  void orderPause(boolean paused) {
    SimClient client = clock.anyOf(world.clients);
    world.log("%s is asked to %s failovers", client, paused ? "pause" : "resume");
    world.count(Tally.PAUSES, paused ? 1 : 0);
    client.feed(new ElectionInput.Operator(++tickets, new Order.Pause(paused)));
  }

  private List<NodeAddress> seeds() {
    List<NodeAddress> seeds = new ArrayList<>(world.names());
    while (listsDiffer && !ended && seeds.size() > 3 && !clock.oneIn(4)) {
      seeds.remove(clock.anyOf(seeds));
    }
    return seeds;
  }

  /** Starts to inject faults immediately after randomly chosen commands. */
  void begin() {
    world.rough = !clock.oneIn(3);
    ambushes = clock.between(0, 6);
    world.trap =
        (connection, command) -> {
          int odds =
              switch (command) {
                case "MakeMaster", "StepDown", "PauseWrites" -> 3;
                case "PUBLISH" -> 200;
                default -> command.contains(" ") ? 25 : 8;
              };
          if (ambushes > 0 && clock.oneIn(odds)) {
            ambushes--;
            world.log("%s has sent %s to %s", connection.client, command, connection.node);
            clock.after(clock.oneIn(2) ? 0 : world.delay(), () -> ambush(connection));
          }
        };
  }

  private void ambush(SimConnection connection) {
    SimClient client = connection.client;
    if (ended || !world.clients.contains(client)) {
      return;
    }
    switch (clock.random.nextInt(9)) {
      case 0 -> stop(client);
      case 1 -> {
        stop(client);
        connection.requests.heldUntil = until("the commands in flight are delayed");
      }
      case 2 -> connection.requests.heldUntil = until("the commands in flight are delayed");
      case 3 -> loseReply(connection);
      case 4 -> replace(client);
      case 5 -> restart(connection.node);
      case 6 -> split(client, connection.node);
      case 7 -> stop(connection.node);
      default -> giveOrder();
    }
  }

  void injectOne() {
    SimNode node = clock.oneIn(2) ? world.master() : clock.anyOf(world.installed());
    List<SimClient> leaders = world.leaders();
    SimClient client = clock.anyOf(leaders.isEmpty() || clock.oneIn(4) ? world.clients : leaders);
    if (clock.oneIn(8)) {
      new OrdinaryCrashes(world, this).injectOne();
      return;
    }
    if (world.unreachableAfter > 0 && clock.oneIn(3)) {
      injectAtHost(node);
      return;
    }
    switch (clock.random.nextInt(world.setup.hasNames() ? 22 : 18)) {
      case 0, 1, 2 -> restart(node);
      case 3 -> stop(node);
      case 4 -> node.isolate(until(node + " is isolated"));
      case 5, 6 -> split(clock.anyOf(world.clients), node);
      case 7 -> cut(client, node, until(client + " and " + node + " are separated"));
      case 8 -> stop(client);
      case 9 -> replace(client);
      case 10 -> List.copyOf(world.clients).forEach(this::replace);
      case 11 ->
          List.copyOf(client.connections).stream()
              .filter(c -> clock.oneIn(2))
              .forEach(this::loseReply);
      case 12 -> giveOrder();
      case 13 -> addNode();
      case 14 -> removeNode(node);
      case 15 -> {
        addNode();
        clock.after(clock.between(0, 1_000), () -> removeNode(node));
      }
      case 18, 19, 20 -> restart(node);
      case 21 -> abandon(node);
      default -> world.installed().stream().filter(any -> !clock.oneIn(3)).forEach(this::restart);
    }
  }

  /**
   * Stops the master, and returns near {@code hungAfter}, so that the next fault meets the verdict.
   */
  void hangMaster() {
    SimNode node = world.master();
    if (node != null && node.alive) {
      node.stoppedUntil = clock.now + world.hungAfter + clock.between(-1_000, 5_000);
      world.log("%s hangs until %d", node, node.stoppedUntil);
      clock.run(world.hungAfter + clock.between(-2_500, 2_000));
    }
  }

  /** These faults outlast {@code unreachableAfter}, or resemble one that does. */
  private void injectAtHost(SimNode node) {
    long until = clock.now + clock.between(2_000, 8_000);
    switch (clock.random.nextInt(4)) {
      case 0 -> {
        world.log("%s is busy until %d", node, until);
        node.fillsQueue = clock.oneIn(2);
        node.stoppedUntil = node.alive ? until : 0;
      }
      case 1 -> {
        world.log("%s begins a shutdown", node);
        node.shutdownAt = node.alive ? until : 0;
        clock.after(until - clock.now, () -> restart(node));
      }
      default -> {
        SimClient beside = clock.oneIn(2) ? clock.anyOf(world.clients) : null;
        world.log("%s is cut off until %d, except from %s", node, until, beside);
        Stream.<Host>concat(world.nodes.stream(), world.clientsAndJobs().stream())
            .filter(host -> host != node && host != beside)
            .forEach(
                host -> {
                  host.cut(node, until);
                  node.cut(host, until);
                });
      }
    }
  }

  private long until(String fault) {
    int millis = clock.between(20, clock.oneIn(2) ? 600 : 4_000);
    world.log("%s for %d ms", fault, millis);
    return clock.now + millis;
  }

  private void stop(Host host) {
    if (!(host instanceof SimNode node) || node.alive) {
      host.stoppedUntil = Math.max(host.stoppedUntil, until(host + " is stopped"));
    }
  }

  private void loseReply(SimConnection connection) {
    world.log("%s loses its connection to %s", connection.client, connection.node);
    connection.client.after(0, () -> connection.lose(CoreInput.LinkDown.Sign.CLOSED));
  }

  private void replace(SimClient client) {
    client.crash(!clock.oneIn(4));
    startClient();
    if (clock.oneIn(3)) {
      stop(world.clients.get(world.clients.size() - 1));
    }
  }

  /** Separates these two hosts, and some others with them, from the rest. */
  private void split(SimClient client, SimNode node) {
    List<Host> side = new ArrayList<>(List.of(client, node));
    List<Host> rest = new ArrayList<>();
    Stream.<Host>concat(world.nodes.stream(), world.clientsAndJobs().stream())
        .filter(host -> host != client && host != node)
        .forEach(host -> (clock.oneIn(5) ? side : rest).add(host));
    long until = until(side + " are separated from " + rest);
    boolean symmetric = clock.oneIn(2);
    for (Host one : side) {
      for (Host other : rest) {
        if (symmetric) {
          one.cut(other, until);
          other.cut(one, until);
        } else {
          cut(one, other, until);
        }
      }
    }
  }

  private void cut(Host one, Host other, long until) {
    int directions = clock.between(1, 3);
    if (directions != 1) {
      one.cut(other, until);
    }
    if (directions != 2) {
      other.cut(one, until);
    }
  }

  /** Returns whether the node has crashed. */
  boolean crash(SimNode node, boolean notifies) {
    if (ended || !node.alive || node.removed || !world.records.tolerates(node) && !reckless) {
      return false;
    }
    kill(node, notifies);
    return true;
  }

  /** Ends the process, even if that goes beyond the protocol's assumption. */
  void kill(SimNode node, boolean notifies) {
    boolean tolerated = world.records.remembersWithout(node);
    if (!tolerated && world.guaranteed) {
      world.log("a majority of the members has neither a valid nor a saved register");
      world.guaranteed = false;
      world.count(Tally.BEYOND_ASSUMPTION, 1);
    }
    if (clock.oneIn(3)) {
      node.data.save();
    }
    node.crash(notifies);
    crashed.add(node);
  }

  void restart(SimNode node) {
    boolean powerCut = clock.oneIn(5);
    if (crash(node, !powerCut)) {
      long until = clock.oneIn(3) ? clock.now + clock.between(1, 30) : until(node + " is down");
      node.isolate(powerCut ? until : 0);
      if (clock.oneIn(6)) {
        node.data.loseDisk();
        world.count(Tally.LOST_DISKS, 1);
      }
      NodeAddress name = node.name;
      boolean recreated = world.setup.hasNames() && !clock.oneIn(4);
      if (recreated) {
        moves.delete(node);
      }
      clock.after(
          until - clock.now, () -> start(recreated ? move(world.node(name)) : world.node(name)));
    }
  }

  private SimNode move(SimNode from) {
    if (from.alive || from.removed) {
      return from;
    }
    SimNode to = moves.move(from, moves.anyTarget(from));
    crashed.add(to);
    if (clock.oneIn(3)) {
      clock.after(clock.between(0, clock.oneIn(2) ? 100 : 3_000), () -> moves.startStranger(from));
    }
    return to;
  }

  /** A machine is cut off, and its node is recreated elsewhere although it still runs. */
  private void abandon(SimNode node) {
    if (node.alive && !node.removed && world.records.tolerates(node)) {
      split(clock.anyOf(world.clients), node);
      SimNode next = moves.abandon(node);
      world.abandoned.add(node, next);
      crashed.add(next);
      start(next);
    }
  }

  void start(SimNode node) {
    if (!node.alive && !node.removed) {
      node.start(clock.oneIn(5) ? clock.between(1, 300) : 0);
      boolean blank = node.setting.equals(node.file.operatorWords);
      world.count(blank ? Tally.BLANK_RESTARTS : Tally.OLD_REGISTER_RESTARTS, 1);
    }
  }

  /** A configuration tool saves the configuration, and with it the register. */
  void rewriteSome() {
    world.nodes.stream().filter(n -> n.isRunning() && clock.oneIn(3)).forEach(SimNode::rewrite);
  }

  void giveOrder() {
    SimClient client = clock.anyOf(world.clients);
    Optional<NodeAddress> to =
        Optional.of(clock.anyOf(client.tunnels.routes(world, world.addresses())))
            .filter(any -> clock.oneIn(2));
    world.log("%s is asked for a switchover to %s", client, to);
    client.feed(new ElectionInput.Operator(++tickets, new Order.Switchover(Setup.GROUP, to)));
  }

  private void addNode() {
    if (world.nodes.stream()
            .filter(n -> !world.setup.hasNames() || world.dns.isName(n.name))
            .count()
        < MAX_NODES) {
      world.addNode(world.master().name).start(0);
      rollOutSeeds();
    }
  }

  private void removeNode(SimNode node) {
    if (world.installed().size() > 3 && crash(node, true)) {
      world.log("%s is removed for good", node);
      world.count(Tally.LOST_DISKS, 1);
      node.removed = true;
      if (world.setup.hasNames()) {
        world.dns.set(node.name, null, clock.now);
      }
      rollOutSeeds();
    }
  }

  private void rollOutSeeds() {
    world.clientsAndJobs().forEach(c -> c.after(clock.between(0, 500), () -> c.configure(seeds())));
  }

  /** Ends all faults. Delayed commands still arrive, and half-open connections remain. */
  void end() {
    world.log("the faults end");
    world.abandoned.end(node -> kill(node, true));
    ended = true;
    ambushes = 0;
    world.rough = false;
    world.nodes.forEach(Host::mend);
    world.clientsAndJobs().forEach(Host::mend);
    for (NodeAddress name : world.names()) {
      SimNode node = world.node(name);
      start(world.setup.hasNames() && clock.oneIn(2) ? move(node) : node);
    }
    world.clientsAndJobs().forEach(client -> client.configure(world.names()));
  }
}
