package io.github.jedisfailover.acceptance.startup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.exceptions.ReplicaUnavailableException;
import io.github.jedisfailover.health.HealthStatus;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A wrong password stops the start after {@code startTimeout}, or fails each call without waiting.
 */
@Tag("client")
class RejectedLoginIT {
  private final ElectionStage stage = new ElectionStage(2);

  @AfterEach
  void stop() {
    stage.close();
  }

  private RedisFailoverClient.Builder wrongPassword() {
    return stage
        .builder()
        .startTimeout(Duration.ofSeconds(3))
        .callTimeout(Duration.ofMinutes(5))
        .settings(Map.of("user", "app", "password", "hush"));
  }

  private void allow(String user) {
    stage
        .group()
        .nodes()
        .forEach(node -> node.command("ACL", "SETUSER", user, "on", ">hush", "~*", "&*", "+@all"));
  }

  @Test
  void withASeparateMonitorUser() {
    allow("monitor");
    stage.awaitHealthy(stage.client()); // The next client then finds the master at once.

    Map<String, String> monitor = Map.of("monitorUser", "monitor", "monitorPassword", "hush");
    for (String protocol : List.of("auto", "resp3")) {
      assertRejected(
          () ->
              wrongPassword()
                  .settings(monitor)
                  .settings(Map.of("protocol", protocol))
                  .build()
                  .close());
    }

    assertCallsFailUntilTheUserExists(wrongPassword().settings(monitor));
  }

  @Test
  void withoutAMonitorUser() {
    assertCallsFailUntilTheUserExists(wrongPassword());
  }

  @Test
  void withSentinelsAndNoListOfNodes() {
    try (LocalMonitors monitors =
        LocalMonitors.start(stage.servers(), stage.group(), Stage.DOWN_AFTER)) {
      RedisFailoverClient.Builder builder =
          RedisFailoverClient.builder()
              .sentinels(monitors.addresses().toArray(NodeAddress[]::new))
              .callTimeout(Duration.ofMinutes(5))
              .settings(Map.of("user", "app", "password", "hush"));
      assertRejected(() -> builder.startTimeout(Duration.ofSeconds(3)).build().close());
      assertCallsFailUntilTheUserExists(builder);
    }
  }

  private void assertCallsFailUntilTheUserExists(RedisFailoverClient.Builder builder) {
    try (RedisFailoverClient client = builder.startTimeout(Duration.ZERO).build()) {
      assertRejected(() -> client.set("k", "v"));
      assertRejected(() -> client.get("k"));
      client.settings().readFrom(ReadFrom.REPLICA);
      assertRejected(() -> client.get("k"));
      await()
          .until(client::health, h -> !h.isServing() && h.reasons().get(0).contains("WRONGPASS"));
      assertThat(client.health().reasons())
          .noneMatch(r -> r.contains("settle") || r.contains("Replicas serve"));

      allow("app");

      await().until(client::health, h -> h.status() == HealthStatus.UP);
      assertThat(client.set("k", "v")).isEqualTo("OK");
    }
  }

  private static void assertRejected(Runnable call) {
    assertTimeoutPreemptively(
        Waits.DEFAULT,
        () ->
            assertThatThrownBy(call::run)
                .isInstanceOfAny(
                    MasterUnavailableException.class, ReplicaUnavailableException.class)
                .hasMessageContaining("WRONGPASS")
                .hasMessageNotContaining("hush"));
  }
}
