package io.github.jedisfailover.internal.client.observe;

import io.github.jedisfailover.internal.base.connection.BriefTalks;
import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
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
    List<NodeAddress> others = topology.replicas().stream().map(NodeView::address).toList();
    return DemotionRule.isOutage(
        info, others, hasSuccessor, Duration.ofNanos(clock.nanos() - since.nanos()));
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
