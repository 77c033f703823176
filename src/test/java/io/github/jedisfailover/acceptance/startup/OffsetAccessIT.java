package io.github.jedisfailover.acceptance.startup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Callers;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.RealSentinels;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.exceptions.JedisAccessControlException;

/** With our monitors, a client starts only if its user can read each node's replication offset. */
class OffsetAccessIT {
  private static final Map<String, String> APP = Map.of("user", "app", "password", "hush");
  private static final Map<String, String> MONITOR =
      Map.of("monitorUser", "monitor", "monitorPassword", "hush");
  private static final String RULE = "ACL SETUSER app +info";
  private static final String WAY_OUT = "'durability' to async";
  private static final Duration BRIEF = Duration.ofSeconds(3);

  @ParameterizedTest(name = "node {0}")
  @ValueSource(ints = {0, 2})
  void aUserWithoutInfoOnOneNodeStopsTheStartUntilTheNamedRuleIsAdded(int index) {
    try (ElectionStage stage = new ElectionStage(2)) {
      RedisFailoverClient.Builder builder = withUsers(stage, "+@all");
      RedisNode strict = stage.group().nodes().get(index);
      create(strict, "app", "-@dangerous");

      assertThatThrownBy(() -> builder.build().close())
          .isInstanceOf(MasterUnavailableException.class)
          .hasCauseInstanceOf(JedisAccessControlException.class)
          .hasMessageContainingAll("node " + strict.address() + " denies INFO", RULE, WAY_OUT);
      assertThat(stage.group().master().command("INFO", "keyspace").toString())
          .doesNotContain("db");

      create(strict, "app", "+info");
      assertWrites(builder);
    }
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"127.0.0.1", "localhost"})
  void aUserThatExistsOnlyOnTheMasterStopsTheStart(String host) {
    try (ElectionStage stage = new ElectionStage(2)) {
      RedisFailoverClient.Builder builder = withUsers(stage, "+@all");
      List<RedisNode> replicas = stage.group().replicas();
      replicas.forEach(node -> node.command("ACL", "DELUSER", "app"));
      builder.nodes(
          stage.group().nodes().stream().map(n -> host + ":" + n.port()).toArray(String[]::new));

      assertThatThrownBy(() -> builder.startTimeout(BRIEF).build().close())
          .hasMessageContainingAll(
              "node " + host + ":" + replicas.get(0).port() + " rejects the login", RULE, WAY_OUT);
    }
  }

  @Test
  void aUserThatTheMonitorSharesIsReportedToo() {
    try (ElectionStage stage = new ElectionStage(2)) {
      List<RedisNode> replicas = stage.group().replicas();
      create(stage.group().master(), "app", "+@all");
      RedisFailoverClient.Builder builder = stage.builder().settings(APP).startTimeout(BRIEF);

      assertThatThrownBy(() -> builder.build().close())
          .hasMessageContainingAll("WRONGPASS", "does not replicate users", "+info")
          .hasMessageFindingMatch(replicas.get(0).address() + "|" + replicas.get(1).address());

      stage.group().nodes().forEach(node -> create(node, "app", "+@all", "-@dangerous"));
      assertThatThrownBy(() -> builder.build().close())
          .hasMessageContainingAll("denies INFO", "ACL SETUSER", "+info");
    }
  }

  @Test
  void theStartWaitsForAUserThatIsStillBeingCreatedOnAReplica() throws Exception {
    try (ElectionStage stage = new ElectionStage(2);
        Callers callers = new Callers()) {
      RedisFailoverClient.Builder builder = withUsers(stage, "+@all");
      RedisNode late = stage.group().replicas().get(1);
      late.command("ACL", "DELUSER", "app");

      Future<RedisFailoverClient> start = callers.submit(builder::build);
      await().until(() -> start.isDone() || !((List<?>) late.command("ACL", "LOG")).isEmpty());
      callers.stayBlocked(start);
      create(late, "app", "+@all");

      try (RedisFailoverClient client = Waits.resultOf(start)) {
        assertThat(client.incr("n")).isOne();
      }
    }
  }

  @Test
  void aClientThatOnlyReadsStartsWithAsync() {
    try (ElectionStage stage = new ElectionStage(2)) {
      RedisFailoverClient.Builder builder = withUsers(stage, "+@read", "+@connection");
      assertThatThrownBy(() -> builder.build().close()).hasMessageContaining(WAY_OUT);

      try (RedisFailoverClient client = builder.settings(Map.of("durability", "async")).build()) {
        assertThat(client.get("key")).isNull();
      }
    }
  }

  @Test
  void twoSectionsOfInfoSuffice() {
    try (ElectionStage stage = new ElectionStage(2)) {
      assertWrites(withUsers(stage, "+incr", "+ping", "+info|server", "+info|replication"));
    }
  }

  @ParameterizedTest(name = "frozen: {0}")
  @ValueSource(booleans = {false, true})
  void aReplicaThatIsDownDoesNotStopTheStart(boolean frozen) {
    try (ElectionStage stage = new ElectionStage(2)) {
      RedisFailoverClient.Builder builder = withUsers(stage, "+@all");
      RedisNode down = stage.group().replicas().get(0);
      stage.awaitHealthy(stage.client());
      if (frozen) {
        down.freeze();
      } else {
        down.kill();
      }

      assertWrites(builder);
    }
  }

  @Test
  void anotherServerAtAConfiguredAddressDoesNotStopTheStart() {
    try (ElectionStage stage = new ElectionStage(2)) {
      RedisFailoverClient.Builder builder = withUsers(stage, "+@all");
      RedisNode gone = stage.group().replicas().get(0);
      // The default user could log in to the other server, and would make it a replica.
      stage.awaitHealthy(stage.client(MONITOR));
      gone.kill();
      stage.servers().start(gone.address());

      assertWrites(builder);
    }
  }

  @Test
  void aClientOfVotersIsCheckedToo() {
    try (Stage stage = Stage.open(2)) {
      RedisNode strict = stage.group().replicas().get(1);
      createEverywhere(stage.group(), "app", "+@all");
      create(strict, "app", "-@dangerous");

      assertThatThrownBy(() -> stage.builder("late").settings(APP).build().close())
          .hasMessageContainingAll("node " + strict.address() + " denies INFO", RULE);
    }
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"sentinels", "staticNodes", "one server"})
  void otherModesStartWithoutInfo(String mode) {
    try (ElectionStage stage = new ElectionStage(2)) {
      RedisGroup group = stage.group();
      createEverywhere(group, "app", "+@all", "-@dangerous", "+role");
      RedisFailoverClient.Builder builder =
          RedisFailoverClient.builder().nodes(group.addresses()).settings(APP);
      if ("sentinels".equals(mode)) {
        try (RealSentinels sentinels = RealSentinels.start(stage.servers(), group, "")) {
          builder.masterName(LocalMonitors.NAME);
          assertWrites(builder.sentinels(sentinels.addresses().toArray(NodeAddress[]::new)));
        }
      } else if ("staticNodes".equals(mode)) {
        assertWrites(builder.staticNodes());
      } else {
        assertWrites(builder.nodes(group.master().address()));
      }
    }
  }

  private static RedisFailoverClient.Builder withUsers(ElectionStage stage, String... rules) {
    createEverywhere(stage.group(), "monitor", "+@all");
    createEverywhere(stage.group(), "app", rules);
    return stage.builder().settings(APP).settings(MONITOR);
  }

  private static void assertWrites(RedisFailoverClient.Builder builder) {
    try (RedisFailoverClient client = builder.build()) {
      assertThat(client.incr("n")).isOne();
    }
  }

  private static void createEverywhere(RedisGroup group, String user, String... rules) {
    group.nodes().forEach(node -> create(node, user, rules));
  }

  private static void create(RedisNode node, String user, String... rules) {
    Stream<String> login = Stream.of("SETUSER", user, "on", ">hush", "~*", "allchannels");
    node.command("ACL", Stream.concat(login, Stream.of(rules)).toArray(String[]::new));
  }
}
