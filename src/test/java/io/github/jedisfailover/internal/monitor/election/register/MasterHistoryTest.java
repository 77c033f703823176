package io.github.jedisfailover.internal.monitor.election.register;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.election.register.MasterHistory.Change;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Covers how copies of the history combine, and its text. */
class MasterHistoryTest {
  private static final String GROUP = "8c1f0e5a7b3d2c49";

  private static Change change(long formerEpoch, long epoch) {
    return new Change(
        formerEpoch,
        epoch,
        epoch,
        1_798_761_600L + 98_765 * epoch,
        "redis-%d.redis.shop.svc.cluster.local:6379".formatted(epoch % 3),
        "redis-%d.redis.shop.svc.cluster.local:6379".formatted((epoch + 1) % 3),
        "failover: the master does not answer (Connection refused, its replicas have lost their connections too)",
        "mymaster on checkout-" + Long.toHexString(new Random(epoch).nextLong()));
  }

  private static MasterHistory ofEpochs(long first, long last) {
    MasterHistory history = MasterHistory.NONE;
    for (long epoch = first; epoch <= last; epoch++) {
      history = history.with(change(epoch - 1, epoch));
    }
    return history;
  }

  private static List<Long> epochs(MasterHistory history) {
    return history.changes().stream().map(Change::epoch).toList();
  }

  @Test
  void tenChangesWithKubernetesNamesFitAndTheOldestLeaveNoGap() {
    MasterHistory history = ofEpochs(1, 14);

    String text = HistoryText.encode(history, GROUP);

    assertThat(text).matches("[\\w-]{1,800}");
    assertThat(HistoryText.decode(text, GROUP)).isEqualTo(history);
    assertThat(epochs(history)).isEqualTo(LongStream.rangeClosed(5, 14).boxed().toList());
    assertThat(history.knownEpoch(0)).isEqualTo(4);
  }

  @Test
  void longFieldsDisplaceTheOldestChangesAndStayText() {
    Random random = new Random(1);
    MasterHistory history = MasterHistory.NONE;
    for (int epoch = 1; epoch <= 10; epoch++) {
      StringBuilder noise = new StringBuilder("\t\n\u001b");
      random.ints(200, 0x4e00, 0x9000).forEach(noise::appendCodePoint);
      history =
          history.with(new Change(epoch - 1, epoch, epoch, 0, "a", "b", "c", noise.toString()));
    }

    String text = HistoryText.encode(history, GROUP);

    assertThat(text).hasSizeLessThanOrEqualTo(800);
    MasterHistory read = HistoryText.decode(text, GROUP);
    assertThat(epochs(read)).endsWith(10L).doesNotContain(1L);
    assertThat(read.changes()).allMatch(change -> change.leader().startsWith("   "));
  }

  @Test
  void anotherGroupsHistoryAndEveryDamagedOneAreIgnored() {
    MasterHistory history = ofEpochs(1, 3);
    String text = HistoryText.encode(history, GROUP);

    assertThat(HistoryText.decode(text, "other")).isEqualTo(MasterHistory.NONE);
    for (int i = 0; i < text.length(); i++) {
      assertThat(HistoryText.decode(text.substring(0, i), GROUP)).isEqualTo(MasterHistory.NONE);
      for (char wrong : "A_9=!".toCharArray()) {
        String damaged = text.substring(0, i) + wrong + text.substring(i + 1);
        assertThat(HistoryText.decode(damaged, GROUP)).isIn(MasterHistory.NONE, history);
      }
    }
  }

  @Test
  void aLateCopyRestoresTheOlderChanges() {
    assertThat(ofEpochs(4, 4).merge(ofEpochs(1, 3))).isEqualTo(ofEpochs(1, 4));
    assertThat(ofEpochs(1, 14).merge(ofEpochs(1, 3))).isEqualTo(ofEpochs(1, 14));
  }

  @Test
  void aChangeThatWasNotCommittedGivesWayToTheOneThatWas() {
    MasterHistory abandoned = ofEpochs(1, 2);

    assertThat(epochs(abandoned.merge(ofEpochs(1, 1).with(change(1, 3))))).containsExactly(1L, 3L);
  }

  @Test
  void aNewEpochOfTheSameMasterIsNoGapAndHidesNone() {
    assertThat(MasterHistory.NONE.withSameMaster(0, 2).knownEpoch(0)).isEqualTo(2);
    assertThat(ofEpochs(1, 1).withSameMaster(1, 3).knownEpoch(1)).isEqualTo(3);
    assertThat(ofEpochs(1, 1).withSameMaster(2, 3).knownEpoch(1)).isOne();
  }
}
