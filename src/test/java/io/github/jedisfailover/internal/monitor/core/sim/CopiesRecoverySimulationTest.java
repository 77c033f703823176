package io.github.jedisfailover.internal.monitor.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.testsupport.Seeds;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * With {@code copies}, voters replace a failed master without an operator if its replicas have all
 * acknowledged writes. {@link SimCopies} checks every promotion for lost writes.
 */
@Tag("random")
class CopiesRecoverySimulationTest {

  @Test
  void theNewMasterCrashesJustAfterASwitchover() {
    play(
        w -> {
          switchOver(w, node(w, 1));
          await(w, "the former master steps down", 2_000, () -> !node(w, 0).master());
          w.runFor(w.random.nextInt(300));
          new Accidents(w).end(node(w, 1), false);

          awaitMasterOtherThan(w, node(w, 1), 10_000);
        });
  }

  @Test
  void aReplicaThatWasNeverLinkedToTheNewMasterDoesNotDelayItsReplacement() {
    play(
        w -> {
          w.cut(node(w, 2).address, node(w, 0).address, 60_000);
          w.cut(node(w, 2).address, node(w, 1).address, 60_000);
          w.runFor(300);
          switchOver(w, node(w, 1));
          awaitMasterOtherThan(w, node(w, 0), 2_000);
          w.runFor(w.random.nextInt(2_000));
          new Accidents(w).end(node(w, 1), false);

          await(w, "another node is promoted", 10_000, () -> hasMasterBesides(w, node(w, 1)));
        });
  }

  /** The snapshots have writes of the new master, which the empty replicas have never joined. */
  @Test
  void anEmptySurvivorDoesNotReplaceNewerSnapshots() {
    play(
        (any, usual) -> usual.with(MasterOption.COPIES, 1),
        w -> {
          Accidents accidents = new Accidents(w);
          Stage stage = new Stage(w, accidents, w.random);
          stage.install(7, SimDisk.Kind.RDB);
          await(
              w,
              "all nodes are empty",
              5_000,
              () -> {
                accidents.flush(node(w, 0));
                return w.nodes.values().stream().allMatch(n -> n.data.keys() == 0);
              });
          stage.kill(node(w, 0));
          await(w, "a replica is promoted", 10_000, () -> hasMasterBesides(w, node(w, 0)));
          SimRedis next =
              stage.others(node(w, 0)).stream().filter(SimRedis::master).toList().get(0);
          List<SimRedis> holders = List.of(node(w, 0), next);
          List<SimRedis> empty = stage.others(next).stream().filter(n -> n != node(w, 0)).toList();
          empty.forEach(n -> w.cut(n.address, next.address, 60_000));
          stage.start(node(w, 0));
          await(w, "the former master has joined", 9_000, () -> node(w, 0).copying.up);
          w.runFor(300);
          await(
              w, "both have keys", 9_000, () -> holders.stream().allMatch(n -> n.data.keys() > 0));
          holders.forEach(n -> n.disk.save(n.data));
          holders.forEach(stage::kill);
          w.copies.acceptsLosses = true;
          holders.forEach(stage::start);
          w.runFor(1_000);

          await(
              w, "a master accepts writes", 20_000, () -> w.takingWritesOf(anyMonitor(w)) != null);
          w.invariants.check(
              empty.stream().noneMatch(SimRedis::master), "an empty node is promoted");
        });
  }

  private static boolean hasMasterBesides(SimWorld w, SimRedis failed) {
    return w.nodes.values().stream().anyMatch(n -> n != failed && n.master());
  }

  /** Two nodes fail here, so a strict group may need an operator. */
  @Test
  void strictLosesNoWriteIfReplicasLagDuringASwitchoverAndBothMastersCrash() {
    play(
        (any, usual) -> usual.with(MasterOption.STRICT, 1),
        w -> {
          Accidents accidents = new Accidents(w);
          node(w, 2).copying.degrade(true, w.now + w.random.nextInt(2_000));
          w.runFor(300);
          w.faults = w.random.nextBoolean();
          switchOver(w, node(w, 1));
          w.runFor(w.random.nextInt(200));
          accidents.restart(node(w, 0), w.random.nextInt(6_000), w.random.nextBoolean());
          accidents.restart(node(w, 1), w.random.nextInt(6_000), w.random.nextBoolean());
          w.runFor(12_000);

          checkWritableMasters(w);
        });
  }

  @ParameterizedTest(name = "it restarts: {0}")
  @ValueSource(booleans = {false, true})
  void aReplicaThatIsBehindOrRestartsAfterASwitchoverDoesNotCount(boolean restarts) {
    play(
        w -> {
          SimRedis replica = node(w, 2);
          w.cut(replica.address, node(w, 1).address, 60_000);
          if (!restarts) {
            w.cut(replica.address, node(w, 0).address, 60_000);
          }
          w.runFor(300);
          switchOver(w, node(w, 1));
          awaitMasterOtherThan(w, node(w, 0), 2_000);
          if (restarts) {
            Accidents accidents = new Accidents(w);
            accidents.end(replica, true);
            accidents.start(replica, 0);
          }
          w.runFor(2_000);

          for (SimMonitor m : w.monitors) {
            assertThat(m.core.view(w.now).master(SimWorld.GROUP).orElseThrow().copies().caughtUp())
                .doesNotContain(replica.runId);
          }
        });
  }

  @Test
  void noWriteIsLostIfSwitchoversOverlap() {
    play(
        w -> {
          w.faults = true;
          for (int i = 1; i <= 3; i++) {
            switchOver(w, node(w, i % 3));
            w.runFor(w.random.nextInt(400));
          }
          w.faults = false;
          w.runFor(2_500);

          checkWritableMasters(w);
        });
  }

  @Test
  void anotherVoterTakesOverFromALeaderThatCannotReachAReplica() {
    play(
        w -> {
          w.cut(anyMonitor(w).address, node(w, 2).address, 60_000);
          w.runFor(3_000);
          new Accidents(w).end(node(w, 0), false);

          awaitMasterOtherThan(w, node(w, 0), 10_000);
        });
  }

  @Test
  void noVoterTakesOverWhileTheReplicasAreUnreachableForAll() {
    play(
        w -> {
          Accidents accidents = new Accidents(w);
          for (int i = 1; i <= w.settings.copies(); i++) {
            accidents.freeze(node(w, i), 20_000);
          }
          accidents.end(node(w, 0), false);
          w.runFor(5_000);
          List<Long> attempts = attempts(w);
          w.runFor(15_000);
          awaitMasterOtherThan(w, node(w, 0), 5_000);

          assertThat(attempts(w)).isEqualTo(attempts);
        });
  }

  @Test
  void takeoversEndIfNoLeaderCanCompareTheReplicas() {
    play(
        w -> {
          new Accidents(w).end(node(w, 0), false);
          node(w, 2).data.id = "unrelated";
          node(w, 2).data.stream(1_000);
          w.runFor(22_000);
          List<Long> attempts = attempts(w);
          w.runFor(7_000);

          assertThat(attempts(w)).isEqualTo(attempts);
        });
  }

  private static List<Long> attempts(SimWorld w) {
    return w.monitors.stream().map(m -> m.epochOfTry).toList();
  }

  private static void play(Consumer<SimWorld> script) {
    play((any, usual) -> usual, script);
  }

  private static void play(SimWorld.Settings settings, Consumer<SimWorld> script) {
    Seeds.simulation(10, 50).runInParallel(seed -> play(seed, settings, script));
  }

  private static void play(long seed, SimWorld.Settings settings, Consumer<SimWorld> script) {
    Story story = new Story();
    SimWorld w = SimWorld.counting(seed, seed % 4 == 0 ? 2 : 1, story, settings);
    try {
      SimInstallation.of(w);
      w.nodes.values().forEach(SimRedis::startsAsNobodysReplica);
      w.faults = false;
      w.runFor(6_000);
      Order defaultTimeout =
          new Order.Set(SimWorld.GROUP, List.of("failover-timeout", "180000"), List.of());
      w.monitors.forEach(m -> w.input(m, m.life, new CoreInput.Operator(0, defaultTimeout)));
      w.invariants.check(w.copies.confirmations > 0, "no write was acknowledged");
      script.accept(w);
    } catch (AssertionError | RuntimeException e) {
      throw new AssertionError(e.getMessage() + "\n" + story, e);
    }
  }

  private static void checkWritableMasters(SimWorld w) {
    for (SimMonitor m : w.monitors) {
      SimRedis master = w.takingWritesOf(m);
      w.invariants.check(master == null || w.copies.areAllIn(master), "writes were lost");
    }
  }

  private static void switchOver(SimWorld w, SimRedis target) {
    SimMonitor m = anyMonitor(w);
    Order order = new Order.Switchover(SimWorld.GROUP, Optional.of(target.address));
    w.input(m, m.life, new CoreInput.Operator(-1, order));
  }

  private static void awaitMasterOtherThan(SimWorld w, SimRedis failed, int millis) {
    await(
        w,
        "another master accepts writes",
        millis,
        () -> w.monitors.stream().map(w::takingWritesOf).anyMatch(n -> n != null && n != failed));
  }

  private static void await(SimWorld w, String what, int millis, BooleanSupplier condition) {
    for (long end = w.now + millis; !condition.getAsBoolean(); w.runFor(5)) {
      w.invariants.check(w.now < end, "timed out waiting until " + what);
    }
  }

  private static SimMonitor anyMonitor(SimWorld w) {
    return w.monitors.get(w.random.nextInt(w.monitors.size()));
  }

  private static SimRedis node(SimWorld w, int index) {
    return w.nodes.get(w.nodeOrder.get(index));
  }
}
