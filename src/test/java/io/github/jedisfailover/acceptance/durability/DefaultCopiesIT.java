package io.github.jedisfailover.acceptance.durability;

import static io.github.jedisfailover.acceptance.fixture.ElectionStage.eventually;
import static io.github.jedisfailover.acceptance.fixture.ElectionStage.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.testing.RedisNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.exceptions.JedisException;

/** With node election, {@code copies} and the replicas that count follow the members. */
class DefaultCopiesIT {
  private static final String KEY = "orders";
  private static final Map<String, String> ASYNC = Map.of("durability", "async");

  private ElectionStage stage;

  @AfterEach
  void close() {
    stage.close();
  }

  @ParameterizedTest
  @CsvSource({"2,1", "4,2"})
  void aNewGroupSurvivesACrashDirectlyAfterItsFirstWrite(int replicas, int copies) {
    stage = new ElectionStage(replicas);
    RedisNode master = stage.group().master();
    RedisFailoverClient client = stage.client();

    assertThat(client.incr(KEY)).isOne();
    assertThat(copies()).isEqualTo(copies);
    master.kill();

    assertThat(client.incr(KEY)).isEqualTo(2);
  }

  @Test
  void aMonitorConfigWithoutCopiesHasTheDefaultToo() {
    stage = new ElectionStage(2);
    try (RedisFailoverClient client =
        RedisFailoverClient.builder()
            .nodes(stage.group().addresses())
            .monitor(MonitorConfig.builder().build())
            .build()) {
      stage.awaitHealthy(client);
      assertThat(copies()).isOne();
    }
  }

  @ParameterizedTest
  @CsvSource({"0", "1", "3"})
  void anExplicitValueOverridesTheDefault(int copies) {
    stage = new ElectionStage(4);
    RedisFailoverClient client = stage.client(Map.of("copies", copies));
    stage.awaitHealthy(client);

    assertThat(client.incr(KEY)).isOne();
    assertThat(copies()).isEqualTo(copies);
  }

  @Test
  void aClientThatJoinsAnAsyncGroupRaisesItsCopies() {
    stage = new ElectionStage(2);
    RedisFailoverClient leader = stage.client(ASYNC);
    stage.awaitHealthy(leader);
    assertThatThrownBy(() -> leader.durable().incr(KEY))
        .isInstanceOf(MasterUnavailableException.class)
        .hasMessageContaining("'copies'");
    assertThat(copies()).isZero();

    RedisFailoverClient joined = stage.client();

    assertThat(joined.incr(KEY)).isOne();
    eventually().until(() -> copies() == 1);
    stage.awaitHealthy(leader, joined);
    assertThat(leader.durable().incr(KEY)).isEqualTo(2);
  }

  @Test
  void aChangeOfTheDurabilityAtRuntimeAsksForTheDefault() {
    stage = new ElectionStage(2);
    RedisFailoverClient client = stage.client(ASYNC);
    stage.awaitHealthy(client);

    client.settings().durability(Durability.REPLICATED);

    assertThat(client.incr(KEY)).isOne();
    eventually().until(() -> copies() == 1);
    // A leader of 0.10.0 applies this channel.
    eventually().until(() -> subscribers("__jedis_failover__:copies:1") == 1);

    client.settings().durability(Durability.ASYNC);
    eventually().until(() -> subscribers("__jedis_failover__:copies:1") == 0);
  }

  @Test
  void aReplicaForReportsAcknowledgesNothingAndIsNotPromoted() {
    stage = new ElectionStage(3);
    RedisNode master = stage.group().master();
    List<RedisNode> members = stage.group().replicas().subList(0, 2);
    RedisNode reports = stage.group().replicas().get(2);
    reports.command("CONFIG", "SET", "replica-priority", "0");
    try (RedisFailoverClient client = clientOf(master, members)) {
      client.set(KEY, "acknowledged");
      eventually().until(() -> record(master).group().nodes().level().size() == 3);
      for (RedisNode member : members) {
        member.command("CONFIG", "SET", "masterauth", "wrong");
        member.command("CLIENT", "KILL", "TYPE", "master");
      }

      assertThatThrownBy(() -> client.within(Duration.ofSeconds(1)).set(KEY, "unconfirmed"))
          .isInstanceOf(JedisException.class);

      master.command("SET", "ahead", "1");
      eventually().until(() -> reports.command("GET", "ahead") != null);
      master.kill();
      members.forEach(member -> member.command("CONFIG", "SET", "masterauth", ""));

      assertThat(client.setGet(KEY, "next")).isEqualTo("acknowledged");
      assertThat(stage.group().master()).isIn(members);
    }
  }

  @Test
  void aReplicaForReportsThatFailsWithTheMasterBlocksNoFailover() {
    stage = new ElectionStage(3);
    RedisNode master = stage.group().master();
    RedisNode reports = stage.group().replicas().get(2);
    try (RedisFailoverClient client = clientOf(master, stage.group().replicas().subList(0, 2))) {
      client.incr(KEY);
      eventually().until(() -> record(master).group().replicas().contains(reports.address()));

      master.freeze();
      reports.kill();
      master.kill();

      assertThat(client.incr(KEY)).isEqualTo(2);
    }
  }

  @Test
  void fiveNodesSurviveTheMasterAfterOneReplica() {
    stage = new ElectionStage(4);
    RedisNode master = stage.group().master();
    RedisFailoverClient client = stage.client();
    stage.awaitHealthy(client);
    RedisNode down = stage.group().replicas().get(0);
    down.kill();
    client.incr(KEY);
    eventually().until(() -> !record(master).group().attached().contains(down.address()));

    master.kill();

    assertThat(client.incr(KEY)).isEqualTo(2);
  }

  private RedisFailoverClient clientOf(RedisNode master, List<RedisNode> replicas) {
    return stage
        .builder()
        .nodes(master.address(), replicas.get(0).address(), replicas.get(1).address())
        .build();
  }

  private long subscribers(String channel) {
    return (Long) ((List<?>) stage.group().master().command("PUBSUB", "NUMSUB", channel)).get(1);
  }

  /** Returns the number that the leader applies to the group. */
  private int copies() {
    return record(stage.group().master()).copies();
  }
}
