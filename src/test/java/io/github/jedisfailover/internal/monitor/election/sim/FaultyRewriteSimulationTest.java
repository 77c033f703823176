package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A failover finishes although the disks that hold the configuration files are full or slow. */
@Tag("slow")
class FaultyRewriteSimulationTest {
  private static final int DEFAULT_DOWN_AFTER = 30_000;

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void failsOverAlthoughAllRewritesFail(int copies) {
    RestartScene.play(
        copies,
        s -> {
          s.world.nodes.forEach(node -> node.file.failsUntil = Long.MAX_VALUE);
          s.first.crash(true);
          assertThat(s.awaitWrites(s.second, s.third)).isLessThan(2_000);
          assertThat(s.world.count(Tally.FAILED_REWRITES)).isPositive();
        });
  }

  @ParameterizedTest
  @CsvSource({"0, ''", "1, ''", "0, " + SimConfigFile.ALLOWS, "1, " + SimConfigFile.ALLOWS})
  void failsOverAlthoughEachRewriteTakesThreeSeconds(int copies, String words) {
    RestartScene.play(
        3,
        copies,
        world -> {
          world.downAfter = DEFAULT_DOWN_AFTER;
          world.nodes.forEach(node -> node.declare(words));
        },
        s -> {
          s.world.nodes.forEach(node -> node.file.rewriteMillis = 3_000);
          s.first.crash(true);
          long start = s.clock.now;
          long firstWrite = 0;
          long lastOutage = 0;
          PartialRecovery recovery = new PartialRecovery(s.world);
          while (s.clock.now - start < 25_000) {
            s.clock.run(20);
            if (firstWrite == 0 && s.client.hasWritableMaster()) {
              firstWrite = s.clock.now - start;
            }
            if (!recovery.serves(List.of(s.second, s.third))) {
              lastOutage = s.clock.now - start;
            }
          }
          System.out.printf(
              "rewrites of 3 s, copies %d, '%s': first write after %d ms, stable after %d ms, %d rewrites%n",
              copies, words, firstWrite, lastOutage, s.world.count(Tally.SLOW_REWRITES));
          assertThat(lastOutage).isLessThan(15_000);
          assertThat(s.world.count(Tally.FAILOVERS)).isOne();
        });
  }

  @Test
  void electsWithSavedVotesAlthoughEachRewriteTakesThreeSeconds() {
    RestartScene.play(
        0,
        s -> {
          s.world.nodes.forEach(node -> node.file.rewriteMillis = 3_000);
          s.takeDown(s.second);
          s.restart(s.third);
          assertThat(s.awaitWrites(s.first, s.third)).isLessThan(15_000);
        });
  }
}
