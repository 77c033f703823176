package io.github.jedisfailover.acceptance.reads;

import static io.github.jedisfailover.acceptance.reads.AvoidanceStage.awaitReplicas;
import static io.github.jedisfailover.acceptance.reads.AvoidanceStage.share;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.FailoverView;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.election.NodeFiles;
import io.github.jedisfailover.acceptance.fixture.Callers;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.internal.monitor.election.register.LabelledNode;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.internal.program.cli.Printed;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.LocalVoter;
import io.github.jedisfailover.testing.Partition;
import io.github.jedisfailover.testing.Readiness;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Reads avoid a replica that is stalled, has diverged, has a wrong clock, or is hidden. */
@Tag("client")
class AvoidedReplicasIT {
  private static final String STALLED = "has applied nothing";
  private static final String DIVERGED = "has rejected a replicated command";

  private final AvoidanceStage stage = new AvoidanceStage();

  @AfterEach
  void close() {
    stage.close();
  }

  @ParameterizedTest
  @EnumSource(names = {"NODES", "VOTERS"})
  void aReplicaThatIsCutOffFromItsMasterIsAvoidedUntilItAdvances(ElectionMode mode) {
    assumeTrue(Partition.missing().isEmpty(), Partition.missing());
    RedisGroup group = stage.group();
    RedisNode master = group.master();
    NodeAddress cut = group.nodes().get(2).address();
    master.command("SET", "token", "valid");
    group.awaitReplicated();
    stage.start(mode, group, 2);
    try (Partition partition = Partition.open()) {
      partition.between(master.address().host(), cut.host());
      master.command("DEL", "token");
      stage.awaitFault(cut, STALLED, "Check the network");
      for (RedisFailoverClient client : stage.clients) {
        assertThat(Stream.generate(() -> client.exists("token")).limit(6)).containsOnly(false);
      }
    }
    master.command("CLIENT", "KILL", "TYPE", "replica"); // TCP would retransmit only much later.
    stage.awaitUse(cut);
    assertThat(stage.returns()).filteredOn(line -> !line.startsWith("[monitor-")).hasSize(2);
  }

  /** The master lists it under an address that leads nowhere, as behind NAT or a sidecar. */
  @Test
  void aPausedReplicaIsAvoidedAlthoughItsMasterListsAnotherAddress() {
    RedisGroup group = stage.group("--replica-announce-ip", "127.0.83.9");
    RedisNode paused = group.nodes().get(2);
    RedisNode master = group.master();
    RedisFailoverClient client = stage.electing("leader", Map.of(), group.addresses());
    awaitReplicas(client, 2);
    paused.command("CLIENT", "PAUSE", "600000", "WRITE");
    master.command("SET", "token", "valid");
    stage.awaitFault(paused.address(), STALLED, "CLIENT PAUSE");
    paused.command("CLIENT", "UNPAUSE");
    await().until(() -> share(client, paused.address()) > 0);
  }

  @Test
  @Tag("alone") // Its scripts occupy two cores.
  @NeedsRedis7("EVAL_RO")
  void aStallByTheClientsOwnSlowReadsMovesNoSuchReadToTheMaster() throws Exception {
    RedisGroup group = stage.group();
    RedisNode master = group.master();
    List<RedisNode> replicas = group.replicas();
    master.command("SET", "token", "old");
    await().until(() -> !master.info("replication").toString().contains(",offset=0,"));
    Map<String, ?> patient = Map.of("socketTimeout", "60s", "callTimeout", "60s");
    RedisFailoverClient client = stage.electing("leader", patient, group.addresses());
    Readiness.await(group, client);
    // Busy replicas reject the last commits and rewrites of a first start, after which no client
    // could lead.
    await().until(() -> group.nodes().stream().allMatch(node -> hasLastCommits(node, replicas)));
    try (Callers callers = new Callers()) {
      for (RedisNode replica : replicas) {
        replica.command("CONFIG", "SET", "busy-reply-threshold", "500");
      }
      for (int busy = 1; busy <= replicas.size(); busy++) {
        callers.submit(() -> client.evalReadonly("while true do end", List.of(), List.of()));
        long expected = busy;
        await()
            .until(() -> replicas.stream().filter(AvoidedReplicasIT::isBusy).count() == expected);
      }
      master.command("SET", "token", "valid");
      await().untilAsserted(() -> assertThat(stage.avoidances()).hasSize(2));

      Future<Object> next =
          callers.submit(() -> client.evalReadonly("return 1", List.of(), List.of()));
      callers.stayBlocked(next);
      assertThat(master.calls("eval_ro")).isZero();
      replicas.forEach(replica -> replica.command("SCRIPT", "KILL"));
      assertThat(Waits.resultOf(next)).isEqualTo(1L);
    }
  }

  @Test
  @NeedsRedis7("EVAL_RO")
  void aSlowReadExcusesARealStallOnlyForAWhileAndNeverForQuickReads() {
    RedisGroup group = stage.group();
    RedisNode master = group.master();
    RedisNode paused = group.nodes().get(2);
    RedisFailoverClient client =
        stage.electing("leader", Map.of("socketTimeout", "500ms"), group.addresses());
    awaitReplicas(client, 2);
    paused.command("CONFIG", "SET", "busy-reply-threshold", "1000");
    FailoverView there = client.reading(ReadFrom.REPLICA.near("paused", paused.address()::equals));
    String endless =
        "while ARGV[1] == redis.call('INFO', 'server'):match('tcp_port:(%d+)') do end return 1";
    paused.command("CLIENT", "PAUSE", "600000", "WRITE");
    master.command("HSET", "hash", "field", "value");
    // The other replica must acknowledge the writes, so it gets no retry.
    assertThatThrownBy(() -> there.evalReadonly(endless, List.of(), List.of("" + paused.port())))
        .hasMessageContaining("timed out");
    await().until(() -> isBusy(paused));
    paused.command("SCRIPT", "KILL");
    await().until(() -> !isBusy(paused));

    await().until(() -> !stage.avoidances().isEmpty());
    assertThat(share(client, paused.address())).isZero();
    group.nodes().get(1).kill();
    await().until(() -> !client.hgetAll("hash").isEmpty());
  }

  private static boolean hasLastCommits(RedisNode node, List<RedisNode> replicas) {
    List<String> runIds = replicas.stream().map(one -> one.info("server").get("run_id")).toList();
    Register register = Register.parse(ElectionStage.setting(node));
    return register.isMarkedSaved()
        && register.record().equals(NodeFiles.saved(node).record())
        && register.record().group().nodes().level().containsAll(runIds)
        && register.record().labels().stream().filter(LabelledNode::saved).count() == 3;
  }

  private static boolean isBusy(RedisNode node) {
    Throwable failure = catchThrowable(() -> node.command("PING"));
    return failure != null && failure.getMessage().contains("BUSY");
  }

  @ParameterizedTest
  @EnumSource(names = {"NODES", "VOTERS"})
  void aReplicaThatRejectsAReplicatedCommandIsAvoidedUntilItsCounterIsZero(ElectionMode mode) {
    RedisGroup group = stage.group("--rename-command", "FLUSHDB", "");
    RedisNode diverged = group.nodes().get(2);
    stage.start(mode, group, 2);
    RedisFailoverClient writer = stage.clients.get(0);
    writer.set("page", "old");
    writer.flushDB();
    stage.awaitFault(diverged.address(), DIVERGED, "full synchronization", "plain restart");
    for (RedisFailoverClient client : stage.clients) {
      assertThat(Stream.generate(() -> client.exists("page")).limit(6)).containsOnly(false);
    }
    diverged.kill();
    diverged.empty();
    diverged.replicaOf(group.nodes().get(0));
    stage.awaitUse(diverged.address());
  }

  @Test
  void laterLeadersKeepTheVerdictAlsoAfterTheCommandLineHasLed() {
    RedisGroup group = stage.group("--databases", "2");
    NodeAddress diverged = group.nodes().get(2).address();
    RedisFailoverClient first = stage.electing("first", Map.of(), group.addresses());
    awaitReplicas(first, 2);
    group.master().command("EVAL", "redis.call('SELECT', 5) redis.call('SET', 'k', 'v')", "0");
    stage.awaitFault(diverged, DIVERGED);
    for (int i = 0; i < 5; i++) {
      try (RedisFailoverClient fresh = stage.electing("fresh", Map.of(), group.addresses())) {
        stage.clients.remove(fresh);
        assertThat(share(fresh, diverged)).as("the first reads of a new client").isZero();
      }
    }
    RedisFailoverClient second = stage.electing("second", Map.of(), group.addresses());
    stage.awaitFault(diverged, DIVERGED);
    stage.clients.remove(first);
    first.close();
    await().until(() -> ElectionStage.leads(second));

    RedisNode next = group.nodes().get(1);
    Printed switched = Printed.here("switchover", "--nodes", "" + next, "--to", "" + next);
    assertThat(switched.status()).as(switched.err()).isZero();
    await().until(() -> ElectionStage.leads(second));
    RedisFailoverClient third = stage.electing("third", Map.of(), group.addresses());
    awaitReplicas(third, 2);

    stage.awaitFault(diverged, DIVERGED);
    assertThat(stage.returns()).isEmpty();
  }

  /** The leader reads a replica's counter only every 10 s. */
  @Test
  void anErrorJustBeforeAChangeOfTheLeaderIsNotMissed() {
    RedisGroup group = stage.group("--rename-command", "FLUSHDB", "");
    RedisNode diverged = group.nodes().get(2);
    RedisFailoverClient first = stage.electing("first", Map.of(), group.addresses());
    awaitReplicas(first, 2);
    RedisFailoverClient second = stage.electing("second", Map.of(), group.addresses());
    second.set("page", "old");
    second.flushDB();
    await().until(() -> diverged.info("stats").get("unexpected_error_replies").equals("1"));
    stage.clients.remove(first);
    first.close();
    stage.awaitFault(diverged.address(), DIVERGED);
  }

  @Test
  void theLeaderChecksTheReplicasWhenAPossibleSuccessorStarts() {
    RedisGroup group = stage.group("--rename-command", "FLUSHDB", "");
    RedisNode diverged = group.nodes().get(2);
    RedisFailoverClient first = stage.electing("first", Map.of(), group.addresses());
    await().until(() -> first.health().reasons().isEmpty());
    await().during(Duration.ofSeconds(1)).until(() -> share(first, diverged.address()) > 0);
    first.set("page", "old");
    first.flushDB();
    await().until(() -> diverged.info("stats").get("unexpected_error_replies").equals("1"));
    RedisFailoverClient second = stage.electing("second", Map.of(), group.addresses());
    await().during(Duration.ofSeconds(3)).until(() -> !ElectionStage.leads(second));
    stage.clients.remove(first);
    first.close();
    stage.awaitFault(diverged.address(), DIVERGED);
  }

  @Test
  void theVerdictOutlastsARollingRestartOfTheVoters() {
    RedisGroup group = stage.group("--rename-command", "FLUSHDB", "");
    RedisNode diverged = group.nodes().get(2);
    stage.start(ElectionMode.VOTERS, group, 2);
    stage.clients.get(0).set("page", "old");
    stage.clients.get(0).flushDB();
    stage.awaitFault(diverged.address(), DIVERGED);
    stage.clients.remove(0).close();
    for (LocalVoter voter : stage.voters().voters()) {
      voter.stop();
      voter.start();
      await()
          .ignoreExceptions()
          .until(() -> voter.ask("DOUBTS", LocalMonitors.NAME).toString().contains("diverged"));
    }
    stage.awaitFault(diverged.address(), DIVERGED);
    diverged.command("CONFIG", "RESETSTAT");
    stage.awaitUse(diverged.address());
  }

  @ParameterizedTest
  @EnumSource(names = {"NODES", "VOTERS"})
  void replicasWithAWrongClockAreAvoidedFromTheFirstRead(ElectionMode mode) throws Exception {
    RedisGroup group = stage.group();
    try (SkewedReplica ahead = new SkewedReplica(stage.servers, group.master(), 45);
        SkewedReplica behind = new SkewedReplica(stage.servers, group.master(), -8);
        SkewedReplica close = new SkewedReplica(stage.servers, group.master(), 3)) {
      List.of(ahead, behind, close).forEach(SkewedReplica::awaitLink);
      stage.start(mode, group, 5);
      for (RedisFailoverClient client : stage.clients) {
        assertThat(share(client, ahead.address)).isZero();
        assertThat(share(client, behind.address)).isZero();
        assertThat(share(client, close.address)).isPositive();
      }
      stage.awaitFault(ahead.address, "clock", "NTP");
      stage.awaitFault(behind.address, "clock", "NTP");
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"NODES", "VOTERS"})
  void aHiddenReplicaIsAvoidedUnlessItIsInNodesAndOneWithPriorityZeroIsNot(ElectionMode mode) {
    RedisGroup group = stage.group("--replica-announced", "no");
    RedisNode hidden = stage.server(4, "--replica-announced", "no", "--replica-priority", "0");
    RedisNode standby = stage.server(5, "--replica-priority", "0");
    for (RedisNode extra : List.of(hidden, standby)) {
      extra.replicaOf(group.master());
      await().until(() -> extra.isInSyncWith(group.master().address()));
    }
    stage.start(mode, group, 2);
    RedisFailoverClient own = stage.clients.get(0);
    awaitReplicas(own, 4);

    stage.awaitUse(standby.address());
    assertThat(share(own, group.nodes().get(2).address())).isPositive();
    stage.clients.forEach(client -> assertThat(share(client, hidden.address())).isZero());
    assertThat(stage.avoidances()).isNotEmpty().allMatch(line -> line.contains(hidden + " has"));
  }

  @Test
  void eachElectingClientJudgesAHiddenReplicaByItsOwnNodes() {
    RedisGroup group = stage.group();
    RedisNode hidden = stage.server(4, "--replica-announced", "no");
    hidden.replicaOf(group.master());
    RedisFailoverClient leader = stage.electing("leader", Map.of(), group.addresses());
    NodeAddress[] all =
        Stream.concat(Stream.of(group.addresses()), Stream.of(hidden.address()))
            .toArray(NodeAddress[]::new);
    RedisFailoverClient reports = stage.electing("reports", Map.of("mayLead", false), all);
    stage.clients.forEach(client -> awaitReplicas(client, 3));

    assertThat(share(leader, hidden.address())).isZero();
    assertThat(share(reports, hidden.address())).isPositive();
  }
}
