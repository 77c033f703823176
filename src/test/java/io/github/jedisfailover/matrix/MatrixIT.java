package io.github.jedisfailover.matrix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.testsupport.ChildJvm;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each server that people have runs a few tests in the full tier, and their whole classes with
 * {@code -Pmatrix}; a table says what was run. Those that are not there are skipped; {@code
 * .ci/newer-servers} gets them.
 */
class MatrixIT {
  private static final String HA = "io.github.jedisfailover.";

  /**
   * Failover after SIGKILL, switchover, reads from replicas, transaction, subscription, copies that
   * are counted; and whether a monitor's file may have the server's options.
   */
  private static final List<String> CORE =
      List.of(
          HA + "testing.ReplicatedRedisIT#aKilledMasterIsReplacedAndHealingBringsItBackAsAReplica",
          HA + "testing.ReplicatedRedisIT#aPlannedSwitchGoesWhereItIsTold",
          HA + "acceptance.reads.RoutingIT#writesGoToTheMasterAndReadsTakeTurnsOverTheReplicas",
          HA + "acceptance.calls.TransactionIT#aTransactionBehavesAsInJedis",
          HA
              + "acceptance.calls.SubscriptionIT#goesOnAtTheNextMasterWithAllChannelsAndTellsTheGap"
              + "(redis.clients.jedis.RedisProtocol)",
          HA + "acceptance.durability.DurableWritesIT#withoutCopiesNothingIsConfirmed",
          HA + "acceptance.durability.DurableQueueIT",
          HA + "acceptance.cache.CachedRepliesIT",
          HA + "internal.client.routing.AlwaysReplicatedWritesIT",
          HA + "internal.program.sentinel.conf.ServerOptionsIT");

  /** The same at length, the data rules, and what the servers say of their commands. */
  private static final List<String> ALL =
      Stream.of(
              "testing.ReplicatedRedisIT",
              "acceptance.failover.SwitchoverIT",
              "acceptance.safety.EmptiedMasterIT",
              "acceptance.safety.ChangedByPeopleIT",
              "acceptance.failover.FailoverIT",
              "acceptance.reads.RoutingIT",
              "acceptance.reads.FollowingReadsIT",
              "acceptance.cache.CachedRepliesIT",
              "acceptance.cache.CacheConsistencyIT",
              "acceptance.cache.CacheFaultsIT",
              "acceptance.cache.CacheBarrierIT",
              "acceptance.cache.JedisCacheContractIT",
              "acceptance.durability.DurableDoorsIT",
              "acceptance.durability.DurableWritesIT",
              "acceptance.durability.DurableQueueIT",
              "acceptance.safety.AtMostOnceIT",
              "acceptance.calls.PipelineIT",
              "matrix.EachDoorIT",
              "acceptance.calls.TransactionIT",
              "acceptance.calls.SubscriptionIT",
              "internal.monitor.link.RoleChangeIT",
              "internal.program.sentinel.conf.ServerOptionsIT",
              "internal.client.routing.ServerFlagsIT",
              "internal.client.routing.SideEffectsIT",
              "acceptance.pools.SharedConnectionsIT#withoutCopiesNoneOfABatchIsConfirmed",
              "internal.client.routing.AlwaysReplicatedWritesIT")
          .map(HA::concat)
          .toList();

  /** Tests that older servers skip, by the server that runs them. */
  private static final Map<String, List<String>> NEWER_FEATURES =
      Map.of(
          "Redis 8.8",
              List.of(
                  HA + "acceptance.cache.JedisCacheContractIT",
                  HA + "acceptance.cache.CachedHashFieldsIT"),
          "Valkey 9.1",
              List.of(
                  HA + "acceptance.cache.CachedHashFieldsIT",
                  HA
                      + "acceptance.observers.SentinelObserverIT"
                      + "#aSwitchoverLosesNothingWhereTheyCanCoordinateIt"));

  private static final List<Outcome> OUTCOMES = new ArrayList<>();

  @TempDir static Path scratch;

  /** Each way into the library that a Jedis has; the other tests know Jedis 8 only. */
  private static final List<String> DOORS =
      List.of(HA + "matrix.EachDoorIT", HA + "matrix.SharingIT");

  private static final boolean WHOLE = Boolean.getBoolean("matrix.all");

  @TestFactory
  Stream<DynamicTest> passesOn() {
    String classPath = ChildJvm.classPath();
    return Server.all(scratch).stream()
        .map(server -> checked(new Row(server, classPath), testsOn(server)));
  }

  private static List<String> testsOn(Server server) {
    List<String> additional = NEWER_FEATURES.getOrDefault(server.name(), List.of());
    return Stream.concat((WHOLE ? ALL : CORE).stream(), additional.stream()).distinct().toList();
  }

  /** On the newest server that is always there, or on all. */
  @TestFactory
  Stream<DynamicTest> passesWith() {
    return Server.all(scratch).stream()
        .filter(server -> WHOLE || server.name().equals("Redis 7.0"))
        .flatMap(
            server ->
                OtherJedis.classPaths()
                    .map(classPath -> checked(new Row(server, classPath), DOORS)));
  }

  private static DynamicTest checked(Row row, List<String> tests) {
    return DynamicTest.dynamicTest(row.toString(), () -> check(row, tests));
  }

  private static void check(Row row, List<String> tests) throws Exception {
    if (row.server().program().isEmpty()) {
      OUTCOMES.add(Outcome.notRun(row.server()));
    }
    assumeTrue(row.server().program().isPresent(), row.server().missing());
    Outcome outcome = row.run(tests);
    OUTCOMES.add(outcome);
    assertThat(outcome.failures()).isEmpty();
  }

  @AfterAll
  static void table() {
    StringBuilder table = new StringBuilder("\n");
    String format = "%-14s %-8s %-10s %s%n";
    table.append(String.format(format, "SERVER", "JEDIS", "RAN", "RESULT"));
    OUTCOMES.forEach(
        o -> table.append(String.format(format, o.server(), o.jedis(), o.ran(), o.result())));
    System.out.println(table);
  }
}
