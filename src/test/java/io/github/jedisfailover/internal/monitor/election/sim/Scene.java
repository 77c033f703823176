package io.github.jedisfailover.internal.monitor.election.sim;

import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A group for one directed test, with the same checks as a random run. Node 0 is the master. */
final class Scene {
  static final int DOWN_AFTER = 2_000;
  private static final long FOR_EVER = Long.MAX_VALUE / 4;

  final SimClock clock;
  final ElectionWorld world;

  private final StringBuilder story = new StringBuilder();

  Scene(Setup setup) {
    this(setup, 1);
  }

  private Scene(Setup setup, long seed) {
    clock = new SimClock(seed);
    world = new ElectionWorld(clock, setup, story);
  }

  static void play(int nodes, Consumer<Scene> script) {
    play(nodes, 0, script);
  }

  static void play(int nodes, int copies, Consumer<Scene> script) {
    play(new Setup(nodes, copies, DOWN_AFTER, 1, 1, true, true, ""), script);
  }

  /** Plays the script, and then ends all pauses and partitions and awaits a healthy group. */
  static void play(Setup setup, Consumer<Scene> script) {
    play(setup, 1, script);
  }

  static void play(Setup setup, long seed, Consumer<Scene> script) {
    Scene scene = new Scene(setup, seed);
    try {
      script.accept(scene);
      scene.world.trap = (connection, command) -> {};
      scene.world.nodes.forEach(Host::mend);
      scene.world.clients.forEach(Host::mend);
      scene.awaitHealth();
    } catch (AssertionError | RuntimeException e) {
      throw new AssertionError(e.getMessage() + "\n" + scene.story, e);
    }
  }

  SimNode node(int index) {
    return world.nodes.get(index);
  }

  SimClient startClient() {
    return world.addClient(world.names(), false);
  }

  SimClient startLeader() {
    SimClient leader = startClient();
    awaitHealth();
    clock.run(200);
    return leader;
  }

  void awaitHealth() {
    new Ending(world, Set.of()).awaitHealth();
  }

  void await(String what, BooleanSupplier condition) {
    for (long end = clock.now + 10_000; !condition.getAsBoolean(); clock.run(1)) {
      world.check(clock.now < end, "LIVE: waited in vain until %s", what);
    }
  }

  /** Runs the action when such a command has left a client for the first time. */
  void once(String command, Consumer<SimConnection> action) {
    world.trap =
        (connection, sent) -> {
          if (sent.equals(command)) {
            world.trap = (other, any) -> {};
            action.accept(connection);
          }
        };
  }

  /** Partitions the hosts until {@link Host#mend} is called on both sides. */
  void cut(Host one, Host... others) {
    for (Host other : others) {
      one.cut(other, FOR_EVER);
      other.cut(one, FOR_EVER);
    }
  }

  /** Ends the client's attempts to connect at once, without a sign that the node has exited. */
  void reportNoRoute(SimClient client, SimNode node) {
    List.copyOf(client.connections).stream()
        .filter(connection -> connection.node == node)
        .forEach(connection -> connection.lose(CoreInput.LinkDown.Sign.NONE));
  }

  void stop(Host host) {
    host.stoppedUntil = FOR_EVER;
  }

  void switchOver(SimClient client, SimNode to) {
    client.feed(
        new ElectionInput.Operator(1, new Order.Switchover(Setup.GROUP, Optional.of(to.address))));
  }

  /** Restarts a node with this value of {@link Register#SETTING} in its file. */
  void restart(SimNode node, String setting) {
    node.crash(true);
    node.start(0);
    node.setting = setting;
  }

  /** Ends the processes together. The protocol's guarantees end if too few registers remain. */
  void crash(SimNode... nodes) {
    for (SimNode node : nodes) {
      world.guaranteed &= world.records.remembersWithout(node);
      node.crash(true);
    }
  }

  List<SimNode> members() {
    return world.records.committed.members().all().stream().map(world::node).toList();
  }

  /** The events until now. */
  String story() {
    return story.toString();
  }

  long term() {
    return world.records.committed.term();
  }
}
