package io.github.jedisfailover.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.StaleVoter;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Sentinels announce their votes for a leader long before they announce the promoted replica. */
class ElectedMasterIT {
  /** This exceeds the interval after which a client queries all monitors. */
  private static final Duration ROUND = Duration.ofSeconds(4);

  private static final String LEADER = "ab".repeat(20);

  /**
   * Three monitors that keep reporting the old master, and a client that uses them. The client is
   * {@code async}, because a default write to a master without replicas awaits the monitors' lease.
   */
  private static final class Scene implements AutoCloseable {
    private final RedisServers servers = RedisServers.open();
    private final RedisGroup group = servers.group(2);
    private final RedisNode old = group.master();
    private final List<NodeAddress> copies =
        group.replicas().stream().map(RedisNode::address).toList();
    private final List<StaleVoter> voters =
        IntStream.range(0, 3)
            .mapToObj(
                i -> new StaleVoter(LocalMonitors.NAME, old.address(), 4).withReplicas(copies))
            .toList();
    private final RedisFailoverClient client =
        RedisFailoverClient.builder()
            .masterName(LocalMonitors.NAME)
            .sentinels(voters.stream().map(StaleVoter::address).toArray(NodeAddress[]::new))
            .durability(Durability.ASYNC)
            .callTimeout(Waits.DEFAULT)
            .build();

    Scene() {
      assertThat(client.set("k", "before")).isEqualTo("OK");
      group.awaitReplicated();
      await("it listens to two")
          .until(() -> voters.stream().mapToInt(StaleVoter::subscribers).sum() == 2);
    }

    @Override
    public void close() {
      client.close();
      voters.forEach(StaleVoter::close);
      servers.close();
    }
  }

  @Test
  void aReplicaPromotedAfterAnElectionIsUsedBeforeItIsAnnounced() {
    try (Scene scene = new Scene()) {
      scene.old.kill();
      RedisNode next = scene.group.replicas().get(0);
      next.promote();
      await("it is used")
          .until(
              () -> {
                scene.voters.forEach(voter -> voter.vote(LEADER, 5));
                return Stage.knows(scene.client.topology(), next);
              });
      assertThat(scene.client.set("k", "after")).isEqualTo("OK");
      assertThat(next.command("GET", "k")).isEqualTo("after");
      assertThat(scene.client.topology().current().version().configEpoch()).isEqualTo(5);

      scene.old.start(); // It restarts as a master, and all monitors still report it.
      boolean stays =
          Stage.holds(
              ROUND,
              () -> {
                scene.voters.forEach(StaleVoter::announce);
                return Stage.knows(scene.client.topology(), next);
              });
      assertThat(stays).isTrue();
    }
  }

  @Test
  void aSingleVoteDoesNotRedirectTheClient() {
    try (Scene scene = new Scene()) {
      scene.old.kill();
      RedisNode claimant = scene.group.replicas().get(0);
      claimant.promote();
      StaleVoter liar =
          scene.voters.stream().filter(v -> v.subscribers() > 0).findFirst().orElseThrow();
      boolean moved =
          !Stage.holds(
              ROUND,
              () -> {
                liar.vote(LEADER, 5);
                return !Stage.knows(scene.client.topology(), claimant);
              });
      assertThat(moved).isFalse();
    }
  }
}
