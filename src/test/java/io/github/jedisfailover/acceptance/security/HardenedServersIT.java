package io.github.jedisfailover.acceptance.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.health.HealthStatus;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.Readiness;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The servers use {@code rename-command} to disable or rename commands that monitors use. */
class HardenedServersIT {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private final RedisServers servers = RedisServers.open();

  private RedisGroup group(String... renamed) {
    List<String> arguments = new ArrayList<>();
    for (String pair : renamed) {
      String[] names = pair.split("=", -1);
      arguments.addAll(List.of("--rename-command", names[0], names[1]));
    }
    RedisNode master = servers.start(arguments.toArray(String[]::new));
    arguments.addAll(List.of("--replicaof", "127.0.0.1", Integer.toString(master.port())));
    String[] replica = arguments.toArray(String[]::new);
    RedisGroup group =
        new RedisGroup(List.of(master, servers.start(replica), servers.start(replica)));
    group.awaitInSync(master);
    return group;
  }

  private LocalMonitors monitors(RedisGroup group, Consumer<MonitorConfig.Builder> more) {
    return LocalMonitors.builder(servers)
        .settings((config, voter) -> more.accept(config))
        .start()
        .watch(LocalMonitors.NAME, group)
        .awaitAgreement(group, group.master());
  }

  private static RedisFailoverClient client(RedisGroup group, LocalMonitors monitors) {
    return RedisFailoverClient.builder()
        .masterName(LocalMonitors.NAME)
        .nodes(group.addresses())
        .monitor(monitors.observer())
        .callTimeout(LIMIT)
        .build();
  }

  private static void awaitReason(RedisFailoverClient client, String... words) {
    await()
        .untilAsserted(
            () ->
                assertThat(client.health().reasons())
                    .anySatisfy(reason -> assertThat(reason).contains(words)));
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"CONFIG", "SLAVEOF"})
  void failoverWorksWithConfigOrSlaveofDisabled(String command) {
    RedisGroup group = group(command + "=");
    try (servers;
        LocalMonitors monitors = monitors(group, config -> {});
        RedisFailoverClient client = client(group, monitors)) {
      client.set("order", "paid");
      if (command.equals("CONFIG")) {
        awaitReason(client, "do not know CONFIG REWRITE", "rename-command CONFIG");
      }
      group.master().kill();
      assertThat(client.set("order", "sent")).isEqualTo("OK");
    }
  }

  @Test
  void healthReportsInAdvanceThatFailoverIsImpossible() {
    RedisGroup group = group("SLAVEOF=", "REPLICAOF=");
    try (servers;
        LocalMonitors monitors = monitors(group, config -> {});
        RedisFailoverClient client = client(group, monitors)) {
      awaitReason(client, "do not know SLAVEOF", "can be neither promoted");
      assertThat(client.health().status()).isEqualTo(HealthStatus.DEGRADED);
    }
  }

  @Test
  void failoverWorksIfTheRenamedCommandsAreConfigured() {
    RedisGroup group = group("SLAVEOF=follow", "REPLICAOF=", "CONFIG=settings");
    try (servers;
        LocalMonitors monitors =
            monitors(
                group,
                config ->
                    config.renameCommand("slaveof", "follow").renameCommand("CONFIG", "settings"));
        RedisFailoverClient client = client(group, monitors)) {
      Readiness.await(group, monitors);
      Readiness.await(group, client); // Its health has no complaint about the renamed commands.
      group.master().kill();
      assertThat(client.set("order", "sent")).isEqualTo("OK");
    }
  }
}
