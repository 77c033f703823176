package io.github.jedisfailover.acceptance.safety;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.acceptance.fixture.UniqueWrites;
import io.github.jedisfailover.acceptance.fixture.Workload;
import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.testing.Access;
import io.github.jedisfailover.testing.RedisNode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** No write is applied twice through repeated kills. {@code -Dkills=10} runs more of them. */
class IncrThroughKillsIT {
  private static final int KILLS = Integer.getInteger("kills", 3);

  @ParameterizedTest
  @EnumSource
  void noWriteIsAppliedTwice(ElectionMode mode) {
    try (Stage stage = Stage.open(mode, Access.OPEN, 2)) {
      UniqueWrites writes = new UniqueWrites(stage.client());
      Workload load = Workload.start("push", 8, writes);
      try (load) {
        for (int kill = 0; kill < KILLS; kill++) {
          RedisNode old = stage.group().master();
          old.kill();
          RedisNode master = stage.awaitClientLeft(old);
          load.awaitMore(200);
          stage.returnAsReplica(old, master);
          load.awaitMore(200);
        }
      }

      RedisNode master = stage.group().master();
      System.out.printf(
          "kills %d: acknowledged %d, unknown %d, lost %d, longest %d ms%n",
          KILLS, load.answered(), load.unknown(), writes.lost(master).size(), load.longestMillis());
      writes.assertNoDuplicate(master);
      assertThat(load.failures()).as("writes that threw otherwise").isEmpty();
    }
  }
}
