package io.github.jedisfailover.internal.program.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.integration.micrometer.MicrometerFailoverMetrics;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.LogLines;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The log, health, metrics and the command line give the cause and a remedy that fits it. */
@Tag("programs")
class ElectionMessagesIT {
  private final LogLines log = LogLines.from(Level.INFO);
  private final ElectionStage stage = new ElectionStage(2);

  @AfterEach
  void stop() {
    stage.close();
    log.close();
  }

  @Test
  void oneMissingNodeOfThreePreventsAFailover() {
    SimpleMeterRegistry meters = new SimpleMeterRegistry();
    try (RedisFailoverClient client =
        stage.builder().metrics(new MicrometerFailoverMetrics(meters)).build()) {
      stage.awaitHealthy(client);
      RedisNode master = stage.group().master();
      RedisNode replica = stage.group().replicas().get(0);
      replica.kill();

      await().until(() -> !log.with("No failover is possible. If the master fails").isEmpty());
      await()
          .untilAsserted(
              () -> {
                assertThat(meters.get("jedis.failover.possible").gauge().value()).isZero();
                assertThat(client.health().reasons().toString())
                    .contains(replica + ": Connection refused", "are running")
                    .doesNotContain("password", "settle");
                assertThat(Printed.here("doctor", "-n", master.toString(), "--sample=0").out())
                    .containsPattern("failover-prevented[\\s\\d.:,]+" + master);
              });

      replica.startAsReplicaOf(master);
      await().until(() -> !log.with("A failover is possible again").isEmpty());
      await().until(() -> meters.get("jedis.failover.possible").gauge().value() == 1);
    }
  }

  @Test
  void settleIsAdvisedOnlyAfterALastingLossOfNodes() {
    RedisFailoverClient client = stage.client();
    stage.awaitHealthy(client);
    stage.group().replicas().forEach(RedisNode::freeze);

    await().until(() -> !log.with("Only if they will not return").isEmpty());
    assertThat(log.with("No failover is possible, because").get(0)).doesNotContain("settle");
  }

  @Test
  void aSwitchoverIsNotLoggedAsALostMajority() {
    RedisFailoverClient one = stage.client();
    RedisFailoverClient two = stage.client();
    stage.awaitHealthy(one, two);
    // The first closed connection then ends the term, before the leader can learn of the next one.
    stage.group().replicas().get(0).kill();
    await().until(() -> one.health().reasons().toString().contains("Connection refused"));

    (ElectionStage.leads(one) ? two : one).switchover();

    await().until(() -> !log.with("no longer leads").isEmpty());
    assertThat(log.with("no longer leads")).noneMatch(line -> line.contains("majority"));
  }

  @Test
  void theDumpHasTheMonitorsSettingsAndNoPlaceholders() {
    RedisFailoverClient client =
        stage.client(Map.of("copies", "1", "monitorUser", "default", "monitorPassword", "hush"));
    assertThat(client.dump())
        .contains("downAfter PT1S", "copies 1", "monitorPassword set", "maxWait until callTimeout")
        .doesNotContain("hush", "quorum 0", "protocol null");
  }

  @Test
  void doctorExplainsHowANewGroupGetsItsMaster() {
    stage.group().nodes().forEach(node -> node.command("REPLICAOF", "127.0.0.1", "1"));
    String nodes = String.join(",", stage.group().nodes().stream().map(Object::toString).toList());
    assertThat(Printed.here("doctor", "-n", nodes, "--sample=0").ends(Exit.FINDINGS).out())
        .containsIgnoringWhitespaces("Run REPLICAOF NO ONE")
        .doesNotContain("link-down", "masterauth", "settle");

    stage.group().nodes().get(0).promote();
    assertThat(Printed.here("doctor", "-n", nodes, "--sample=0").out())
        .contains("waits for a role")
        .doesNotContain("masterauth");
  }
}
