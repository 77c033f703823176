package io.github.jedisfailover.internal.client.execution.stats;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WriteGapTest {
  private static final NodeAddress A = new NodeAddress("a", 1);
  private static final NodeAddress B = new NodeAddress("b", 1);

  private long now = 1_000;
  private final List<String> told = new ArrayList<>();
  private final WriteGap gap =
      new WriteGap(
          new MonotonicClock() {
            @Override
            public long nanos() {
              return now;
            }

            @Override
            public Instant wallNow() {
              return Instant.EPOCH;
            }
          },
          (from, to, nanos) -> told.add(from + " -> " + to + " " + nanos));

  private void wrote(long generation, NodeAddress node, long start, long end) {
    now = end;
    gap.wrote(generation, node, start);
  }

  private void troubled(long start, long failed) {
    now = failed;
    gap.troubled(start);
  }

  private void changed(long at) {
    now = at;
    gap.changed();
  }

  @Test
  void measuresFromTheLastGoodToTheFirstGoodOne() {
    wrote(1, A, 1_000, 1_010);
    wrote(1, A, 2_000, 2_010);
    troubled(2_020, 2_400);
    troubled(2_500, 2_600);
    wrote(2, B, 2_020, 4_000);
    wrote(2, B, 4_000, 4_100);
    assertThat(told).containsExactly("a:1 -> b:1 1980");
    assertThat(gap.sinceLastGood()).isZero();
  }

  /** What waits there has not failed yet when another call is answered by the next master. */
  @Test
  void aFrozenMasterLetsWaitFromTheFirstCallThatHangs() {
    wrote(1, A, 1_000, 1_010);
    troubled(1_020, 4_000); // told when the master changes
    changed(4_000);
    wrote(2, B, 4_000, 4_003);
    assertThat(told).containsExactly("a:1 -> b:1 2983");
  }

  @Test
  void aCallThatWasUnderWayAtTheLastGoodOneDoesNotStretchTheGap() {
    wrote(1, A, 1_000, 2_000);
    troubled(1_500, 2_900);
    wrote(2, B, 1_500, 3_000);
    assertThat(told).containsExactly("a:1 -> b:1 1000");
  }

  @Test
  void oneThatHungBeforeTheLastGoodOneCountsFromThere() {
    wrote(1, A, 1_000, 2_000);
    troubled(1_999, 5_000);
    wrote(2, B, 5_001, 5_002);
    assertThat(told).containsExactly("a:1 -> b:1 3001");
  }

  @Test
  void timeWithoutCallsDoesNotCount() {
    wrote(1, A, 1_000, 1_010);
    wrote(2, B, 900_000, 900_070);
    assertThat(told).containsExactly("a:1 -> b:1 70");
    troubled(950_000, 951_000);
    changed(960_000);
    wrote(3, A, 990_000, 990_005);
    assertThat(told)
        .as("less what lies between the change and the next call")
        .last()
        .isEqualTo("b:1 -> a:1 10005");
  }

  @Test
  void aMasterThatWasLostAndComesBackIsToldIfWritesWaited() {
    long noticed = WriteGap.NOTICEABLE_NANOS;
    wrote(1, A, 1_000, 1_010);
    gap.lost();
    wrote(1, A, 1_100, 1_200);
    assertThat(told).as("lost to its monitor only").isEmpty();
    gap.lost();
    wrote(1, A, 1_300, 1_300 + noticed);
    wrote(1, A, 1_300 + noticed, 1_301 + 3 * noticed);
    assertThat(told).containsExactly("a:1 -> a:1 " + noticed);
  }

  @Test
  void aLateAnswerOfTheOldMasterIsNoNews() {
    assertThat(gap.sinceLastGood()).isNegative();
    wrote(1, A, 1_000, 1_010);
    wrote(2, B, 1_020, 1_030);
    wrote(1, A, 1_000, 1_500);
    now = 1_600;
    assertThat(gap.sinceLastGood()).isEqualTo(570);
    wrote(2, B, 1_600, 1_650);
    assertThat(told).hasSize(1);
  }
}
