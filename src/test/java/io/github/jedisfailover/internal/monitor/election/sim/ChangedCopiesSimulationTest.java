package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.jedisfailover.testsupport.Seeds;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Deployments change {@code copies}. {@link WriteCheck} fails if an acknowledged write is lost. */
class ChangedCopiesSimulationTest {

  @Test
  void theValueStaysIfAllClientsAskForMoreThanThereAreReplicas() {
    Scene.play(
        3,
        1,
        s -> {
          s.startLeader();
          deploy(s.world, 3);
          s.clock.run(70_000);
          assertThat(s.world.records.committed.copies()).isEqualTo(1);
          deploy(s.world, 1);
        });
  }

  @Test
  @Tag("slow")
  void writesBetweenALoweringAndARaiseSurviveAFailover() {
    Scene.play(
        5,
        2,
        s -> {
          s.startLeader();
          SimClient leader = deploy(s.world, 1);
          s.clock.run(59_000);
          s.cut(s.node(0), s.node(2), s.node(3), s.node(4));
          s.await("the value is lowered", () -> s.world.records.committed.copies() == 1);
          leader.crash(true);
          SimClient writer = s.startClient();
          s.once("CLIENT LIST TYPE", any -> s.cut(writer, s.node(2), s.node(3), s.node(4)));
          awaitAcknowledgedWrite(s);
          deploy(s.world, 2);
          s.await("the value is raised", () -> s.world.records.committed.copies() == 2);
          failOverWithoutFirstReplica(s);
        });
  }

  @Test
  @Tag("slow")
  void aClientThatReachesOnlyTheMasterUsesARaisedValue() {
    Scene.play(
        5,
        1,
        s -> {
          SimClient isolated = s.startLeader();
          s.cut(isolated, s.node(1), s.node(2), s.node(3), s.node(4));
          s.world.copies = 2;
          s.startClient();
          s.clock.run(50_000);
          assertThat(s.world.records.committed.group().nodes().levelCopies()).isEqualTo(2);
          s.cut(s.node(0), s.node(2), s.node(3), s.node(4));
          s.clock.run(300);
          failOverWithoutFirstReplica(s);
        });
  }

  /** One register cannot show whether the lower value was committed. */
  @Test
  @Tag("slow")
  void aClientThatReachesOnlyANewMasterDoesNotAdoptALoweredValue() {
    Scene.play(
        5,
        2,
        s -> {
          s.startLeader();
          deploy(s.world, 1);
          s.clock.run(5_000);
          SimClient isolated = s.startClient();
          s.await("the client has started", isolated::hasWritableMaster);
          s.cut(isolated, s.world.nodes.toArray(Host[]::new));
          s.node(0).crash(true);
          s.clock.run(70_000);
          assertThat(s.world.records.committed.copies()).isEqualTo(1);
          SimNode next = s.world.master();
          isolated.mend();
          next.mend();

          s.clock.run(10_000);

          assertThat(isolated.master).isNotSameAs(next);
          s.node(0).start(0);
        });
  }

  @Test
  @Tag("random")
  void noAcknowledgedWriteIsLostUnderRandomFaults() {
    AtomicLong writes = new AtomicLong();
    Seeds.simulation(20, 100)
        .runInParallel(seed -> writes.addAndGet(acknowledgedWrites(seed)))
        .checkFrom(10, n -> assertThat(writes.get()).isGreaterThanOrEqualTo((n - 1) * 100));
  }

  private static long acknowledgedWrites(long seed) {
    try {
      return play(seed, null);
    } catch (AssertionError | RuntimeException e) {
      StringBuilder story = new StringBuilder();
      catchThrowable(() -> play(seed, story));
      throw new AssertionError(e + "\n" + story, e);
    }
  }

  private static long play(long seed, StringBuilder story) {
    SimClock clock = new SimClock(seed);
    Setup setup = Setup.random(clock);
    while (setup.copies() == 0 || setup.nodes() == 3) {
      setup = Setup.random(clock);
    }
    ElectionWorld world = new ElectionWorld(clock, setup, story);
    world.strict = seed % 2 == 0;
    world.acceptsLosses = !world.strict;
    deployUnderFaults(world);
    return world.count(Tally.ACKNOWLEDGED_WRITES);
  }

  private static void deployUnderFaults(ElectionWorld world) {
    SimClock clock = world.clock;
    ElectionFaults faults = new ElectionFaults(world);
    world.addClient(world.addresses(), false);
    new Ending(world, Set.of()).awaitHealth();
    faults.begin();
    for (int round = 0; round < 3; round++) {
      List.copyOf(world.clients).stream()
          .filter(any -> !clock.oneIn(3))
          .forEach(c -> c.crash(true));
      world.copies = clock.between(1, 3);
      faults.startClient();
      clock.run(clock.anyOf(List.of(0, 0, 1_000, 30_000, 60_000)));
      for (int i = clock.between(1, 3); i > 0; i--) {
        faults.rewriteSome();
        faults.injectOne();
        clock.run(clock.between(0, world.setup.downAfter()));
      }
    }
    faults.end();
    clock.run(10_000);
  }

  private static SimClient deploy(ElectionWorld world, int copies) {
    List.copyOf(world.clients).forEach(client -> client.crash(true));
    world.copies = copies;
    return world.addClient(world.addresses(), false);
  }

  private static void awaitAcknowledgedWrite(Scene s) {
    long before = s.world.count(Tally.ACKNOWLEDGED_WRITES);
    s.await("a write is acknowledged", () -> s.world.count(Tally.ACKNOWLEDGED_WRITES) > before);
  }

  private static void failOverWithoutFirstReplica(Scene s) {
    s.stop(s.node(1));
    s.node(0).crash(true);
    s.clock.run(10_000);
    s.node(0).start(0);
  }
}
