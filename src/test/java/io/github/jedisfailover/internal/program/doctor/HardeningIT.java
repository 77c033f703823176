package io.github.jedisfailover.internal.program.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.internal.program.cli.Printed;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.LogLines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** {@code doctor} finds missing hardening on real servers, and names the checks that it skips. */
class HardeningIT {
  @Test
  void aNodeThatCannotSaveItsStateIsLoggedAndFound() throws IOException {
    try (LogLines log = LogLines.from(Level.INFO);
        ElectionStage stage = new ElectionStage(2)) {
      RedisNode master = stage.group().master();
      RedisNode broken = stage.group().replicas().get(0);
      // Permissions would not stop a server that runs as root.
      Path file = Path.of(broken.info("server").get("config_file"));
      Files.delete(file);
      Files.createDirectory(file);
      stage.awaitHealthy(stage.client(Map.of("downAfter", "30s", "unreachableAfter", "off")));

      await()
          .untilAsserted(
              () -> {
                assertThat(doctor(master, "").out())
                    .containsIgnoringWhitespaces("NOTE state-unsaved " + broken + " The election")
                    .contains(
                        "NOTE unreachable-after-unset", "Not checked:", "start-role:", "dns-cache:")
                    .doesNotContain("config-writable");
                assertThat(log.with("has saved the election state on " + master)).hasSize(1);
                assertThat(log.with("CONFIG REWRITE failed on " + broken))
                    .singleElement()
                    .asString()
                    .contains("Is a directory");
              });
      assertThat(log.with("has saved the election state on " + broken)).isEmpty();

      String found = String.join(",", values(doctor(master, "", "--json"), "findings", "rule"));
      await()
          .untilAsserted(
              () ->
                  assertThat(
                          values(
                              doctor(master, "", "--json", "--fail-on=note", "--ignore=" + found)
                                  .ends(Exit.FINE),
                              "unchecked",
                              "measure"))
                      .containsExactly(
                          "start-role", "replication-user", "dns-cache", "unreachable-after"));
    }
  }

  @Test
  void aPasswordThatARewriteOverridesIsFoundButNotPrinted() {
    try (RedisServers servers = RedisServers.open()) {
      RedisNode node = servers.start();
      try (Jedis admin = new Jedis(node.address().host(), node.port())) {
        admin.configSet("requirepass", "new-sécret");
        assertThat(doctor(node, "new-sécret").out())
            .contains("no-replica")
            .doesNotContain("requirepass-ignored", "default-user");

        // A rewritten 'user default' line has this effect at the next start.
        admin.aclSetUser("default", "resetpass", ">old-sécret");
        assertThat(doctor(node, "old-sécret", "--json").out())
            .contains("requirepass-ignored")
            .doesNotContain("cret")
            .doesNotContainPattern("[0-9a-f]{64}");

        admin.aclSetUser("viewer", "on", ">view", "+info", "+client", "+ping");
        assertThat(values(doctor(node, "view", "--user=viewer", "--json"), "unchecked", "measure"))
            .containsExactly("server-settings", "default-user", "clocks", "monitors");
      }
    }
  }

  @Test
  void theFindingsAboutALocalGroupConcernProductionAndKeepTheExitStatus() {
    try (RedisServers servers = RedisServers.open()) {
      RedisNode node = servers.start();

      Printed text = doctor(node, "");

      assertThat(text.out()).containsIgnoringWhitespaces("the findings concern production");
      assertThat(text.status()).isOne();
      assertThat(doctor(node, "", "--json").out()).doesNotContain("loopback addresses");
    }
  }

  @Test
  void connectionsNearTheLimitAreFound() {
    List<Jedis> idle = new ArrayList<>();
    try (RedisServers servers = RedisServers.open()) {
      RedisNode node = servers.start("--maxclients", "40");
      assertThat(doctor(node, "").out())
          .doesNotContain("maxclients")
          .contains("Start an application with these nodes");
      for (int i = 0; i < 32; i++) {
        idle.add(new Jedis(node.address().host(), node.port()));
        idle.get(i).ping();
      }
      assertThat(doctor(node, "").out()).contains("NOTE maxclients-near", "of its 40 connections");
    } finally {
      idle.forEach(Jedis::close);
    }
  }

  private static Printed doctor(RedisNode node, String password, String... options) {
    List<String> words =
        new ArrayList<>(List.of("doctor", "--nodes=" + node, "--sample=0", "--timeout=10s"));
    words.addAll(List.of(options));
    return Printed.here(Map.of("JEDIS_FAILOVER_PASSWORD", password), words.toArray(String[]::new));
  }

  private static List<String> values(Printed printed, String array, String field) {
    return printed.json().getAsJsonArray(array).asList().stream()
        .map(one -> one.getAsJsonObject().get(field).getAsString())
        .toList();
  }
}
