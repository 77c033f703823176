package io.github.jedisfailover.internal.monitor.core.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.ErrorCounts;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.wire.InfoParser;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which errors of a replica the failures of its master explain. */
class DivergenceTest {
  private static final String ADD = "bf.add";

  private final Divergence master = new Divergence();
  private final Divergence replica = new Divergence();
  private String version = "8.0.0";
  private String process = "a";
  private String masterProcess = "m";
  private long offset = 1_000;

  private InfoReport info(String role, String runId, long errors) {
    offset += 100;
    return InfoParser.parse(
        "redis_version:%s\nrun_id:%s\nrole:%s\nslave_repl_offset:%d\nmaster_repl_offset:%d\nunexpected_error_replies:%d\nmodule:name=bf,ver=1\n"
            .formatted(version, runId.repeat(40), role, offset, offset, errors));
  }

  private void masterHas(Map<String, Long> failed) {
    long total = failed.values().stream().mapToLong(Long::longValue).sum();
    master.read(info("master", masterProcess, 0).withErrors(new ErrorCounts(0, total, failed)));
    replica.compare(master, true);
  }

  private void replicaHas(long errors, long total, Map<String, Long> failed) {
    replica.read(info("slave", process, errors).withErrors(new ErrorCounts(errors, total, failed)));
    replica.compare(master, false);
  }

  private void masterKeeps(Map<String, Long> failed) {
    for (int i = 0; i < 3; i++) {
      masterHas(failed);
    }
  }

  @BeforeEach
  void start() {
    masterHas(Map.of());
    replicaHas(0, 0, Map.of());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 5})
  void theMasterMayBeReadBeforeOrAfterTheReplica(int repliesBefore) {
    for (int i = 0; i < repliesBefore; i++) {
      masterHas(Map.of(ADD, 1L));
    }
    replicaHas(1, 1, Map.of(ADD, 1L));
    if (repliesBefore == 0) {
      masterHas(Map.of()); // It was made before the failure.
    }
    masterKeeps(Map.of(ADD, 1L));
    assertThat(replica.isDiverged()).isFalse();
    assertThat(replica.isIntact()).isTrue();
  }

  @Test
  void aLaggingReplicaMayFailLongAfterItsMaster() {
    masterKeeps(Map.of(ADD, 1L));
    offset = 1_100;
    replicaHas(0, 0, Map.of());
    offset = 5_000;
    replicaHas(1, 1, Map.of(ADD, 1L));
    masterKeeps(Map.of(ADD, 1L));
    assertThat(replica.isDiverged()).isFalse();
  }

  @Test
  void anEarlierFailureOfTheMasterExplainsNothing() {
    masterKeeps(Map.of(ADD, 5L));
    replicaHas(0, 0, Map.of());
    replicaHas(1, 1, Map.of(ADD, 1L));
    masterKeeps(Map.of(ADD, 5L));
    assertThat(replica.isDiverged()).isTrue();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a write beside errors of readers, 8.0.0, bf.add, 2, 9, 2, 2, false",
    "a command of unknown kind alone, 8.0.0, graph.query, 1, 1, 1, 1, false",
    "a script of Redis 6, 6.2.6, eval, 1, 1, 1, 7, false",
    "fewer failures at the master, 8.0.0, bf.add, 2, 2, 2, 1, true",
    "a rejected command beside a harmless one, 8.0.0, bf.add, 2, 2, 1, 9, true",
    "a rejected command beside a failed read, 8.0.0, json.get, 1, 2, 1, 1, true",
    "a rejected command beside a reader's script, 6.2.6, eval, 1, 2, 1, 1, true",
    "a rejected command beside a write inside a script, 6.2.6, bf.add, 1, 2, 1, 1, true",
    "a script that later versions never replicate, 7.0.0, eval, 1, 1, 1, 1, true"
  })
  void onlyCertainExplanationsCount(
      String name,
      String release,
      String command,
      long errors,
      long total,
      long failed,
      long atMaster,
      boolean diverged) {
    version = release;
    replicaHas(errors, total, Map.of(command, failed));
    masterKeeps(Map.of(command, atMaster));
    assertThat(replica.isDiverged()).as(name).isEqualTo(diverged);
  }

  @Test
  void aHarmlessErrorEndsNoVerdictButAResetDoes() {
    replicaHas(1, 1, Map.of());
    replicaHas(3, 3, Map.of(ADD, 2L));
    masterKeeps(Map.of(ADD, 2L));
    assertThat(replica.isDiverged()).isTrue();

    replicaHas(1, 1, Map.of(ADD, 1L));
    masterKeeps(Map.of(ADD, 3L));
    assertThat(replica.isDiverged()).isFalse();

    replicaHas(2, 2, Map.of(ADD, 2L));
    replicaHas(1, 1, Map.of());
    assertThat(replica.isDiverged()).as("rejected after a reset").isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"m", "n"})
  void theMastersFailuresCountAfterItsResetOrRestart(String next) {
    masterKeeps(Map.of(ADD, 5L));
    replicaHas(0, 0, Map.of());
    masterProcess = next;
    replicaHas(1, 1, Map.of(ADD, 1L));
    masterKeeps(Map.of(ADD, 1L));
    assertThat(replica.isDiverged()).isFalse();
  }

  @Test
  void errorsOfARestartedReplicaCountFromItsFirstReply() {
    process = "b";
    replicaHas(4, 4, Map.of(ADD, 3L));
    masterKeeps(Map.of(ADD, 3L));
    assertThat(replica.isDiverged()).isFalse();
    replicaHas(5, 5, Map.of(ADD, 3L));
    assertThat(replica.isDiverged()).isTrue();
  }

  @Test
  void errorsThatTheMasterCanNoLongerExplainCount() {
    replicaHas(1, 1, Map.of(ADD, 1L));
    replica.read(info("master", process, 1));
    assertThat(replica.isDiverged()).isTrue();
  }

  private Divergence successor() {
    Divergence next = new Divergence();
    replica.judged().ifPresent(next::inherit);
    return next;
  }

  private InfoReport replicaWith(long errors, long failed) {
    return info("slave", process, errors)
        .withErrors(new ErrorCounts(errors, errors, Map.of(ADD, failed)));
  }

  @Test
  void theNextLeaderNeedsNoMasterForAnErrorThatWasHarmless() {
    replicaHas(1, 1, Map.of(ADD, 1L));
    masterKeeps(Map.of(ADD, 1L));

    Divergence next = successor();
    next.read(replicaWith(1, 1));
    next.read(info("master", process, 1));
    assertThat(next.isDiverged()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theNextLeaderJudgesOnlyTheErrorsThatItsPredecessorHasMissed(boolean harmless) {
    replicaHas(0, 1, Map.of(ADD, 1L)); // It failed while the node was the master.

    Divergence next = successor();
    next.read(replicaWith(1, harmless ? 2 : 1));
    masterHas(Map.of(ADD, 2L));
    next.compare(master, true);
    assertThat(next.isDiverged()).isEqualTo(!harmless);
  }

  @Test
  void aFollowerEndsItsVerdictOnlyWhenTheLeaderHasSeenAReset() {
    replicaHas(3, 3, Map.of());
    Divergence follower = new Divergence();
    follower.inherit();
    replica.judged().ifPresent(follower::inherit);
    assertThat(follower.isDiverged()).isTrue();

    replicaHas(1, 1, Map.of(ADD, 1L));
    replica.judged().ifPresent(follower::inherit);
    follower.read(info("slave", process, 4));
    assertThat(follower.isDiverged()).isFalse();
  }

  @Test
  void aDemotedMastersOwnFailuresExplainNothing() {
    Divergence demoted = new Divergence();
    demoted.read(info("master", process, 0).withErrors(new ErrorCounts(0, 1, Map.of(ADD, 1L))));
    demoted.read(info("slave", process, 0));
    demoted.read(info("slave", process, 1).withErrors(new ErrorCounts(1, 2, Map.of(ADD, 1L))));
    assertThat(demoted.isDiverged()).isTrue();
  }
}
