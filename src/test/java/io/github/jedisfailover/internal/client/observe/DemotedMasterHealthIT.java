package io.github.jedisfailover.internal.client.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Callers;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.health.HealthStatus;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Health and the log report a master that was made a replica, unless it has a successor. */
@Tag("client")
class DemotedMasterHealthIT {
  private static final String SEEN = "has been made a replica of";
  private static final String ENDED = "Ending the replication of";

  @ParameterizedTest(name = "copies {0}")
  @ValueSource(ints = {0, 1})
  void anImportIsDownUntilTheLeaderEndsIt(int copies) {
    try (ElectionStage stage = new ElectionStage(2);
        LogLines log = LogLines.from(Level.WARN)) {
      RedisFailoverClient client = stage.client(Map.of("copies", copies));
      stage.awaitHealthy(client);
      RedisNode source = stage.servers().start();
      if (copies > 0) {
        source.kill(); // After a full resynchronization, only an operator can choose the master.
      }

      stage.group().master().command("REPLICAOF", source.address().host(), "" + source.port());

      await().until(client::health, health -> health.status() == HealthStatus.DOWN);
      await().until(() -> !log.with(SEEN + " " + source.address()).isEmpty());
      await().atMost(Duration.ofSeconds(60)).until(() -> !log.with(ENDED).isEmpty());
      await().until(client::health, health -> health.status() != HealthStatus.DOWN);
      assertThat(log.with(SEEN)).hasSize(1);
      assertThat(log.with("does not answer. Writes block")).isEmpty();
    }
  }

  @Test
  void theRoleIsLoggedWhileTheGroupWaitsForAnOperator() {
    try (ElectionStage stage = new ElectionStage(2);
        LogLines log = LogLines.from(Level.WARN)) {
      RedisFailoverClient client = stage.client(Map.of("copies", 1));
      stage.awaitHealthy(client);
      RedisNode source = stage.servers().start();

      stage.group().master().replicaOf(source);

      await().until(() -> !log.with(SEEN + " " + source.address()).isEmpty());
    }
  }

  @Test
  void aDemotionThatNamesAMemberLeavesTimeForItsPromotion() {
    try (FaultStage stage = new FaultStage();
        RedisFailoverClient client = stage.client()) {
      client.set("k", "v");
      stage.master.command("REPLICAOF", "localhost", "" + stage.one.port());

      await()
          .during(Duration.ofSeconds(2))
          .until(client::health, health -> health.status() != HealthStatus.DOWN);
      await().until(client::health, health -> health.status() == HealthStatus.DOWN);
    }
  }

  @Test
  void aSwitchoverAndAManualPromotionAreNotReported() throws Exception {
    try (ElectionStage stage = new ElectionStage(2);
        Callers callers = new Callers();
        LogLines log = LogLines.from(Level.WARN)) {
      RedisFailoverClient client = stage.client();
      stage.awaitHealthy(client);
      RedisNode first = stage.group().master();
      List<String> reasons = new ArrayList<>();

      Future<?> changes =
          callers.submit(
              () -> {
                client.switchover();
                stage.awaitHealthy(client);
                RedisNode second = stage.group().master();
                first.command("REPLICAOF", "NO", "ONE");
                second.command("REPLICAOF", first.address().host(), "" + first.port());
                return client.set("k", "v");
              });
      await()
          .pollInterval(Duration.ofMillis(5))
          .until(
              () -> {
                reasons.addAll(client.health().reasons());
                return changes.isDone();
              });

      Waits.resultOf(changes);
      assertThat(reasons).noneMatch(reason -> reason.contains("READONLY"));
      assertThat(log.with(SEEN)).isEmpty();
      assertThat(log.with(ENDED)).isEmpty();
    }
  }
}
