package io.github.jedisfailover.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import java.util.List;
import org.awaitility.Awaitility;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.SafeEncoder;

/**
 * The check that fixtures pass before a test injects a fault: the group has one master, its running
 * replicas are in sync, and the monitors could fail over. This class is in the package of the test
 * kit so that it can use the conditions of {@link ReplicatedRedis#awaitAllWell()}.
 */
public final class Readiness {
  private Readiness() {}

  /** Waits for a group with voters in this JVM, and returns these voters. */
  public static LocalMonitors await(RedisGroup group, LocalMonitors monitors) {
    VotingMonitors voting = new VotingMonitors(monitors, LocalMonitors.NAME, group);
    await(
        group,
        () -> {
          assertThat(voting.areReady(group.master())).as(voting::describe).isTrue();
          for (LocalVoter voter : monitors.voters()) {
            assertQuorum(voter.ask("CKQUORUM", LocalMonitors.NAME), monitors.voters().size());
          }
        });
    return monitors;
  }

  /** Waits for a group whose voters run in other processes. */
  public static void await(RedisGroup group, String name, List<NodeAddress> voters) {
    await(
        group,
        () -> {
          for (NodeAddress voter : voters) {
            try (Jedis port = new Jedis(voter.host(), voter.port())) {
              Object reply = port.sendCommand(Protocol.Command.SENTINEL, "CKQUORUM", name);
              assertQuorum(SafeEncoder.encodeObject(reply), voters.size());
            }
          }
        });
  }

  /** Waits for a group whose clients are healthy and use every running node. */
  public static void await(RedisGroup group, RedisFailoverClient... clients) {
    await(
        group,
        () -> {
          for (RedisFailoverClient client : clients) {
            assertThat(client.health().reasons()).isEmpty();
            assertThat(client.topology().current().nodes())
                .filteredOn(NodeView::fitForReads)
                .hasSameSizeAs(running(group));
          }
        });
  }

  private static void await(RedisGroup group, Runnable assertMonitors) {
    Awaitility.await("the group is ready")
        .untilAsserted(
            () -> {
              try {
                assertReplicating(group);
                assertMonitors.run();
              } catch (JedisException | IllegalStateException e) {
                // Starting voters reply with errors, and a change of role closes connections.
                throw new AssertionError(e);
              }
            });
  }

  private static void assertReplicating(RedisGroup group) {
    List<RedisNode> masters = group.masters();
    assertThat(masters).as("masters").hasSize(1);
    RedisNode master = masters.get(0);
    assertThat(running(group))
        .allMatch(node -> node == master || node.isInSyncWith(master.address()), "in sync");
  }

  private static void assertQuorum(Object reply, int voters) {
    assertThat(reply).asString().startsWith("OK " + voters + " usable");
  }

  private static List<RedisNode> running(RedisGroup group) {
    return group.nodes().stream().filter(RedisNode::isAlive).toList();
  }
}
