package io.github.jedisfailover.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.config.ListenerConfig;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.internal.monitor.election.register.ElectionChannels;
import io.github.jedisfailover.internal.program.cli.Printed;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.JedisClientConfig;

/** The ACL users of the security page can do their jobs, and Redis denies them nothing. */
@Tag("deploy")
class SecurityPageIT {
  private static final String PORT_PASSWORD = "monitor-port-secret";

  private final RedisServers servers = RedisServers.open();
  private RedisGroup group;
  private LocalMonitors monitors;

  /** Returns the name and rules from a page's command or ACL file. */
  static String rules(String page, String keyword, String user) {
    return PageCommands.read(Path.of("src/site/markdown", page))
        .lines()
        .filter(line -> line.startsWith(keyword + " " + user + " on "))
        .findFirst()
        .orElseThrow()
        .substring(keyword.length() + 1);
  }

  private void startNodes(String monitor) {
    assumeFalse(servers.binary().version().toString().startsWith("6."), "the lines need Redis 7");
    group = servers.group(2);
    List<String> users =
        List.of(
            monitor,
            rules("security.md", "ACL SETUSER", "app"),
            rules("security.md", "user", "operator"));
    for (String user : users) {
      group.nodes().forEach(node -> node.command("ACL", ("SETUSER " + user).split(" ")));
    }
  }

  private void startVoters() {
    startNodes(rules("voters.md", "ACL SETUSER", "monitor"));
    ListenerConfig port = ListenerConfig.builder().requirePass(PORT_PASSWORD).build();
    monitors =
        LocalMonitors.builder(servers)
            .downAfter(Duration.ofSeconds(5))
            .settings(
                (config, voter) -> config.listener(port).credentials("monitor", "monitor-secret"))
            .start();
    FailoverConfig asApplication =
        FailoverConfig.builder().nodes(group.addresses()).clientConfig(user("app")).build();
    monitors.voters().forEach(voter -> voter.watch(asApplication));
    monitors.awaitAgreement(group, group.master());
  }

  @AfterEach
  void stop() {
    if (monitors != null) {
      monitors.close();
    }
    servers.close();
  }

  private static JedisClientConfig user(String name) {
    return DefaultJedisClientConfig.builder().user(name).password(name + "-secret").build();
  }

  @Test
  void theCommandsAlsoWorkForAUserThatHasAllChannels() {
    RedisNode node = servers.start();
    for (String user :
        List.of(
            rules("security.md", "ACL SETUSER", "app"),
            rules("voters.md", "ACL SETUSER", "monitor"))) {
      node.command("ACL", "SETUSER", user.split(" ")[0], "allchannels");
      assertThat(node.command("ACL", ("SETUSER " + user).split(" "))).isEqualTo("OK");
    }
  }

  @Test
  void theUsersWorkWithNodeElection() {
    String rules = rules("security.md", "user", "monitor");
    assertThat(rules)
        .isEqualTo(
            "monitor on >monitor-secret resetchannels "
                + ElectionChannels.ACL_RULES
                + " +function|kill &__jedis_failover__:leader");
    startNodes(rules);
    MonitorConfig monitor =
        MonitorConfig.builder()
            .election(ElectionMode.NODES)
            .credentials("monitor", "monitor-secret")
            .downAfter(Duration.ofSeconds(5))
            .build();
    try (RedisFailoverClient redis = application().monitor(monitor).build()) {
      use(redis, 1);
      await()
          .untilAsserted(
              () ->
                  assertThat(
                          Printed.here(
                                  Map.of("JEDIS_FAILOVER_PASSWORD", "operator-secret"),
                                  "doctor",
                                  "--user",
                                  "operator",
                                  "--nodes",
                                  group.master().toString())
                              .out())
                      .contains("examined")
                      .doesNotContain(
                          "NOPERM",
                          "settings-unseen",
                          "election-unseen",
                          "no-leader",
                          "failover-limited",
                          "failover-prevented"));
      RedisNode first = group.master();
      group.nodes().forEach(node -> assertThat(denials(node)).isEmpty());
      first.kill();
      RedisNode second = group.awaitMasterOtherThan(first);
      await().until(() -> Stage.knows(redis.topology(), second));
      use(redis, 2);
      assertThat(denials(second)).isEmpty();
    }
  }

  private RedisFailoverClient.Builder application() {
    return RedisFailoverClient.builder()
        .nodes(group.addresses())
        .clientConfig(user("app"))
        .startTimeout(Duration.ofSeconds(60))
        .callTimeout(Duration.ofSeconds(60));
  }

  @Test
  void theUsersWorkThroughASwitchoverAndAFailover() {
    startVoters();
    try (RedisFailoverClient redis = application().monitor(monitors.first()).build()) {
      use(redis, 1);
      assertThat(operator("status").out()).contains("master");
      // A monitor that was asked before it watched the group counts as a voter a second later.
      await()
          .untilAsserted(
              () ->
                  assertThat(operator("doctor").out())
                      .contains("examined")
                      .doesNotContain(
                          "NOPERM", "settings-unseen", "failover-limited", "failover-prevented"));
      assertThat(operator("settle").out()).contains("Nothing was changed");

      RedisNode first = group.master();
      await().untilAsserted(() -> assertThat(operator("switchover").status()).isZero());
      RedisNode second = group.awaitMasterOtherThan(first);
      monitors.awaitAgreement(group, second);
      use(redis, 2);
      group.nodes().forEach(node -> assertThat(denials(node)).isEmpty());

      second.kill();
      monitors.awaitAgreement(group, group.awaitMasterOtherThan(second));
      use(redis, 3);
      assertThat(denials(group.master())).isEmpty();
    }
  }

  @Test
  void theMonitorsPortRejectsAnOperatorWithoutThePassword() {
    startVoters();
    Printed status = Printed.here("status", "--sentinels", monitors.addresses().get(0).toString());

    assertThat(status.status()).isEqualTo(3);
    assertThat(status.out() + status.err()).contains("NOAUTH");
  }

  private static void use(RedisFailoverClient redis, long round) {
    assertThat(redis.incr("rounds")).isEqualTo(round);
    assertThat(redis.durable().del("missing")).isZero();
    assertThat(redis.get("rounds")).isEqualTo(Long.toString(round));
    redis.transact(t -> t.del("other"));
  }

  private Printed operator(String command) {
    return Printed.here(
        Map.of(
            "JEDIS_FAILOVER_PASSWORD",
            "operator-secret",
            "JEDIS_FAILOVER_SENTINEL_PASSWORD",
            PORT_PASSWORD),
        command,
        "--user",
        "operator",
        "--sentinels",
        monitors.addresses().get(0).toString());
  }

  /** Returns each denied command as "user command", except those that the page calls optional. */
  private static List<String> denials(RedisNode node) {
    List<String> denied = new ArrayList<>();
    for (Object entry : (List<?>) node.command("ACL", "LOG", "128")) {
      List<?> fields = (List<?>) entry;
      denied.add(
          fields.get(fields.indexOf("username") + 1)
              + " "
              + fields.get(fields.indexOf("object") + 1));
    }
    denied.removeIf(
        d -> d.matches(".*monitor (config.[gs]et|function.kill)|app select|\\S+ client.setinfo"));
    return denied;
  }
}
