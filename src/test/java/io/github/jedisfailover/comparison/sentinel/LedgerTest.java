package io.github.jedisfailover.comparison.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.comparison.sentinel.Workload.Write;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LedgerTest {
  private static Ledger withOneWriteOfEachKind(boolean cache) {
    Ledger ledger = new Ledger(cache);
    ledger.acknowledged(Write.set("added", "new"), 0);
    ledger.acknowledged(Write.set("overwritten", "new"), 0);
    ledger.acknowledged(Write.delete("deleted"), 0);
    return ledger;
  }

  @Test
  void countsMissingOutdatedAndResurrectedKeys() {
    Ledger ledger = withOneWriteOfEachKind(false);

    assertThat(ledger.lostIn(Map.of("added", "new", "overwritten", "new"), 0)).isZero();
    assertThat(ledger.lostIn(Map.of("overwritten", "old", "deleted", "old"), 0)).isEqualTo(3);
  }

  @Test
  void allowsMissingKeysInACache() {
    Ledger ledger = withOneWriteOfEachKind(true);

    assertThat(ledger.lostIn(Map.of("overwritten", "old", "deleted", "old"), 0)).isEqualTo(2);
  }

  @Test
  void countsAKeyThatWasMissingWhenItWasDeleted() {
    Ledger ledger = new Ledger(false);
    ledger.acknowledged(Write.set("job", "new"), 0);
    ledger.notFound("job");
    ledger.acknowledged(Write.delete("job"), 0);

    assertThat(ledger.lostIn(Map.of(), 0)).isOne();
  }

  @Test
  void acceptsEitherStateAfterAFailedWrite() {
    Ledger ledger = new Ledger(false);
    ledger.acknowledged(Write.set("job", "new"), 0);
    ledger.failed(Write.delete("job"));

    assertThat(ledger.lostIn(Map.of(), 0)).isZero();
    assertThat(ledger.lostIn(Map.of("job", "new"), 0)).isZero();
  }

  @Test
  void requiresAnExpiringKeyOnlyWithinItsTimeToLive() {
    Ledger ledger = new Ledger(false);
    ledger.acknowledged(new Write("session", "new", true), 0);
    long expiry = Workload.TIME_TO_LIVE.toNanos();

    assertThat(ledger.lostIn(Map.of(), expiry - 1)).isOne();
    assertThat(ledger.lostIn(Map.of(), expiry)).isZero();
  }
}
