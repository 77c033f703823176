package io.github.jedisfailover.internal.monitor.core.safety;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.InfoReport.Data;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport.Startup;
import org.junit.jupiter.api.Test;

class DiscardedWritesTest {
  /** The new master was promoted at offset 1,000. */
  private static final Data MASTER = data("new", 5_000, "old", 1_000);

  private static Data data(String history, long offset, String former, long until) {
    return new Data(history, 7, false, offset, former, until, Startup.UNKNOWN);
  }

  @Test
  void countsTheBytesThatTheOldMasterWroteBeyondThePromotionOffset() {
    assertThat(DiscardedWrites.of(data("old", 1_300, "", 0), MASTER)).hasValue(300);
    assertThat(DiscardedWrites.of(data("old", 900, "", 0), MASTER)).hasValue(0);
  }

  @Test
  void usesThePreviousReplicationIdAfterARestartFromASnapshot() {
    assertThat(DiscardedWrites.of(data("third", 1_500, "old", 1_200), MASTER)).hasValue(500);
  }

  @Test
  void theLossIsUnknownAfterARestartFromAnAppendOnlyFile() {
    assertThat(DiscardedWrites.of(data("third", 40, "", 0), MASTER)).isEmpty();
  }
}
