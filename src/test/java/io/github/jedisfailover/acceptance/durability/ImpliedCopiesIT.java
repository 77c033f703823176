package io.github.jedisfailover.acceptance.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.RoutedJedis;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** With node election, a client that starts with {@code replicated} needs no {@code copies}. */
class ImpliedCopiesIT {
  private static final String IMPLIES = "durability 'replicated' implies copies 1";
  private static final Map<String, String> REPLICATED =
      Map.of("durability", "replicated", "copyTimeout", "1m");

  @AutoClose private final ElectionStage stage = new ElectionStage(2);
  @AutoClose private final LogLines log = LogLines.from(Level.INFO);

  @Test
  void theDurabilityAloneSufficesAndTheLogNamesItsCost() {
    RedisFailoverClient client =
        stage.client(Map.of("preset", "recommended", "durability", "replicated"));
    stage.awaitHealthy(client);

    assertReplicates(client);
    assertThat(log.with(IMPLIES))
        .singleElement()
        .asString()
        .contains("[elected]", "whole group", "every replica", "operator");

    RedisNode master = stage.group().master();
    master.kill();
    stage.group().awaitMasterOtherThan(master);
    assertThat(client.incr("orders")).isEqualTo(2);
  }

  @Test
  void aClientThatJoinsRaisesCopiesForTheWholeGroup() {
    RedisFailoverClient leader = stage.client(Map.of("copyTimeout", "1m"));
    stage.awaitHealthy(leader);
    assertThat(copies()).isZero();

    RedisFailoverClient joined = stage.client(REPLICATED);

    assertReplicates(joined);
    stage.awaitHealthy(leader, joined);
    assertThat(leader.durable().incr("orders")).isEqualTo(2);
  }

  @Test
  void aMonitorConfigWithoutCopiesImpliesThemToo() {
    try (RedisFailoverClient client =
        RedisFailoverClient.builder()
            .nodes(stage.group().addresses())
            .monitor(MonitorConfig.builder().election(ElectionMode.NODES).build())
            .durability(Durability.REPLICATED)
            .copyTimeout(Waits.DEFAULT)
            .callTimeout(Waits.DEFAULT)
            .startTimeout(Waits.DEFAULT)
            .build()) {
      assertReplicates(client);
      assertThat(log.with(IMPLIES)).hasSize(1);
    }
  }

  @Test
  void anExplicitZeroStillRefusesWrites() {
    RedisFailoverClient client = stage.client(Map.of("durability", "replicated", "copies", "0"));
    await().until(() -> ElectionStage.leads(client));

    assertNothingIsImplied(client);
  }

  @Test
  void anExplicitHigherNumberIsKept() {
    RedisFailoverClient client = stage.client(Map.of("durability", "replicated", "copies", "2"));
    await().until(() -> ElectionStage.leads(client));

    await().untilAsserted(() -> assertThat(copies()).isEqualTo(2));
    assertThat(log.with(IMPLIES)).isEmpty();
  }

  @Test
  void neitherAViewNorAChangeAtRuntimeImpliesCopies() {
    RedisFailoverClient client = stage.client();
    stage.awaitHealthy(client);

    assertNothingIsImplied(client.durable());

    client.settings().durability(Durability.REPLICATED);
    assertNothingIsImplied(client);
  }

  @Test
  void aClientThatNeverLeadsImpliesNothing() {
    stage.awaitHealthy(stage.client());

    assertNothingIsImplied(stage.client(Map.of("durability", "replicated", "mayLead", "false")));
  }

  private void assertReplicates(RedisFailoverClient client) {
    assertThat(client.incr("orders")).isOne();
    assertThat(stage.group().replicas())
        .anyMatch(node -> "1".equals(node.command("GET", "orders")));
    assertThat(stage.group().master().calls("wait")).isPositive();
    assertThat(copies()).isOne();
  }

  private void assertNothingIsImplied(RoutedJedis redis) {
    // A new client can have another obstacle at first.
    await()
        .untilAsserted(
            () ->
                assertThatThrownBy(() -> redis.within(Duration.ofSeconds(1)).incr("orders"))
                    .isInstanceOf(MasterUnavailableException.class)
                    .hasMessageContaining("'copies'"));
    assertThat(stage.group().master().command("EXISTS", "orders")).isEqualTo(0L);
    assertThat(copies()).isZero();
    assertThat(log.with(IMPLIES)).isEmpty();
  }

  /** Returns the number that the leader applies to the group. */
  private int copies() {
    return ElectionStage.record(stage.group().master()).copies();
  }
}
