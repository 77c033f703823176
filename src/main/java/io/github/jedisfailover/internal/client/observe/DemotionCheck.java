package io.github.jedisfailover.internal.client.observe;

import static java.util.Collections.disjoint;

import io.github.jedisfailover.internal.base.connection.BriefTalks;
import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Collects the inputs of {@link DemotionRule}. It queries the other nodes only while the master
 * reports the role of a replica. Thread-safe.
 */
@NullMarked
final class DemotionCheck {
  private final BriefTalks talks;
  private final MonotonicClock clock;
  private volatile @Nullable Sighting first;

  private record Sighting(long generation, long nanos) {}

  DemotionCheck(BriefTalks talks, MonotonicClock clock) {
    this.talks = talks;
    this.clock = clock;
  }

  boolean isOutage(NodePool master, NodeInfo info, TopologySnapshot topology) {
    if (!DemotionRule.rejectsWrites(info)) {
      first = null;
      return false;
    }
    Sighting since = first;
    if (since == null || since.generation() != master.generation()) {
      since = new Sighting(master.generation(), clock.nanos());
      first = since;
    }
    boolean hasSuccessor =
        topology.replicas().stream().anyMatch(node -> node.reachable() && isMaster(node.address()));
    boolean followsMember = info.masterAddress().filter(to -> isMember(to, topology)).isPresent();
    return DemotionRule.isOutage(
        info, followsMember, hasSuccessor, Duration.ofNanos(clock.nanos() - since.nanos()));
  }

  /** An operator may use a name for a node that the group knows by its IP address. */
  private static boolean isMember(NodeAddress upstream, TopologySnapshot topology) {
    return topology.replicas().stream()
        .map(NodeView::address)
        .filter(node -> node.port() == upstream.port())
        .anyMatch(node -> node.equals(upstream) || !disjoint(resolve(node), resolve(upstream)));
  }

  private static List<InetAddress> resolve(NodeAddress node) {
    try {
      return List.of(InetAddress.getAllByName(node.host()));
    } catch (UnknownHostException e) {
      return List.of();
    }
  }

  private boolean isMaster(NodeAddress node) {
    try {
      return NodeInfo.parse(
              talks.askAgainIfDropped(node, c -> Connections.ask(c, Command.INFO, "replication")))
          .master();
    } catch (JedisException e) {
      return false; // This client could not write to that node either.
    }
  }
}
