package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.sim.NodeData;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** A settled group with host names, append-only files and one client, for scenes with restarts. */
final class RestartScene {
  static final int DOWN_AFTER = 4_000;

  final Scene scene;
  final ElectionWorld world;
  final SimClock clock;

  /** The first master. */
  final SimNode first;

  /** The replica that {@link #awaitPromotion} has seen promoted. */
  SimNode second;

  SimNode third;
  SimClient client;

  private RestartScene(Scene scene) {
    this.scene = scene;
    world = scene.world;
    clock = scene.clock;
    first = scene.node(0);
    second = scene.node(1);
    third = scene.node(2);
  }

  static void play(int copies, Consumer<RestartScene> script) {
    play(3, copies, world -> {}, script);
  }

  /** Plays the script, and then brings all nodes back and checks the {@link Ending}. */
  static void play(
      int nodes, int copies, Consumer<ElectionWorld> installation, Consumer<RestartScene> script) {
    Setup setup =
        new Setup(
            nodes, copies, DOWN_AFTER, 1, NodeData.AOF, true, true, "", Setup.Naming.WITHOUT_ROLE);
    Scene.play(
        setup,
        scene -> {
          installation.accept(scene.world);
          RestartScene s = new RestartScene(scene);
          s.addClient();
          scene.awaitHealth();
          s.clock.run(2_000);
          script.accept(s);
          s.separate();
          s.world.installed().stream().filter(node -> !node.alive).forEach(node -> node.start(0));
          new Ending(s.world, Set.copyOf(s.world.nodes)).awaitHealthOrOperator();
        });
  }

  /** Unlike {@link Scene#crash}, this never switches a check off. */
  void takeDown(SimNode node) {
    node.crash(true);
    clock.run(1_000);
  }

  void restart(SimNode... nodes) {
    for (SimNode node : nodes) {
      node.crash(true);
      node.start(0);
    }
  }

  /** Restarts the node at a new address. The former one drops packets. */
  SimNode move(SimNode node) {
    node.crash(true);
    clock.run(20);
    node.silent = true;
    SimNode next = new Moves(world).move(node, world.addVacancy());
    next.start(0);
    return next;
  }

  void separate(Host... side) {
    world.separate(List.of(side));
  }

  void addClient() {
    client = world.addClient(world.names(), true);
  }

  /** Replaces the client with one that remembers nothing, and separates these hosts. */
  void replaceClient(Host... side) {
    client.crash(true);
    addClient();
    separate(side);
  }

  void awaitPromotion() {
    scene.await("a replica is promoted", () -> second.isMaster() || third.isMaster());
    if (third.isMaster()) {
      SimNode promoted = third;
      third = second;
      second = promoted;
    }
  }

  void awaitFailover() {
    awaitPromotion();
    scene.await("the promotion is committed", () -> world.master() == second);
  }

  /** Returns how long these nodes took to resume writes, and then lets them settle. */
  long awaitWrites(SimNode... present) {
    long millis = new PartialRecovery(world).awaitWrites(List.of(present));
    clock.run(1_500);
    return millis;
  }

  void assertNoElection() {
    long term = scene.term();
    clock.run(12_000);
    assertThat(scene.term()).as("the term").isEqualTo(term);
    assertThat(client.status.leads()).as("whether the client leads").isFalse();
  }
}
