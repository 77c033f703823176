package io.github.jedisfailover.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.acceptance.fixture.VoterJvms;
import io.github.jedisfailover.testing.Partition;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.util.SafeEncoder;

/**
 * {@code downAfter} is much longer than these tests, so only crash detection can cause a failover.
 * Use {@code -Dtries=50} to repeat each false alarm more often.
 */
class CrashDetectionIT {
  private static final Duration DOWN_AFTER = Duration.ofMinutes(10);
  private static final Duration WATCHED = Duration.ofSeconds(3);
  private static final int TRIES = Integer.getInteger("tries", 2);

  /** This is several times as long as crash detection takes. */
  private static final Duration ALARM = Duration.ofMillis(600);

  private RedisServers servers;
  private RedisGroup group;
  private VoterJvms voters;

  @BeforeAll
  static void assumePartitions() {
    String missing = Partition.missingForGroups();
    assumeTrue(missing.isEmpty(), missing);
  }

  @BeforeEach
  void start() {
    servers = RedisServers.open();
    group = servers.group(2);
    voters = VoterJvms.start(servers, group, true, List.of(), DOWN_AFTER);
    await("the voters have heard from the replicas, whose word is the evidence")
        .until(() -> voters.all().stream().allMatch(v -> replicasInSync(v.address()) == 2));
  }

  private static long replicasInSync(NodeAddress voter) {
    try (Jedis jedis = new Jedis(voter.host(), voter.port())) {
      return jedis.sentinelReplicas("mymaster").stream()
          .filter(replica -> "ok".equals(replica.get("master-link-status")))
          .count();
    }
  }

  @AfterEach
  void stop() {
    voters.close();
    servers.close();
  }

  private void assertKilledMasterIsReplaced() {
    RedisNode old = group.master();
    old.kill();
    await("another master\n" + voters.transcript()).until(() -> !group.masters().isEmpty());
    assertThat(group.master()).isNotSameAs(old);
  }

  private void assertMasterIsNotMarkedDown(Duration watched) {
    assertThat(Stage.holds(watched, () -> !voters.anyReported("+sdown")))
        .as(voters.transcript())
        .isTrue();
  }

  /** Waits until every monitor reports these flags for the master. */
  private void awaitFlags(String flags) {
    await(flags).until(() -> voters.all().stream().allMatch(v -> flags.equals(flags(v.address()))));
  }

  private static String flags(NodeAddress voter) {
    try (Jedis jedis = new Jedis(voter.host(), voter.port())) {
      return jedis.sentinelMasters().get(0).get("flags");
    }
  }

  @Test
  void aMasterThatWasKilledIsReplacedWithoutWaiting() {
    assertKilledMasterIsReplaced();
  }

  @Test
  void aFrozenMasterIsNotTreatedAsCrashed() {
    RedisNode master = group.master();
    master.freeze();
    assertMasterIsNotMarkedDown(WATCHED);
    master.thaw();
    assertThat(group.master()).isSameAs(master);
  }

  @Test
  void aFirewallThatRejectsAllMonitorsIsNotTreatedAsACrash() {
    assertFalseAlarm(
        master -> {
          try (Partition firewall = Partition.open()) {
            voters.all().forEach(v -> firewall.refusing(v.groupId(), master.address()));
            awaitFlags("master,disconnected");
            assertMasterIsNotMarkedDown(ALARM);
          }
        });
  }

  @Test
  void aMasterAtItsClientLimitIsNotTreatedAsCrashed() {
    assertFalseAlarm(
        master -> {
          try (Jedis last = patient(master)) {
            last.configResetStat();
            last.configSet("maxclients", "1");
            last.sendCommand(Protocol.Command.CLIENT, "KILL", "TYPE", "normal");
            await().until(() -> !last.info("stats").contains("rejected_connections:0"));
            assertMasterIsNotMarkedDown(ALARM);
            last.configSet("maxclients", "1000");
          }
        });
  }

  /** The replicas lose their connections at the same moment, as they would in a crash. */
  @Test
  void aMasterThatClosesAllConnectionsIsNotTreatedAsCrashed() {
    assertFalseAlarm(
        master -> {
          assertThat((Long) master.command("CLIENT", "KILL", "LADDR", master.toString()))
              .isGreaterThan(3);
          assertMasterIsNotMarkedDown(ALARM);
        });
  }

  @Test
  void aMasterThatRunsASlowCommandIsNotTreatedAsCrashed() {
    assertFalseAlarm(
        master -> {
          try (Jedis caller = patient(master)) {
            caller.sendCommand(() -> SafeEncoder.encode("DEBUG"), "SLEEP", "0.9");
          }
        });
  }

  /** The monitor finds its connection closed when it resumes. */
  @Test
  void aMonitorThatWasPausedDoesNotMarkTheMasterDown() {
    assertFalseAlarm(
        master -> {
          voters.get(0).freeze();
          master.command("CLIENT", "KILL", "TYPE", "normal");
          assertMasterIsNotMarkedDown(ALARM.multipliedBy(2));
          voters.get(0).thaw();
        });
  }

  private static Jedis patient(RedisNode node) {
    return new Jedis(node.address().host(), node.port(), (int) Waits.DEFAULT.toMillis());
  }

  /** Finishes with a real crash to show that these monitors can detect one. */
  private void assertFalseAlarm(Consumer<RedisNode> alarm) {
    RedisNode master = group.master();
    for (int i = 0; i < TRIES; i++) {
      awaitFlags("master");
      alarm.accept(master);
      group.awaitInSync(master);
    }
    awaitFlags("master");
    assertMasterIsNotMarkedDown(ALARM);
    assertThat(group.master()).isSameAs(master);
    assertKilledMasterIsReplaced();
  }
}
