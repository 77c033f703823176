package io.github.jedisfailover.acceptance.election;

import static io.github.jedisfailover.acceptance.fixture.ElectionStage.eventually;
import static io.github.jedisfailover.acceptance.fixture.ElectionStage.record;
import static io.github.jedisfailover.acceptance.fixture.ElectionStage.setting;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.internal.monitor.election.register.ElectionChannels;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.testing.Access;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.TlsAccess;
import io.github.jedisfailover.topology.NodeAddress;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.HostAndPort;

/** Node election works with the servers' security settings, or reports why it cannot. */
class ElectionSetupIT {
  private static final String OPERATORS_WORD = "ARM64-COW-BUG";

  @TempDir Path directory;

  private static ElectionStage withArguments(String... arguments) {
    return new ElectionStage(
        Access.OPEN,
        servers -> {
          RedisGroup group =
              new RedisGroup(Stream.generate(() -> servers.start(arguments)).limit(3).toList());
          group.nodes().stream().skip(1).forEach(node -> node.replicaOf(group.nodes().get(0)));
          group.awaitInSync(group.nodes().get(0));
          return group;
        });
  }

  private static void assertSurvivesAKill(ElectionStage stage, RedisFailoverClient client) {
    stage.awaitHealthy(client);
    RedisNode master = stage.group().master();
    client.set("before", "kept");
    stage.group().awaitReplicated();
    master.kill();
    RedisNode next = stage.group().awaitMasterOtherThan(master);
    // A server with two configured addresses may be known by either, so the port identifies it.
    eventually()
        .until(
            () ->
                client
                    .topology()
                    .current()
                    .master()
                    .filter(m -> m.address().port() == next.port())
                    .isPresent());
    assertThat(client.incr("after")).isEqualTo(1);
    assertThat(next.command("GET", "after")).isEqualTo("1");
    assertThat(client.get("before")).isEqualTo("kept");
  }

  @Test
  void fewerThanThreeServersAreRejected() {
    try (ElectionStage stage = new ElectionStage(1)) {
      assertThatThrownBy(stage::client)
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("at least three addresses");

      NodeAddress[] two = stage.group().addresses();
      NodeAddress alias = new NodeAddress("192.0.2.1", two[0].port());
      assertThatThrownBy(
              () ->
                  stage
                      .builder()
                      .nodes(two[0], two[1], alias)
                      .addressMapper(a -> new HostAndPort("127.0.0.1", a.getPort()))
                      .build())
          .isInstanceOf(MasterUnavailableException.class)
          .hasMessageContaining("lead to only 2");
    }
  }

  @Test
  void twoAddressesOfOneServerAreOneMember() {
    try (ElectionStage stage = new ElectionStage(2)) {
      NodeAddress[] nodes = stage.group().addresses();
      NodeAddress alias = new NodeAddress("127.0.0.0", nodes[1].port());
      try (RedisFailoverClient client =
          stage
              .builder()
              .nodes(nodes[0], nodes[1], nodes[2], alias)
              .addressMapper(a -> new HostAndPort("127.0.0.1", a.getPort()))
              .build()) {
        stage.awaitHealthy(client);
        assertThat(record(stage.group().master()).members().all()).hasSize(3);
        assertThat(record(stage.group().master()).term()).isEqualTo(1);
        assertSurvivesAKill(stage, client);
      }
    }
  }

  @Test
  void onlyTheMonitorUserNeedsElectionPermissions() {
    try (ElectionStage stage = new ElectionStage(2)) {
      assumeFalse(stage.servers().binary().version().toString().startsWith("6."), "needs Redis 7");
      acl(stage, "app on >secret ~* +@read +@write +ping +info +role +client|info");
      acl(stage, "monitor on >other " + ElectionChannels.ACL_RULES);
      Map<String, String> app = Map.of("user", "app", "password", "secret");
      Map<String, String> own = new HashMap<>(app);
      own.putAll(Map.of("monitorUser", "monitor", "monitorPassword", "other"));

      assertThatThrownBy(() -> stage.client(app))
          .hasMessageContaining("'monitorPassword' to a separate user")
          .hasMessageContaining("ACL SETUSER <user> " + ElectionChannels.ACL_COMMANDS)
          .hasMessageContaining(ElectionChannels.ACL_CHANNELS);
      for (String missing :
          List.of(
              "-config|set",
              "-client|list",
              "-client|kill",
              "-psubscribe",
              "-publish",
              "-slaveof",
              "resetchannels")) {
        acl(stage, "monitor " + missing);
        assertThatThrownBy(() -> stage.client(own), missing).hasMessageContaining("denies");
        acl(stage, "monitor " + ElectionChannels.ACL_RULES);
      }
      assertThatThrownBy(
              () ->
                  stage.client(
                      Map.of(
                          "monitorUser",
                          "monitor",
                          "monitorPassword",
                          "wrong",
                          "startTimeout",
                          "3s")))
          .hasMessageContaining("rejects the monitor's credentials");
      assertThat(stage.group().nodes()).allSatisfy(node -> assertThat(setting(node)).isEmpty());

      RedisFailoverClient client = stage.client(own);
      stage.awaitHealthy(client);
      client.switchover();
      stage.group().awaitInSync(stage.group().master());
      assertSurvivesAKill(stage, client);
    }
  }

  private static void acl(ElectionStage stage, String rules) {
    stage.group().nodes().forEach(node -> node.command("ACL", ("SETUSER " + rules).split(" ")));
  }

  @Test
  void aDisabledCommandIsReportedAndARenamedOneCanBeConfigured() {
    try (ElectionStage stage = withArguments("--rename-command", "PUBSUB", "p2")) {
      assertThatThrownBy(stage::client).hasMessageContaining("has renamed or disabled PUBSUB");
      stage.awaitHealthy(stage.client(Map.of("renameCommand", "pubsub=p2")));
    }
    try (ElectionStage stage = withArguments("--rename-command", "CLIENT", "")) {
      assertThatThrownBy(stage::client).hasMessageContaining("has renamed or disabled CLIENT");
    }
  }

  @Test
  void failsOverWithTls() {
    assumeTrue(TlsAccess.missing().isEmpty(), "needs a server with TLS");
    try (ElectionStage stage =
        new ElectionStage(
            TlsAccess.create(directory, "ip:127.0.0.1"), servers -> servers.group(2))) {
      assertSurvivesAKill(stage, stage.client(Map.of("downAfter", "10s")));
    }
  }

  @Test
  void theOperatorsValueIsPreservedAndADamagedRegisterIsReplaced() {
    try (ElectionStage stage = new ElectionStage(2);
        LogLines log = LogLines.from(Level.WARN)) {
      RedisNode node = stage.group().replicas().get(0);
      node.command("CONFIG", "SET", Register.SETTING, OPERATORS_WORD + " jedis-failover:1:cut");

      stage.awaitHealthy(stage.client());

      assertThat(log.with("is damaged")).isNotEmpty();
      assertThat(setting(node)).startsWith(OPERATORS_WORD + " jedis-failover:1:");
      assertThat(record(node).master()).isEqualTo(stage.group().master().address());

      node.command("CONFIG", "SET", Register.SETTING, "another");
      eventually().until(() -> setting(node).startsWith("another jedis-failover:1:"));
      assertThat(log.with("Another client has changed")).hasSize(1);
    }
  }

  @Test
  void theNodesOfAnotherGroupAreNeverWritten() {
    try (ElectionStage ours = new ElectionStage(2);
        ElectionStage theirs = new ElectionStage(2)) {
      RedisFailoverClient other = theirs.client();
      ours.awaitHealthy(ours.client());
      theirs.awaitHealthy(other);
      ElectionRecord before = record(theirs.group().master());

      assertThatThrownBy(() -> theirs.builder().masterName("orders").build())
          .hasMessageContaining("belongs to the master name 'mymaster'");

      NodeAddress[] nodes = ours.group().addresses();
      RedisNode foreign = theirs.group().replicas().get(0);
      try (RedisFailoverClient mistaken =
          ours.builder().nodes(nodes[0], nodes[1], nodes[2], foreign.address()).build()) {
        eventually().until(() -> mistaken.health().reasons().isEmpty());
        mistaken.switchover();
        mistaken.set("k", "ours");
        assertThat(ours.group().master().command("GET", "k")).isEqualTo("ours");
      }
      assertThat(record(foreign).groupId()).isEqualTo(before.groupId());
      assertThat(record(foreign).term()).isEqualTo(before.term());
      assertThat(foreign.isReplicaOf(theirs.group().master().address())).isTrue();
    }
  }

  /** Redis 6.2 reads its configuration file in pieces when it rewrites it. */
  @Test
  void theLongestRegisterLeavesTheConfigurationFileUsable() {
    try (RedisServers servers = RedisServers.carried()) {
      RedisNode node = servers.start();
      String longest = "x".repeat(Register.MAX_LENGTH_BEFORE_7);
      for (int i = 0; i < 3; i++) {
        node.command("CONFIG", "SET", Register.SETTING, longest);
        node.command("CONFIG", "REWRITE");
      }
      node.restart();
      assertThat(setting(node)).isEqualTo(longest);
    }
  }

  @Test
  void aRegisterThatLeavesRedis6NoRoomForAFailoverIsReported() {
    try (RedisServers servers = RedisServers.carried()) {
      RedisGroup group = servers.group(2);
      try (RedisFailoverClient client =
          RedisFailoverClient.builder().nodes(group.addresses()).build()) {
        eventually().until(() -> client.health().reasons().isEmpty());
        RedisNode node = group.master();
        // The leader first removes the labels to make room, so they do not count.
        Register found = Register.parse(setting(node));
        Register unlabelled =
            new Register(
                found.kind(),
                "",
                found.runId(),
                found.clientId(),
                found.promised(),
                record(node).withLabels(List.of()));
        String words = "x".repeat(Register.MAX_LENGTH_BEFORE_7 - unlabelled.text().length() - 100);

        node.command("CONFIG", "SET", Register.SETTING, words);

        eventually()
            .untilAsserted(
                () ->
                    assertThat(client.health().reasons())
                        .anyMatch(reason -> reason.contains("close to the length")));
      }
    }
  }

  @Test
  void aRegisterThatRedis6CannotStoreIsNotWritten() {
    try (RedisServers servers = RedisServers.carried()) {
      RedisGroup group = servers.group(2);
      String words = "x".repeat(Register.MAX_LENGTH_BEFORE_7 - 10);
      group.nodes().forEach(node -> node.command("CONFIG", "SET", Register.SETTING, words));

      assertThatThrownBy(() -> RedisFailoverClient.builder().nodes(group.addresses()).build())
          .hasMessageContaining("cannot store the election state")
          .hasMessageContaining("Upgrade to Redis 7");
      assertThat(group.nodes()).allSatisfy(node -> assertThat(setting(node)).isEqualTo(words));
    }
  }
}
