package io.github.jedisfailover.internal.monitor.election.managers;

import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Tells Sentinels or voters that have taken over a group from those that have started with an
 * outdated configuration. They are outdated if the recorded master {@link #isIntact is intact} and
 * the node that they name neither is that master nor {@link #maySucceed may have succeeded} it.
 * Their epochs cannot be compared with the record's, because a new Sentinel starts at 0.
 */
@NullMarked
public final class ManagerRule {
  private static final String NEVER_REPLICATED = "total_net_repl_input_bytes:0\r";

  private ManagerRule() {}

  /** Whether this is the recorded process, and still a master with a linked replica. */
  public static boolean isIntact(GroupRecord record, InfoReport master) {
    return record.accepts(master.runId())
        && master.master()
        && master.raw().contains(",state=online");
  }

  /**
   * Whether the recorded process and the named node replicate from each other. A Sentinel reads its
   * master's role only every 10 s, and may convert the real master after the former one was demoted
   * ({@code sentinelRefreshInstanceInfo} in Redis' sentinel.c). It never undoes that without a
   * quorum, so the leader must.
   *
   * @param upstreams the master of each node that is a replica
   */
  static boolean isCycle(NodeAddress master, Map<NodeAddress, NodeAddress> upstreams) {
    NodeAddress upstream = upstreams.get(master);
    return upstream != null && !upstream.equals(master) && master.equals(upstreams.get(upstream));
  }

  /**
   * Whether the node that the monitors name is the recorded master, or may have been promoted from
   * it. {@code INFO} shows only the last promotion, so a promoted master with replicas counts too.
   *
   * @param record was committed before the node replied
   * @param configEpoch of the monitors. At 0 they have promoted no node
   */
  static boolean maySucceed(GroupRecord record, InfoReport named, long configEpoch) {
    String former = named.data().former();
    // Since Redis 7.0, a master that starts from a snapshot has a former replication ID too.
    boolean promoted =
        configEpoch > 0 && !former.isEmpty() && !named.raw().contains(NEVER_REPLICATED);
    boolean inUse =
        !named.replicas().isEmpty() && !record.has(named.runId(), GroupRecord.Role.FORMER);
    return record.accepts(named.runId())
        || named.master()
            && (record.has(named.runId(), GroupRecord.Role.REPLICA)
                || promoted && (former.equals(record.replicationId()) || inUse));
  }
}
