package io.github.jedisfailover.internal.discovery.observer;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.discovery.observer.ObserverRule.Belief;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeRole;
import io.github.jedisfailover.topology.NodeView;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;

/** An observer does not wait for the old master, which may be frozen, if it has other proof. */
class SuccessorCheckIT {
  private final RedisServers servers = RedisServers.open();
  private final SuccessorCheck check =
      new SuccessorCheck(
          DefaultJedisClientConfig.builder().build(),
          new LastUnreachableNode(MonotonicClock.SYSTEM));

  @AfterEach
  void close() {
    check.close();
    servers.close();
  }

  @Test
  void aKnownReplicaIsFollowedWithoutAskingTheOldMaster() {
    RedisGroup group = servers.group(1);
    RedisNode old = group.master();
    RedisNode heir = group.replicas().get(0);

    assertFollowedWithoutAsking(old, belief(old, heir), heir);
  }

  @Test
  void aSecondSwitchNeedsNoCurrentListOfReplicas() {
    RedisGroup group = servers.group(1);
    RedisNode first = group.master();
    RedisNode second = group.replicas().get(0);
    second.command("REPLICAOF", "NO", "ONE");
    assertThat(check.isProven(belief(first, second), belief(second))).isTrue();
    first.command("REPLICAOF", second.address().host(), "" + second.port());
    group.awaitInSync(second);

    assertFollowedWithoutAsking(second, belief(second), first);
  }

  @Test
  void aListedReplicaThatWasNeverPromotedIsNoSuccessor() {
    RedisNode master = servers.start();
    RedisNode empty = servers.start();

    assertThat(check.isProven(belief(master, empty), belief(empty))).isFalse();
  }

  private void assertFollowedWithoutAsking(RedisNode old, Belief before, RedisNode heir) {
    heir.command("REPLICAOF", "NO", "ONE");
    old.command("CONFIG", "RESETSTAT");

    assertThat(check.isProven(before, belief(heir))).isTrue();

    assertThat(old.info("commandstats")).doesNotContainKey("cmdstat_info");
  }

  private static Belief belief(RedisNode master, RedisNode... replicas) {
    return new Belief(
        1,
        master.address(),
        false,
        MasterProcess.ANY,
        Arrays.stream(replicas)
            .map(r -> new NodeView(r.address(), NodeRole.REPLICA, true, true, false))
            .toList(),
        Map.of());
  }
}
