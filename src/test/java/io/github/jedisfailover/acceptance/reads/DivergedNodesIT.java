package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.health.HealthReport;
import io.github.jedisfailover.health.HealthStatus;
import io.github.jedisfailover.internal.program.cli.Printed;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What operators see of a node that has rejected a replicated command, in either role. */
@Tag("client")
class DivergedNodesIT {
  private final AvoidanceStage stage = new AvoidanceStage();
  private String target = "";

  @AfterEach
  void close() {
    stage.close();
  }

  private Printed run(String... words) {
    return Printed.here(Stream.concat(Stream.of(words), Stream.of(target)).toArray(String[]::new));
  }

  private List<HealthReport> health() {
    return stage.clients.stream().map(RedisFailoverClient::health).toList();
  }

  @ParameterizedTest
  @EnumSource(names = {"NODES", "VOTERS"})
  void onlyANamedSwitchoverPromotesItAndTheWarningStays(ElectionMode mode) {
    RedisGroup group = stage.group("--rename-command", "FLUSHDB", "", "--replica-priority", "1");
    RedisNode diverged = group.nodes().get(2);
    stage.start(mode, group, 2);
    target =
        mode == ElectionMode.NODES
            ? "--nodes=" + diverged
            : "--sentinels=" + stage.voters().voters().get(0).address();
    stage.clients.get(0).set("page", "old");
    stage.clients.get(0).flushDB();
    stage.awaitFault(diverged.address(), "may differ", "CONFIG RESETSTAT");
    awaitShown("replica-avoided", "diverged");

    assertThat(run("switchover").status()).isZero();
    assertThat(group.master()).isSameAs(group.nodes().get(1));
    await().until(() -> run("status").status() == 0);
    assertThat(run("switchover", "--to=" + diverged).status()).isZero();

    await().untilAsserted(() -> health().forEach(report -> assertMasterWarning(report, diverged)));
    awaitShown("master-diverged", "diverged-master");
    diverged.command("CONFIG", "RESETSTAT");
    await().until(() -> health().stream().allMatch(report -> report.status() == HealthStatus.UP));
  }

  private static void assertMasterWarning(HealthReport report, RedisNode master) {
    assertThat(report.status()).isEqualTo(HealthStatus.DEGRADED);
    assertThat(report.reasons())
        .singleElement()
        .asString()
        .startsWith("Master " + master.address() + " rejected")
        .doesNotContain("delete");
  }

  private void awaitShown(String finding, String verdict) {
    await()
        .untilAsserted(
            () -> {
              Printed status = run("status", "--json");
              assertThat(status.out().replace(" ", "")).contains("\"verdict\":\"" + verdict + "\"");
              assertThat(status.status()).isZero();
            });
    assertThat(run("status").out()).contains("RESETSTAT");
    assertThat(run("doctor", "--sample=0").out()).contains("WARNING " + finding);
  }
}
