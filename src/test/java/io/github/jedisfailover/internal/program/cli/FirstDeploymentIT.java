package io.github.jedisfailover.internal.program.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.health.HealthReport;
import io.github.jedisfailover.health.HealthStatus;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three monitors are configured, none has saved state, and at least one never starts. */
@Tag("programs")
class FirstDeploymentIT {
  private static final String NO_FAILOVER = "No failover is possible";

  private final RedisServers servers = RedisServers.open();
  private final RedisGroup group = servers.group(2);
  private final List<RedisFailoverClient> clients = new ArrayList<>();
  private final NodeAddress[] monitors =
      Stream.generate(() -> servers.ports().any(RedisServers.LOOPBACK))
          .limit(3)
          .map(port -> new NodeAddress(RedisServers.LOOPBACK, port))
          .toArray(NodeAddress[]::new);

  @AfterEach
  void close() {
    clients.forEach(RedisFailoverClient::close);
    servers.close();
  }

  @Test
  void twoOfThreeReportWhyNoFailoverIsPossibleAndWhenItIs() {
    RedisFailoverClient client = start(0);
    start(1);

    eventually(
        () -> {
          assertThat(client.health().reasons())
              .anyMatch(r -> r.startsWith("0 of 3 monitors can vote") && r.contains(NO_FAILOVER))
              .anyMatch(r -> r.contains("(this JVM) cannot vote: it has no saved state"));
          assertThat(run("status")).contains("without saved state", NO_FAILOVER, "-> Start");
          assertThat(run("doctor", "--sample=0"))
              .contains("DANGER votes-withheld", "DANGER failover-prevented")
              .doesNotContain("Enough other monitors");
        });

    eventually(
        () -> {
          assertThat(client.health().reasons())
              .anyMatch(r -> r.startsWith("2 of 3 monitors can vote"))
              .noneMatch(r -> r.contains("cannot vote") || r.contains(NO_FAILOVER));
          assertThat(run("status")).contains("Enough other monitors").doesNotContain(NO_FAILOVER);
          assertThat(run("doctor", "--sample=0"))
              .doesNotContain("votes-withheld", "failover-prevented");
        });
    RedisNode old = group.master();
    old.kill();
    assertThat(client.set("order", "paid")).isEqualTo("OK");
    assertThat(group.awaitMasterOtherThan(old).command("GET", "order")).isEqualTo("paid");
  }

  @Test
  void oneOfThreeIsNeverUpAndClaimsNoContactWithTheOthers() {
    RedisFailoverClient client = start(0);

    HealthReport first = client.health();
    assertThat(first.status()).as("%s", first).isEqualTo(HealthStatus.DEGRADED);
    assertThat(first.reasons()).anyMatch(r -> r.contains("failover is possible"));

    eventually(
        () ->
            assertThat(client.health().reasons())
                .contains(neverSeen(monitors[1]), neverSeen(monitors[2])));
  }

  private static String neverSeen(NodeAddress monitor) {
    return "Monitor "
        + monitor
        + " is unreachable (no report on the group since the monitor in this JVM started). Start"
        + " the application that hosts it, or check the firewall.";
  }

  private RedisFailoverClient start(int own) {
    RedisFailoverClient client =
        RedisFailoverClient.builder()
            .nodes(group.addresses())
            .monitor(
                MonitorConfig.builder()
                    .voters(monitors)
                    .listen(monitors[own])
                    .stateDirectory(servers.scratch("monitor-" + own))
                    .downAfter(Duration.ofSeconds(2))
                    .build())
            .callTimeout(Duration.ofSeconds(60))
            .build();
    clients.add(client);
    return client;
  }

  private String run(String... command) {
    String[] arguments =
        Stream.concat(Stream.of(command), Stream.of("--monitors", monitors[0].toString()))
            .toArray(String[]::new);
    return Printed.here(arguments).ends(Exit.FINDINGS).out().replaceAll("\\s+", " ");
  }

  private static void eventually(ThrowingRunnable assertion) {
    await().pollInterval(Duration.ofMillis(250)).untilAsserted(assertion);
  }
}
