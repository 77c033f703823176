package io.github.jedisfailover.matrix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.testsupport.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs selected tests on each supported server in the full tier, and whole classes with {@code
 * -Pmatrix}. A table shows the results. Missing servers are skipped, and {@code .ci/newer-servers}
 * downloads them.
 */
class MatrixIT {
  private static final String HA = "io.github.jedisfailover.";

  /**
   * These tests cover a crash and a switchover with voters, replica reads, transactions,
   * subscriptions, durable writes, and the server's options in a monitor's file.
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
          HA + "acceptance.durability.DurableWritesIT#anUnreplicatedWriteIsNotAcknowledged",
          HA + "acceptance.durability.DurableQueueIT",
          HA + "acceptance.cache.CachedRepliesIT",
          HA + "internal.client.routing.AlwaysReplicatedWritesIT",
          HA + "internal.program.sentinel.conf.ServerOptionsIT");

  /** These classes add the rules that protect data, and the servers' command flags. */
  private static final List<String> ALL =
      Stream.of(
              "testing.ReplicatedRedisIT",
              "acceptance.failover.SwitchoverIT",
              "acceptance.safety.EmptiedMasterIT",
              "acceptance.safety.ManualRoleChangesIT",
              "acceptance.failover.FailoverIT",
              "acceptance.reads.RoutingIT",
              "acceptance.reads.CausalReadsIT",
              "acceptance.cache.CachedRepliesIT",
              "acceptance.cache.CacheConsistencyIT",
              "acceptance.cache.CacheFaultsIT",
              "acceptance.cache.CacheBarrierIT",
              "acceptance.cache.JedisCacheContractIT",
              "acceptance.durability.DurableEntryPointsIT",
              "acceptance.durability.DurableWritesIT",
              "acceptance.durability.DurableQueueIT",
              "acceptance.safety.AtMostOnceIT",
              "acceptance.calls.PipelineIT",
              "matrix.EachClientTypeIT",
              "acceptance.calls.TransactionIT",
              "acceptance.calls.SubscriptionIT",
              "internal.monitor.link.RoleChangeIT",
              "internal.program.sentinel.conf.ServerOptionsIT",
              "internal.client.routing.ServerFlagsIT",
              "internal.client.routing.SideEffectsIT",
              "acceptance.pools.SharedConnectionsIT#noWriteOfAnUnreplicatedBatchIsAcknowledged",
              "internal.client.routing.AlwaysReplicatedWritesIT")
          .map(HA::concat)
          .toList();

  /**
   * Node election depends on {@code ignore-warnings}, {@code CONFIG REWRITE}, {@code CLIENT LIST}
   * and {@code CLIENT KILL}.
   */
  private static final List<String> ELECTION_CORE =
      Stream.of(
              "election.NodeElectionIT#aCrashedMasterIsReplacedAndRejoins",
              "election.NodeElectionIT#aFollowerTakesOverIfTheLeaderAndTheMasterFailTogether",
              "election.NodeElectionIT#aFrozenMasterIsReplacedAndFencedWritesContinue",
              "election.NodeElectionIT#aFollowerSwitchesOver",
              "election.NodeElectionIT#aSwitchoverIsSavedEvenIfItsClientExitsAtOnce",
              "election.ElectionSetupIT#theLongestRegisterLeavesTheConfigurationFileUsable",
              "failover.KilledMasterIT")
          .map((HA + "acceptance.")::concat)
          .toList();

  private static final List<String> ELECTION_ALL =
      Stream.of(
              "acceptance.election.NodeElectionIT",
              "acceptance.election.ElectionSetupIT",
              "acceptance.election.FailureDetectionIT",
              "acceptance.election.ElectionHostNamesIT",
              "acceptance.failover.KilledMasterIT",
              "released.ElectionStateIT")
          .map(HA::concat)
          .toList();

  /** The full tier runs all of {@link #ELECTION_ALL} on these servers. */
  private static final Set<String> NEWEST = Set.of("Redis 8.8", "Valkey 9.1");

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

  private static final Map<Row, Outcome> OUTCOMES = new LinkedHashMap<>();

  @TempDir static Path scratch;

  /** These tests use each client type that a Jedis version has. The others need Jedis 8. */
  private static final List<String> CLIENT_TYPES =
      List.of(HA + "matrix.EachClientTypeIT", HA + "matrix.SharingIT");

  private static final boolean WHOLE = Boolean.getBoolean("matrix.all");

  @TestFactory
  Stream<DynamicTest> passesOn() {
    String classPath = ChildJvm.classPath();
    return Server.all(scratch).stream()
        .map(server -> checked(new Row(server, classPath, "core"), testsOn(server)));
  }

  @TestFactory
  Stream<DynamicTest> nodeElectionPassesOn() {
    return Server.all(scratch).stream()
        .map(
            server ->
                checked(
                    new Row(server, ChildJvm.classPath(), "node election"),
                    WHOLE || NEWEST.contains(server.name()) ? ELECTION_ALL : ELECTION_CORE));
  }

  private static List<String> testsOn(Server server) {
    List<String> additional = NEWER_FEATURES.getOrDefault(server.name(), List.of());
    return Stream.concat((WHOLE ? ALL : CORE).stream(), additional.stream()).distinct().toList();
  }

  /** Tests the other Jedis versions on Redis 7.0, or with {@code -Pmatrix} on every server. */
  @TestFactory
  Stream<DynamicTest> passesWith() {
    return Server.all(scratch).stream()
        .filter(server -> WHOLE || server.name().equals("Redis 7.0"))
        .flatMap(
            server ->
                OtherJedis.classPaths()
                    .map(
                        classPath ->
                            checked(new Row(server, classPath, "client types"), CLIENT_TYPES)));
  }

  private static DynamicTest checked(Row row, List<String> tests) {
    return DynamicTest.dynamicTest(row.toString(), () -> check(row, tests));
  }

  private static void check(Row row, List<String> tests) throws Exception {
    if (row.server().program().isEmpty()) {
      OUTCOMES.put(row, Outcome.notRun(row.server()));
    }
    assumeTrue(row.server().program().isPresent(), row.server().missing());
    Outcome outcome = row.run(tests);
    OUTCOMES.put(row, outcome);
    assertThat(outcome.failures()).isEmpty();
  }

  @AfterAll
  static void table() throws IOException {
    StringBuilder table = new StringBuilder("\n");
    String format = "%-14s %-8s %-14s %-10s %s%n";
    table.append(String.format(format, "SERVER", "JEDIS", "SUBJECT", "RAN", "RESULT"));
    OUTCOMES.forEach(
        (row, o) ->
            table.append(
                String.format(format, o.server(), o.jedis(), row.subject(), o.ran(), o.result())));
    System.out.println(table);
    Files.writeString(Path.of("target", "matrix.txt"), table);
  }
}
