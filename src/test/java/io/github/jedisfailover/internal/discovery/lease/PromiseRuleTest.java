package io.github.jedisfailover.internal.discovery.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.WritePromise;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PromiseRuleTest {
  private static final NodeAddress MASTER = new NodeAddress("h", 1);
  private static final long DOWN_AFTER = 1_000;

  private static TimedVoterStatus says(
      long atMillis, int copies, String obstacle, boolean onRequest) {
    WritePromise promise = new WritePromise(copies, obstacle);
    VoterStatus word =
        new VoterStatus(
            MASTER, List.of("master"), "", 0, DOWN_AFTER, 1, 1, 2, 3, promise, onRequest, Set.of());
    return new TimedVoterStatus(word, TimeUnit.MILLISECONDS.toNanos(atMillis), 0, 0);
  }

  private static TimedVoterStatus says(int copies, String obstacle) {
    return says(0, copies, obstacle, false);
  }

  private static WritePromise promise(TimedVoterStatus... all) {
    return PromiseRule.of(Arrays.asList(all));
  }

  @Test
  void usesTheHighestCopiesSettingOfAllVoters() {
    assertThat(promise(says(1, ""), says(2, ""), says(1, "")))
        .returns(2, WritePromise::copies)
        .matches(WritePromise::holds);
  }

  @Test
  void anObstacleReportedByOneVoterAppliesToTheGroup() {
    assertThat(promise(says(1, ""), says(1, "too few are level")))
        .returns("too few are level", WritePromise::obstacle);
    assertThat(promise(says(1, ""), says(0, "it counts none")))
        .as("a Sentinel leads as well as others")
        .isEqualTo(new WritePromise(0, "it counts none"));
  }

  @Test
  void aVoterThatStoppedAnsweringWhileOthersAnswerDoesNotCount() {
    assertThat(promise(says(0, "removed"), says(DOWN_AFTER, 1, "", false)))
        .matches(WritePromise::holds);
    assertThat(promise()).isEqualTo(PromiseRule.UNREPORTED);
  }

  @Test
  void aDefaultThatSomeVoterLacksIsNoObstacle() {
    TimedVoterStatus applied = says(0, 1, "", true);
    assertThat(promise(applied, says(0, 2, "", true))).isEqualTo(new WritePromise(2, ""));
    assertThat(promise(applied, says(0, 1, "not yet", true))).isEqualTo(WritePromise.NONE);
    assertThat(promise(applied, says(0, "an older voter"))).isEqualTo(WritePromise.NONE);
  }

  @Test
  void theDefaultIsRequestedOnlyIfEveryVoterCanCountAcknowledgements() {
    TimedVoterStatus accepting = says(0, 0, "none", true);
    assertThat(PromiseRule.allCanCount(List.of(accepting, says(1, "")))).isTrue();
    assertThat(PromiseRule.allCanCount(List.of(accepting, says(0, "a Sentinel")))).isFalse();
  }
}
