package io.github.jedisfailover.acceptance.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.acceptance.fixture.UniqueWrites;
import io.github.jedisfailover.acceptance.fixture.VoterJvms;
import io.github.jedisfailover.acceptance.fixture.Workload;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.internal.program.sentinel.Main;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.LocalVoter;
import io.github.jedisfailover.testing.Partition;
import io.github.jedisfailover.testing.Readiness;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.ChildJvm;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.MonitorProcess;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisException;

/** Voters protect acknowledged writes although neither the durability nor {@code copies} is set. */
class VotersDefaultIT {
  private static final int OUR_GROUP_ID = 0; // Partitions require root.
  private static final Duration SEVERAL_POLLS = Duration.ofMillis(1_500);

  private final RedisServers servers = RedisServers.open();
  private final Deque<Runnable> closers = new ArrayDeque<>();

  @AfterEach
  void close() {
    try (servers) {
      closers.forEach(Runnable::run);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCrashDuringLagLosesNoWrite(boolean observes) {
    RedisGroup group = servers.group(2);
    LocalMonitors voters = voters(group);
    RedisFailoverClient client =
        open(
            observes
                ? builder(group).monitor(voters.observer())
                : builder(group).monitor(voters.first()));
    assertSurvivesCrashDuringLag(group, client);
  }

  @Test
  void aCrashDuringLagLosesNoWriteWithStandaloneMonitors() throws IOException {
    RedisGroup group = servers.group(2);
    List<NodeAddress> monitors = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      monitors.add(standalone(group.master()));
    }
    Readiness.await(group, LocalMonitors.NAME, monitors);
    RedisFailoverClient client =
        open(
            RedisFailoverClient.builder()
                .masterName(LocalMonitors.NAME)
                .sentinels(monitors.toArray(NodeAddress[]::new))
                .startTimeout(Waits.DEFAULT));
    assertSurvivesCrashDuringLag(group, client);
  }

  private void assertSurvivesCrashDuringLag(RedisGroup group, RedisFailoverClient client) {
    RedisNode old = group.master();
    RedisNode preferred = group.replicas().get(0);
    UniqueWrites writes = new UniqueWrites(client);
    try (Workload load = Workload.start("writes", 2, writes)) {
      load.awaitMore(100);
      lagBehind(preferred, group);
      load.awaitMore(50);
      old.kill();
      preferred.command("CONFIG", "SET", "masterauth", "");
      group.awaitMasterOtherThan(old);
      load.awaitMore(50);
    }
    RedisNode master = awaitSoleMaster(group);
    assertThat(writes.lost(master)).isEmpty();
    writes.assertNoDuplicate(master);
  }

  @Test
  void aGroupWithOnlyAsyncClientsFailsOverByPriority() {
    RedisGroup group = servers.group(2);
    LocalMonitors voters = voters(group);
    RedisFailoverClient client =
        open(builder(group).monitor(voters.first()).durability(Durability.ASYNC));
    client.set("key", "early");
    assertThat(Stage.holds(SEVERAL_POLLS, () -> have(voters.addresses(), 0))).isTrue();
    RedisNode old = group.master();
    RedisNode preferred = group.replicas().get(0);
    group.awaitReplicated();
    lagBehind(preferred, group);
    client.set("key", "late");

    old.kill();

    assertThat(group.awaitMasterOtherThan(old)).isEqualTo(preferred);
    assertThat(preferred.command("GET", "key")).isEqualTo("early");
  }

  @Test
  void aVoterWithAnExplicitZeroKeepsTheOthersFromApplyingTheDefault() {
    RedisGroup group = servers.group(2);
    List<NodeAddress> addresses = List.of(freeAddress(), freeAddress(), freeAddress());
    LocalMonitors voters =
        LocalMonitors.builder(servers)
            .addresses(addresses)
            .settings(
                (config, voter) ->
                    voter.filter(addresses.get(2)::equals).ifPresent(last -> config.copies(0)))
            .start();
    closers.push(voters::close);
    Readiness.await(group, voters.watch(LocalMonitors.NAME, group));
    RedisFailoverClient client = open(builder(group).monitor(voters.first()));

    assertThat(client.set("key", "value")).isEqualTo("OK");
    assertThat(Stage.holds(SEVERAL_POLLS, () -> have(addresses, 0))).isTrue();
  }

  @Test
  void aMasterThatIsPartitionedWithItsClientAcknowledgesNoLostWrite() {
    String missing = Partition.missingForGroups();
    assumeTrue(missing.isEmpty(), missing);
    RedisGroup group = servers.group(2);
    VoterJvms voters = VoterJvms.start(servers, group, true, List.of());
    closers.push(voters::close);
    List<NodeAddress> addresses = voters.all().stream().map(MonitorProcess::address).toList();
    MonitorConfig observer =
        MonitorConfig.builder().voters(addresses.toArray(NodeAddress[]::new)).build();
    RedisFailoverClient client = open(builder(group).monitor(observer));
    UniqueWrites writes = new UniqueWrites(client);
    await().until(() -> have(addresses, 1));
    RedisNode old = group.master();
    List<RedisNode> replicas = group.replicas();
    try (Workload load = Workload.start("writes", 2, writes);
        Partition partition = Partition.open()) {
      load.awaitMore(100);
      // The client still reaches the replicas, which acknowledge until the voters detach them.
      for (MonitorProcess voter : voters.all()) {
        partition.between(OUR_GROUP_ID, voter.address());
        partition.between(voter.groupId(), old.address());
      }
      await().until(() -> replicas.stream().anyMatch(r -> "master".equals(r.role())));
      long inFlight = load.answered() + 2;
      // The rules drop only what the client sends, so a voter's announcement can still reach it.
      BooleanSupplier noWriteAtOldMaster =
          () -> load.answered() <= inFlight || !writesTo(client, old);
      assertThat(Stage.holds(Stage.DOWN_AFTER, noWriteAtOldMaster)).isTrue();
      partition.heal();
      load.awaitMore(50);
    }
    assertThat(writes.lost(awaitSoleMaster(group))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void writesContinueWhileOneOfTwoNodesIsDown(boolean masterFails) {
    RedisGroup group = servers.group(1);
    RedisFailoverClient client = open(builder(group).monitor(voters(group).first()));
    client.set("key", "before");

    (masterFails ? group.master() : group.replicas().get(0)).kill();

    await()
        .ignoreExceptionsInstanceOf(JedisException.class)
        .until(() -> "OK".equals(client.set("other", "after")));
    assertThat(client.get("key")).isEqualTo("before");
  }

  @Test
  void writesContinueWhileAllVotersAreDown() {
    RedisGroup group = servers.group(2);
    LocalMonitors voters = voters(group);
    RedisFailoverClient client = open(builder(group).monitor(voters.observer()));
    await().until(() -> have(voters.addresses(), 1));

    voters.voters().forEach(LocalVoter::stop);

    assertThat(Stage.holds(Stage.DOWN_AFTER.multipliedBy(2), () -> client.incr("n") > 0)).isTrue();
  }

  @Test
  void aReplicaForReportsNeitherAcknowledgesWritesNorBlocksAFailover() {
    RedisGroup group = servers.group(2);
    RedisNode old = group.master();
    RedisNode reports = servers.start(freeAddress());
    reports.command("CONFIG", "SET", "replica-priority", "0");
    reports.replicaOf(old);
    await().until(() -> reports.isInSyncWith(old.address()));
    LocalMonitors voters = LocalMonitors.start(servers, group, Stage.DOWN_AFTER);
    closers.push(voters::close);
    RedisFailoverClient client =
        open(builder(group).monitor(voters.observer()).callTimeout(Duration.ofSeconds(1)));
    await().until(() -> have(voters.addresses(), 1));
    await().until(() -> client.topology().current().replicas().size() == 3);
    await().ignoreExceptionsInstanceOf(JedisException.class).until(() -> client.incr("n") > 0);

    List<RedisNode> replicas = group.replicas();
    replicas.forEach(RedisNode::freeze);
    assertThatThrownBy(() -> client.set("key", "value")).isInstanceOf(JedisException.class);
    replicas.forEach(RedisNode::thaw);
    group.awaitReplicated();
    reports.kill();
    old.kill();

    assertThat(group.awaitMasterOtherThan(old)).isIn(replicas);
  }

  @Test
  void anIdleClientRequestsTheDefaultWithoutAWarning() {
    RedisGroup group = servers.group(2);
    LocalMonitors voters = LocalMonitors.start(servers, group, Duration.ofSeconds(5));
    closers.push(voters::close);
    Readiness.await(group, voters);
    try (LogLines log = LogLines.from(Level.INFO)) {
      RedisFailoverClient client = open(builder(group).monitor(voters.observer()));
      await().until(() -> have(voters.addresses(), 1));
      Readiness.await(group, client);
      assertThat(log.atLeast(Level.WARN)).isEmpty();
    }
  }

  /** The replica cannot authenticate to the master, and is Sentinel's only candidate. */
  private static void lagBehind(RedisNode replica, RedisGroup group) {
    group.replicas().forEach(r -> r.command("CONFIG", "SET", "replica-priority", "0"));
    replica.command("CONFIG", "SET", "replica-priority", "1");
    replica.command("CONFIG", "SET", "masterauth", "wrong");
    replica.command("CLIENT", "KILL", "TYPE", "master");
  }

  private static boolean writesTo(RedisFailoverClient client, RedisNode node) {
    return client.topology().current().master().stream()
        .anyMatch(master -> master.address().equals(node.address()));
  }

  private static RedisNode awaitSoleMaster(RedisGroup group) {
    return await().until(group::masters, masters -> masters.size() == 1).get(0);
  }

  private static boolean have(List<NodeAddress> voters, long copies) {
    return voters.stream().allMatch(voter -> copies(voter) == copies);
  }

  private static long copies(NodeAddress voter) {
    try (Jedis port = new Jedis(voter.host(), voter.port())) {
      Object reply = port.sendCommand(Protocol.Command.SENTINEL, "COPIES", LocalMonitors.NAME);
      return (Long) ((List<?>) reply).get(0);
    }
  }

  private NodeAddress freeAddress() {
    return new NodeAddress(RedisServers.LOOPBACK, servers.ports().any(RedisServers.LOOPBACK));
  }

  private LocalMonitors voters(RedisGroup group) {
    LocalMonitors voters = LocalMonitors.start(servers, group, Stage.DOWN_AFTER);
    closers.push(voters::close);
    return Readiness.await(group, voters);
  }

  private NodeAddress standalone(RedisNode master) throws IOException {
    NodeAddress address = freeAddress();
    Path directory = servers.scratch("monitor-" + address.port());
    Path file = directory.resolve("sentinel.conf");
    Files.write(
        file,
        List.of(
            "port " + address.port(),
            "bind " + address.host(),
            "sentinel monitor %s 127.0.0.1 %d 2".formatted(LocalMonitors.NAME, master.port()),
            "sentinel down-after-milliseconds %s 2000".formatted(LocalMonitors.NAME)));
    List<String> command = new ArrayList<>(ChildJvm.command());
    command.addAll(List.of(Main.class.getName(), file.toString()));
    Process process =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("output").toFile())
            .start();
    closers.push(() -> process.destroyForcibly().onExit().join());
    return address;
  }

  private static RedisFailoverClient.Builder builder(RedisGroup group) {
    return RedisFailoverClient.builder()
        .masterName(LocalMonitors.NAME)
        .nodes(group.addresses())
        .startTimeout(Waits.DEFAULT);
  }

  private RedisFailoverClient open(RedisFailoverClient.Builder builder) {
    RedisFailoverClient client = builder.build();
    closers.push(client::close);
    return client;
  }
}
