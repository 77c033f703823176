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
 * Voters with much more patience than this test has: a master that is replaced here was not waited
 * for. {@code -Dtries=50} repeats each false alarm.
 */
class EvidenceIT {
  private static final Duration DOWN_AFTER = Duration.ofMinutes(10);
  private static final Duration WATCHED = Duration.ofSeconds(3);
  private static final int TRIES = Integer.getInteger("tries", 2);

  /** Several times what evidence takes. */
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

  private void assertKilledOneIsReplaced() {
    RedisNode old = group.master();
    old.kill();
    await("another master\n" + voters.transcript()).until(() -> !group.masters().isEmpty());
    assertThat(group.master()).isNotSameAs(old);
  }

  private void assertNobodyCallsItDown(Duration watched) {
    assertThat(Stage.holds(watched, () -> !voters.anyReported("+sdown")))
        .as(voters.transcript())
        .isTrue();
  }

  /** What each voter says of the master. */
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
    assertKilledOneIsReplaced();
  }

  @Test
  void aFrozenOneIsWaitedFor() {
    RedisNode master = group.master();
    master.freeze();
    assertNobodyCallsItDown(WATCHED);
    master.thaw();
    assertThat(group.master()).isSameAs(master);
  }

  @Test
  void aFirewallThatRefusesAllVotersIsNoDeath() {
    assertFalseAlarm(
        master -> {
          try (Partition firewall = Partition.open()) {
            voters.all().forEach(v -> firewall.refusing(v.groupId(), master.address()));
            awaitFlags("master,disconnected");
            assertNobodyCallsItDown(ALARM);
          }
        });
  }

  @Test
  void aMasterThatTakesNoMoreClientsIsNotDead() {
    assertFalseAlarm(
        master -> {
          try (Jedis last = patient(master)) {
            last.configResetStat();
            last.configSet("maxclients", "1");
            last.sendCommand(Protocol.Command.CLIENT, "KILL", "TYPE", "normal");
            await().until(() -> !last.info("stats").contains("rejected_connections:0"));
            assertNobodyCallsItDown(ALARM);
            last.configSet("maxclients", "1000");
          }
        });
  }

  /** Its replicas lose it in the same moment, as they would if it died. */
  @Test
  void oneThatEndsAllItsConnectionsIsNotDead() {
    assertFalseAlarm(
        master -> {
          assertThat((Long) master.command("CLIENT", "KILL", "LADDR", master.toString()))
              .isGreaterThan(3);
          assertNobodyCallsItDown(ALARM);
        });
  }

  @Test
  void oneThatIsBusyWithACommandIsNotDead() {
    assertFalseAlarm(
        master -> {
          try (Jedis caller = patient(master)) {
            caller.sendCommand(() -> SafeEncoder.encode("DEBUG"), "SLEEP", "0.9");
          }
        });
  }

  /** It finds its connection ended when it goes on. */
  @Test
  void aVoterThatStoodStillAccusesNobody() {
    assertFalseAlarm(
        master -> {
          voters.get(0).freeze();
          master.command("CLIENT", "KILL", "TYPE", "normal");
          assertNobodyCallsItDown(ALARM.multipliedBy(2));
          voters.get(0).thaw();
        });
  }

  private static Jedis patient(RedisNode node) {
    return new Jedis(node.address().host(), node.port(), (int) Waits.DEFAULT.toMillis());
  }

  /** Ends with a true one: these voters would have noticed. */
  private void assertFalseAlarm(Consumer<RedisNode> alarm) {
    RedisNode master = group.master();
    for (int i = 0; i < TRIES; i++) {
      awaitFlags("master");
      alarm.accept(master);
      group.awaitInSync(master);
    }
    awaitFlags("master");
    assertNobodyCallsItDown(ALARM);
    assertThat(group.master()).isSameAs(master);
    assertKilledOneIsReplaced();
  }
}
