package io.github.jedisfailover.matrix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.testsupport.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs tests on other servers and Jedis versions than the rest of the build uses. {@link Scope}
 * selects them, and a table shows the results. Missing servers are skipped, and {@code
 * .ci/newer-servers} downloads them.
 */
@Tag("alone") // It runs several JVMs, and then the time-sensitive tests one at a time.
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
          HA + "acceptance.reads.ReplyParityIT",
          HA + "acceptance.calls.OwnRepliesIT",
          HA + "acceptance.calls.BlockingTimeoutIT",
          HA + "acceptance.calls.TransactionIT#aTransactionBehavesAsInJedis",
          HA
              + "acceptance.calls.SubscriptionIT#goesOnAtTheNextMasterWithAllChannelsAndTellsTheGap"
              + "(redis.clients.jedis.RedisProtocol)",
          HA + "acceptance.durability.DurableWritesIT#anUnreplicatedWriteIsNotAcknowledged",
          HA + "acceptance.durability.DurableQueueIT",
          HA + "acceptance.writes.SingleWaitIT",
          HA + "acceptance.calls.RefusedRenewalIT",
          HA + "acceptance.retries.LargeWritesInPauseIT",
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
              "acceptance.reads.ReplyParityIT",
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
              "acceptance.retries.RetryVerdictsIT",
              "acceptance.retries.MarkerKeyIT",
              "acceptance.retries.LargeWritesInPauseIT",
              "acceptance.calls.RefusedRenewalIT",
              "acceptance.writes.SingleWaitIT",
              "acceptance.writes.WritePathsIT",
              "acceptance.calls.OwnRepliesIT",
              "acceptance.calls.PipelineIT",
              "matrix.EachClientTypeIT",
              "matrix.PoolConnectionsIT",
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

  private static final Set<String> NEWEST = Set.of("Redis 8.8", "Valkey 9.1");

  /** All other tests of the build run on this server. */
  private static final String INSTALLED = "Redis 7.0";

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
      List.of(
          HA + "matrix.EachClientTypeIT",
          HA + "matrix.PoolConnectionsIT",
          HA + "matrix.PoolObserverIT",
          HA + "matrix.SharingIT",
          HA + "acceptance.calls.OwnRepliesIT");

  /** The values of the property {@code matrix.scope}. */
  private enum Scope {
    /** {@code .ci/run} selects a few tests on the newest servers, and the oldest Jedis. */
    GATE,
    /** The full tier adds the other servers and Jedis versions, and more tests of node election. */
    FULL,
    /** {@code -Pmatrix} runs whole classes, and each Jedis version on each server. */
    ALL
  }

  private static final Scope SCOPE =
      Scope.valueOf(System.getProperty("matrix.scope", "full").toUpperCase(Locale.ROOT));

  /**
   * Each row runs its own servers and monitors. With many rows for each processor, the monitors
   * miss their deadlines, and replace masters that have not failed.
   */
  private static final ExecutorService JVMS =
      Executors.newFixedThreadPool(Math.min(5, Runtime.getRuntime().availableProcessors() + 1));

  @TestFactory
  Stream<DynamicTest> passesOn() {
    return checked(
        otherServers().map(server -> new Row(server, ChildJvm.classPath(), "core", core(server))));
  }

  @TestFactory
  Stream<DynamicTest> nodeElectionPassesOn() {
    return checked(
        otherServers()
            .map(
                server ->
                    new Row(server, ChildJvm.classPath(), "node election", election(server))));
  }

  @TestFactory
  Stream<DynamicTest> passesWith() {
    List<String> classPaths = OtherJedis.classPaths().toList();
    List<String> selected = SCOPE == Scope.GATE ? classPaths.subList(0, 1) : classPaths;
    return checked(
        Server.all(scratch).stream()
            .filter(server -> SCOPE == Scope.ALL || server.name().equals(INSTALLED))
            .flatMap(
                server ->
                    selected.stream()
                        .map(path -> new Row(server, path, "client types", CLIENT_TYPES))));
  }

  private static Stream<Server> otherServers() {
    return Server.all(scratch).stream()
        .filter(server -> !server.name().equals(INSTALLED))
        .filter(server -> SCOPE != Scope.GATE || NEWEST.contains(server.name()));
  }

  private static List<String> core(Server server) {
    List<String> additional = NEWER_FEATURES.getOrDefault(server.name(), List.of());
    return Stream.concat((SCOPE == Scope.ALL ? ALL : CORE).stream(), additional.stream()).toList();
  }

  private static List<String> election(Server server) {
    boolean whole = SCOPE == Scope.ALL || SCOPE == Scope.FULL && NEWEST.contains(server.name());
    return whole ? ELECTION_ALL : ELECTION_CORE;
  }

  /** Runs the rows side by side, and afterwards their time-sensitive tests one row at a time. */
  private static Stream<DynamicTest> checked(Stream<Row> selected) {
    List<Row> rows = selected.toList();
    List<DynamicTest> tests = new ArrayList<>();
    for (Row row : rows) {
      Future<Outcome> started = JVMS.submit(row::run);
      tests.add(checked(row, started::get));
    }
    rows.stream()
        .map(Row::timeSensitive)
        .filter(Row::hasTests)
        .forEach(row -> tests.add(checked(row, row::run)));
    return tests.stream();
  }

  private static DynamicTest checked(Row row, Callable<Outcome> result) {
    return DynamicTest.dynamicTest(
        row.toString(),
        () -> {
          Outcome outcome = result.call();
          OUTCOMES.put(row, outcome);
          assumeTrue(row.server().program().isPresent(), row.server().missing());
          assertThat(outcome.failures()).isEmpty();
        });
  }

  @AfterAll
  static void stopRows() {
    JVMS.shutdownNow();
  }

  @AfterAll
  static void table() throws IOException {
    StringBuilder table = new StringBuilder("\n");
    String format = "%-14s %-8s %-21s %-10s %s%n";
    table.append(String.format(format, "SERVER", "JEDIS", "SUBJECT", "RAN", "RESULT"));
    OUTCOMES.forEach(
        (row, o) ->
            table.append(
                String.format(format, o.server(), o.jedis(), row.subject(), o.ran(), o.result())));
    System.out.println(table);
    Files.writeString(Path.of("target", "matrix.txt"), table);
  }
}
