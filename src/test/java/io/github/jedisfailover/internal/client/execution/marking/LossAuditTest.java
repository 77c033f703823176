package io.github.jedisfailover.internal.client.execution.marking;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.client.execution.marking.LossAudit.Findings;
import io.github.jedisfailover.internal.client.execution.marking.LossAudit.Reign;
import io.github.jedisfailover.internal.client.pool.marker.AcknowledgedWrites.Loss;
import io.github.jedisfailover.internal.client.pool.marker.MarkerDatabase;
import io.github.jedisfailover.internal.client.pool.marker.MarkerKey;
import io.github.jedisfailover.testsupport.Seeds;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LossAuditTest {
  private static final long BASE = 1_000;
  private static final long MISSING = -2;
  private static final Reign FIRST = new Reign("first", 1);
  private static final Reign SECOND = new Reign("second", 2);
  private static final Reign THIRD = new Reign("third", 3);
  private static final Findings NOTHING = new Findings(Optional.empty(), Optional.empty());

  private final LossAudit audit = new LossAudit();
  private final MarkerKey key = newKey();
  private long now;

  @Test
  void theProcessThatHasTheWritesIsNotAsked() {
    write(key, 5);

    assertThat(audit.openIn(FIRST)).isEmpty();
    assertThat(audit.openIn(SECOND)).containsExactly(key);
  }

  @Test
  void aKeyWithoutAcknowledgedWritesIsNotRead() {
    key.next().acknowledged(0);
    audit.sample(++now);

    assertThat(audit.openIn(SECOND)).isEmpty();
  }

  @Test
  void theSamplesGiveThePeriodOfTheLostWritesAlone() {
    write(key, 10);
    audit.sample(++now);
    write(key, 4);
    write(key, 6);
    audit.sample(++now);

    assertThat(judge(SECOND, BASE + 11).proven()).contains(new Loss(9, 2, 4));
  }

  @Test
  void eachWriteIsReportedOnceAcrossMasters() {
    write(key, 10);

    assertThat(judge(SECOND, BASE + 7).proven()).map(Loss::writes).contains(3L);
    assertThat(audit.openIn(SECOND)).isEmpty();
    assertThat(judge(THIRD, BASE + 5).proven()).map(Loss::writes).contains(2L);
    assertThat(judge(new Reign("fourth", 4), BASE + 5)).isEqualTo(NOTHING);
  }

  @Test
  void aLateAcknowledgementOfTheFormerMasterIsReported() {
    write(key, 3);
    assertThat(judge(SECOND, BASE + 3)).isEqualTo(NOTHING);

    write(key, 1);

    assertThat(judge(SECOND, BASE + 3).proven()).map(Loss::writes).contains(1L);
  }

  @Test
  void aProcessThatHasBeenAReplicaInBetweenIsAskedOnce() {
    Reign again = new Reign(FIRST.runId(), 3);
    write(key, 3);

    assertThat(judge(again, BASE + 1).proven()).isPresent();
    write(key, 1);
    assertThat(audit.openIn(again)).isEmpty();
  }

  @Test
  void aMissingKeyProvesNothing() {
    write(key, 3);

    Findings findings = judge(SECOND, MISSING);

    assertThat(findings.proven()).isEmpty();
    assertThat(findings.possible()).map(Loss::writes).contains(3L);
  }

  @Test
  void aDeletedKeyIsNotMissedButCanProveALoss() {
    write(key, 3);
    audit.deleted(List.of(key), true);

    assertThat(judge(SECOND, MISSING)).isEqualTo(NOTHING);
    assertThat(judge(THIRD, BASE).proven()).map(Loss::writes).contains(3L);
  }

  @Test
  void aKeyThatCanHaveExpiredIsForgotten() {
    write(key, 3);
    audit.sample(MarkerKey.TTL_MILLIS * 1_000_000 + 1);

    assertThat(audit.hasWrites()).isFalse();
  }

  @Test
  void aKeyThatWasCreatedAfterAProvenLossIsLostToo() {
    write(key, 3);
    MarkerKey lossy = newKey();
    write(lossy, 5);
    MarkerKey later = newKey();
    write(later, 7);

    Findings findings = audit.judge(SECOND, Map.of(key, MISSING, lossy, BASE + 4, later, MISSING));

    assertThat(findings.proven()).map(Loss::writes).contains(8L);
    assertThat(findings.possible()).map(Loss::writes).contains(3L);
  }

  @Test
  void aMasterThatRejectsTheQueryIsNotAskedAgain() {
    write(key, 3);

    assertThat(audit.judge(SECOND, Map.of())).isEqualTo(NOTHING);
    assertThat(audit.openIn(SECOND)).isEmpty();
  }

  @Test
  @Tag("random")
  void aLossIsProvenExactlyIfAnAcknowledgedStampIsMissing() {
    Seeds.fuzz(2_000)
        .run(
            seed -> {
              Random random = new Random(seed * 0x9E3779B97F4A7C15L);
              LossAudit own = new LossAudit();
              MarkerKey used = new MarkerKey("key", MarkerDatabase.OWN, FIRST.runId(), BASE, 0);
              own.add(used, FIRST.epoch(), 0);
              int stamps = 1 + random.nextInt(30);
              int kept = random.nextInt(stamps + 1);
              long firstLostAt = 0;
              for (int stamp = 1; stamp <= stamps; stamp++) {
                int writes = random.nextInt(3);
                used.next().acknowledged(writes);
                firstLostAt = firstLostAt == 0 && writes > 0 && stamp > kept ? stamp : firstLostAt;
                if (stamp == stamps || random.nextInt(5) == 0) {
                  own.sample(stamp);
                }
              }

              Optional<Loss> loss = own.judge(SECOND, Map.of(used, BASE + kept)).proven();

              assertThat(loss.isPresent()).isEqualTo(firstLostAt > 0);
              if (loss.isPresent()) {
                assertThat(loss.get().writes()).isPositive();
                assertThat(firstLostAt).isBetween(loss.get().from() + 1, loss.get().until());
              }
            });
  }

  private MarkerKey newKey() {
    MarkerKey created = new MarkerKey("key", MarkerDatabase.OWN, FIRST.runId(), BASE, now);
    audit.add(created, FIRST.epoch(), now);
    return created;
  }

  private void write(MarkerKey with, int writes) {
    for (int i = 0; i < writes; i++) {
      with.next().acknowledged(1);
    }
    audit.sample(++now);
  }

  private Findings judge(Reign reign, long expiry) {
    return audit.judge(reign, Map.of(key, expiry));
  }
}
