package io.github.jedisfailover.internal.monitor.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.testsupport.Seeds;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A whole group of monitors, its Redis nodes and its network from one seed. A failure names its
 * seed; {@code -Dsimulation.first=SEED -Dsimulation.seeds=1} replays it. Half of the seeds go to
 * groups with configured voters, half to groups that sit in one quorum with Sentinels.
 */
class SentinelSimulationTest {

  /** Every seed that ever failed. */
  @ParameterizedTest(name = "seed {0}: {1}")
  @CsvSource({
    "2690, the configured master had been made a replica and no replica was found good enough",
    "1682, a replica of a replica was unknown to voters that had all lost their memory",
    "50050, all voters had lost their memory in turn while a node was away",
    "8013, a voter without memory took another node for the master of a group in epoch 0",
    "13226, two voters lost their memory in turn while a vote request was under way",
  })
  @Tag("slow")
  void staysMended(long seed, String story) {
    assertThat(run(seed).allAgreeOnAReachableMaster()).as(story).isTrue();
  }

  /** No rule of Sentinel ends this, so the operators of the model must. */
  @Test
  void membersThatWereGivenDifferentMastersAreCorrected() {
    assertThat(run(339_140, true).allAgreeOnAReachableMaster()).isTrue();
    assertThat(run(458_550, true).allAgreeOnAReachableMaster()).isTrue();
  }

  @Test
  @Tag("random")
  void staysSafeUnderFaultsAndRecoversAfterThem() {
    runAll(false, Seeds.simulation(100, 500), 50);
  }

  /** Groups with members that follow exactly Sentinel's rules. */
  @Test
  @Tag("random")
  void sitsInOneQuorumWithSentinels() {
    runAll(true, Seeds.simulation(50, 250), 25);
  }

  /** All members ours, nothing else goes wrong: the data must be saved each time. */
  @Test
  @Tag("random")
  void aMasterThatReturnsEmptyIsReplacedBeforeItEmptiesItsReplicas() {
    Seeds.simulation(50, 50)
        .run(
            seed -> {
              SimWorld world = new SimWorld(seed);
              world.faults = false;
              world.runFor(6_000);
              MixedGroup.emptyMaster(world, 50 + seed % 900);
              world.runFor(60_000);
              assertThat(world.allAgreeOnAReachableMaster()).isTrue();
              assertThat(world.nodes.values()).allMatch(n -> n.data.keys() > 0);
            });
  }

  /**
   * A suspended machine with all monitors and nodes on it. If nothing else has happened nobody is
   * replaced; a master that does not come back is, within seconds and not after 30 s of TILT.
   */
  @Test
  @Tag("random")
  void aStallOfTheWholeMachineIsNoReasonForAFailoverAndDelaysNone() {
    Seeds.simulation(100, 100)
        .run(
            seed -> {
              SimWorld world = new SimWorld(seed);
              world.faults = false;
              world.runFor(8_000);
              int stall = 2_500 + (int) (seed * 97 % 20_000);
              world.monitors.forEach(m -> m.stalledUntil = world.now + stall);
              world.nodes.values().forEach(n -> n.frozenUntil = world.now + stall);
              world.runFor(stall + 12_000);
              assertThat(world.invariants.promotions).isZero();

              world.monitors.forEach(m -> m.stalledUntil = world.now + stall);
              world.nodes.values().forEach(n -> n.frozenUntil = world.now + stall);
              world.nodes.get(world.nodeOrder.get(0)).alive = false;
              world.runFor(stall + 12_000);
              assertThat(world.invariants.promotions).isEqualTo(1);
            });
  }

  /**
   * The connections of all monitors end and new ones are refused, but the replicas are well: that
   * is no death. A real one is noticed long before the time that silence takes.
   */
  @Test
  @Tag("random")
  void aDeadMasterIsReplacedAtOnceAndOneThatOnlyRefusesMonitorsIsNot() {
    Seeds.simulation(100, 100)
        .run(
            seed -> {
              SimWorld world = new SimWorld(seed);
              world.faults = false;
              world.runFor(8_000);
              SimRedis master = world.nodes.get(world.nodeOrder.get(0));
              world.monitors.forEach(m -> world.refuse(m.address, master.address, 700));
              world.runFor(5_000);
              assertThat(world.invariants.promotions).isZero();

              master.end(world.now, false);
              world.runFor(700);
              assertThat(world.invariants.promotions).isEqualTo(1);
            });
  }

  /** An operator's orders while everything else goes wrong; the invariants are the same. */
  @Test
  @Tag("random")
  void switchoversStaySafeUnderFaults() {
    AtomicLong handovers = new AtomicLong();
    Seeds.Range seeds =
        Seeds.simulation(20, 50)
            .runInParallel(
                seed ->
                    handovers.addAndGet(
                        run(seed, false, later(SentinelSimulationTest::switchOver)).handovers));
    System.out.printf("switchovers under faults: %s, %d handed over%n", seeds, handovers.get());
    seeds.checkFrom(5, n -> assertThat(handovers.get()).isGreaterThanOrEqualTo(n / 2));
  }

  /** People decide, on both sides of a cut too, while everything else goes wrong. */
  @Test
  @Tag("random")
  void decisionsOfPeopleAreFollowedByAllOnceTheyMeet() {
    AtomicLong promotions = new AtomicLong();
    Seeds.Range seeds =
        Seeds.simulation(20, 50)
            .runInParallel(
                seed ->
                    promotions.addAndGet(
                        run(seed, false, later(SentinelSimulationTest::decide))
                            .invariants
                            .promotions));
    System.out.printf("decisions of people: %d promotions%n", promotions.get());
    seeds.checkFrom(5, n -> assertThat(promotions.get()).isPositive());
  }

  /** In the middle of what the fault leads to. */
  private static BiConsumer<SimWorld, Random> later(BiConsumer<SimWorld, Random> order) {
    return (world, dice) -> {
      world.runFor(dice.nextInt(2_000));
      order.accept(world, dice);
    };
  }

  private static void decide(SimWorld world, Random dice) {
    for (int i = 0; i < 2; i++) {
      SimMonitor monitor = world.monitors.get(dice.nextInt(world.monitors.size()));
      NodeAddress node = world.nodeOrder.get(dice.nextInt(world.nodeOrder.size()));
      Order order = new Order.Settle(SimWorld.GROUP, node);
      world.input(monitor, monitor.life, new CoreInput.Operator(-1, order));
    }
  }

  /** Nothing else goes wrong: whatever was written is there after the switch. */
  @Test
  @Tag("random")
  void aSwitchoverLosesNothing() {
    AtomicLong handovers = new AtomicLong();
    Seeds.simulation(100, 100)
        .runInParallel(seed -> handovers.addAndGet(handoversWithoutLoss(seed)))
        .checkFrom(100, n -> assertThat(handovers.get()).isGreaterThan(n * 5 / 2));
  }

  /** In every fourth run, the second node gets the verdict that it has diverged. */
  private static SimWorld withVerdicts(SimWorld world, long seed) {
    world.nodes.keySet().stream()
        .sorted()
        .skip(1)
        .limit(1)
        .forEach(node -> world.nodes.get(node).reportsErrors = seed % 4 == 3);
    return world;
  }

  private static long handoversWithoutLoss(long seed) {
    SimWorld world = new SimWorld(seed);
    world.faults = false;
    world.runFor(6_000);
    for (int i = 0; i < 3; i++) {
      switchOver(world, new Random(seed * 31 + i));
      world.runFor(20_000);
    }
    assertThat(world.lostInHandover).isZero();
    assertThat(world.allAgreeOnAReachableMaster()).isTrue();
    return world.handovers;
  }

  private static void switchOver(SimWorld world, Random dice) {
    SimMonitor monitor = world.monitors.get(dice.nextInt(world.monitors.size()));
    Order order = new Order.Switchover(SimWorld.GROUP, Optional.empty());
    world.input(monitor, monitor.life, new CoreInput.Operator(-1, order));
  }

  private static void runAll(boolean mixed, Seeds seeds, long enough) {
    AtomicLong promotions = new AtomicLong();
    AtomicLong steps = new AtomicLong();
    Seeds.Range range =
        seeds.runInParallel(
            seed -> {
              SimWorld world = run(seed, mixed);
              promotions.addAndGet(world.invariants.promotions);
              steps.addAndGet(world.steps);
            });
    System.out.printf(
        "simulation%s: %s, %d steps, %d promotions, 0 violations%n",
        mixed ? " with Sentinels" : "", range, steps.get(), promotions.get());
    range.checkFrom(
        enough,
        n ->
            assertThat(promotions.get())
                .as("the faults must make the monitors work, or nothing was tested")
                .isGreaterThanOrEqualTo(n / 2));
  }

  private static SimWorld run(long seed) {
    return run(seed, false);
  }

  private static SimWorld run(long seed, boolean mixed) {
    return run(seed, mixed, (world, dice) -> {});
  }

  private static SimWorld run(long seed, boolean mixed, BiConsumer<SimWorld, Random> orders) {
    try {
      return play(withVerdicts(new SimWorld(seed, mixed), seed), orders);
    } catch (AssertionError | RuntimeException e) {
      throw new AssertionError(story(seed, mixed, orders), e);
    }
  }

  /** The same run again, told for people. */
  private static String story(long seed, boolean mixed, BiConsumer<SimWorld, Random> orders) {
    Story story = new Story();
    try {
      play(withVerdicts(new SimWorld(seed, mixed, story), seed), orders);
      return "seed " + seed + " fails only once";
    } catch (AssertionError | RuntimeException e) {
      return "seed " + seed + ": " + e.getMessage() + "\n" + story;
    }
  }

  private static SimWorld play(SimWorld world, BiConsumer<SimWorld, Random> orders) {
    world.runFor(6_000);
    for (int i = 0; i < 12; i++) {
      Random dice = new Random(world.seed * 31 + i);
      if (world.mixed) {
        MixedGroup.fault(world, dice);
      } else {
        Faults.one(world, dice);
      }
      orders.accept(world, dice);
      world.runFor(500 + world.random.nextInt(5_000));
    }
    world.tell("nothing goes wrong any more");
    Goals.heal(world);
    long limit = world.now + 150_000;
    while (world.now < limit && !world.allAgreeOnAReachableMaster()) {
      world.runFor(1_000);
    }
    if (!world.allAgreeOnAReachableMaster()) {
      throw new AssertionError("no agreement 150 s after healing" + Goals.describe(world));
    }
    return world;
  }
}
