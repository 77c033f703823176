package io.github.jedisfailover.acceptance.election;

import static io.github.jedisfailover.acceptance.fixture.ElectionStage.eventually;
import static io.github.jedisfailover.acceptance.fixture.ElectionStage.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.testing.RedisNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A client joins a group with a higher {@code copies} than the group had so far. */
class ChangedCopiesIT {
  private static final String COPIES = "copies";
  private static final String KEY = "order";
  private static final String VALUE = "paid";

  @Test
  void aFailoverWaitsForTheOnlyReplicaThatHasAnEarlierWrite() {
    try (ElectionStage stage = new ElectionStage(4)) {
      RedisNode master = stage.group().master();
      List<RedisNode> replicas = stage.group().replicas();
      List<RedisNode> lagging = replicas.subList(1, 4);
      RedisFailoverClient client = stage.client(Map.of(COPIES, 1));
      stage.awaitHealthy(client);
      for (RedisNode replica : lagging) {
        replica.command("CONFIG", "SET", "masterauth", "wrong");
        replica.command("CLIENT", "KILL", "TYPE", "master");
      }
      client.durable().set(KEY, VALUE);
      stage.client(Map.of(COPIES, 2));
      eventually().until(() -> record(master).copies() == 2);

      replicas.get(0).freeze();
      master.kill();
      lagging.forEach(replica -> replica.command("CONFIG", "SET", "masterauth", ""));
      eventually()
          .untilAsserted(
              () ->
                  assertThat(client.health().reasons())
                      .anyMatch(
                          reason ->
                              reason.contains("To keep these writes, start the missing nodes")));
      replicas.get(0).thaw();

      assertThat(stage.group().awaitMasterOtherThan(master).command("GET", KEY)).isEqualTo(VALUE);
    }
  }

  @Test
  void aMasterThatCrashedWithoutCopiesIsReplacedBeforeTheyAreRaised() {
    try (ElectionStage stage = new ElectionStage(2)) {
      try (RedisFailoverClient first = stage.client(Map.of("durability", "async"))) {
        stage.awaitHealthy(first);
        first.set(KEY, VALUE);
        stage.group().awaitReplicated();
      }
      stage.group().master().kill();

      assertThat(stage.client(Map.of(COPIES, 1)).durable().setGet(KEY, "shipped")).isEqualTo(VALUE);
    }
  }

  @Test
  void aFirstClientWithTooManyCopiesDoesNotBlockLaterClients() {
    try (ElectionStage stage = new ElectionStage(2)) {
      stage.client(Map.of(COPIES, 3));
      RedisFailoverClient client = stage.client(Map.of(COPIES, 1));
      client.durable().set(KEY, "new");
      stage.group().replicas().get(0).kill();
      assertThat(client.durable().set(KEY, VALUE)).isEqualTo("OK");
    }
  }

  @Test
  void aValueAboveTheNumberOfReplicasAffectsOnlyItsOwnClient() {
    try (ElectionStage stage = new ElectionStage(2)) {
      RedisFailoverClient client = stage.client(Map.of(COPIES, 1));
      stage.awaitHealthy(client);
      try (RedisFailoverClient excessive =
          stage.builder().settings(Map.of(COPIES, 3)).callTimeout(Duration.ofSeconds(3)).build()) {
        assertThatThrownBy(() -> excessive.durable().set(KEY, VALUE))
            .hasMessageContaining("2 of the 3 replicas");
        assertThat(client.durable().set(KEY, VALUE)).isEqualTo("OK");

        assertThat(excessive.health().reasons()).anyMatch(r -> r.contains("lower 'copies'"));

        long term = record(stage.group().master()).term();
        client.close();
        eventually()
            .until(
                () ->
                    ElectionStage.leads(excessive) && record(stage.group().master()).term() > term);
        assertThat(record(stage.group().master()).copies()).isEqualTo(1);
      }
    }
  }
}
