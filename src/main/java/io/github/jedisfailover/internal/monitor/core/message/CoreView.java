package io.github.jedisfailover.internal.monitor.core.message;

import io.github.jedisfailover.internal.base.text.AvoidReason;
import io.github.jedisfailover.internal.monitor.core.settings.GlobalSettings;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.internal.monitor.core.settings.Periods;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.WritePromise;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the core would tell about itself now: the read model behind the served commands. Ages are
 * milliseconds before the moment the view was taken.
 *
 * @param canVote whether this monitor may vote now
 */
public record CoreView(
    String myId,
    long currentEpoch,
    boolean tilt,
    long tiltMillis,
    boolean canVote,
    List<Master> masters,
    GlobalSettings global,
    Periods periods,
    int simulatedFailures) {
  public CoreView {
    masters = List.copyOf(masters);
  }

  public Optional<Master> master(String name) {
    return masters.stream().filter(m -> m.name().equals(name)).findFirst();
  }

  /**
   * What all instances have. {@code flags} are Sentinel's, in Sentinel's order, comma separated.
   *
   * @param sDownMillis age of the state, -1 if not down
   * @param oDownMillis age of the state, -1 if not down
   */
  public record Instance(
      String name,
      NodeAddress address,
      String runId,
      String flags,
      int pendingCommands,
      long lastPingSentMillis,
      long lastOkPingMillis,
      long lastPingReplyMillis,
      long sDownMillis,
      long oDownMillis,
      long downAfterMillis) {}

  /**
   * What Redis nodes have in addition.
   *
   * @param info the last INFO as it was read; empty if there was none
   */
  public record RedisPart(
      long infoRefreshMillis, String roleReported, long roleReportedMillis, String info) {}

  /**
   * One master group.
   *
   * @param current the address clients must use: the promoted replica's once it reported master
   * @param process which process at that address clients may use
   * @param answers whether a process answers there, be it with errors
   * @param record what this monitor has recorded about the servers in this epoch
   * @param failoverState Sentinel's name of the state, or {@code null} if no failover is running
   * @param readiness for the next failover
   * @param strangers who votes too and is not in the list of configured voters
   * @param copies what this monitor knows of the copies of writes
   * @param copiesObstacle why confirmed writes are not safe now; empty if they are, or if copies
   *     are not counted
   * @param stateMissing whether this monitor started without state and may not know of an earlier
   *     failover yet
   * @param diverged whether {@code current} rejected a replicated command while it was a replica
   * @param uncounted the replicas whose acknowledgements must not count
   */
  public record Master(
      Instance instance,
      NodeAddress current,
      MasterProcess process,
      boolean answers,
      GroupRecord record,
      String failoverState,
      RedisPart redis,
      long configEpoch,
      MasterSettings settings,
      List<Replica> replicas,
      List<Peer> peers,
      Readiness readiness,
      List<NodeAddress> strangers,
      SyncReplicaReport copies,
      String copiesObstacle,
      boolean stateMissing,
      boolean diverged,
      Set<NodeAddress> uncounted) {
    public Master {
      strangers = List.copyOf(strangers);
      replicas = List.copyOf(replicas);
      peers = List.copyOf(peers);
    }

    public String name() {
      return instance.name();
    }

    public int quorum() {
      return settings.quorum();
    }

    /** What it promises of writes that replicas have confirmed. */
    public WritePromise promise() {
      return copies.copies() > 0
          ? new WritePromise(copies.copies(), copiesObstacle)
          : WritePromise.NONE;
    }

    /**
     * Whether a process answers there that nobody may use. Where nobody answers, Sentinel names the
     * master all the same, and it does no harm.
     */
    public boolean withheld() {
      return process.held() && answers;
    }
  }

  /**
   * One replica.
   *
   * @param serves whether clients in this JVM read from it
   * @param verdict the word of an {@link AvoidReason}, or {@code no}; empty at the Sentinel port
   */
  public record Replica(
      Instance instance,
      RedisPart redis,
      long masterLinkDownMillis,
      boolean linkUp,
      NodeAddress masterAddress,
      int priority,
      long offset,
      boolean announced,
      boolean serves,
      String verdict) {}

  /**
   * One other voter, as known for one master.
   *
   * @param linkShares groups that share the link to it
   * @param claimedMaster the master it named last, {@code null} if it named none to us itself
   * @param claimedEpoch of the failover that made it
   * @param votes {@code false} if it has reported that it cannot vote
   */
  public record Peer(
      Instance instance,
      long lastHelloMillis,
      String votedLeader,
      long votedLeaderEpoch,
      int linkShares,
      NodeAddress claimedMaster,
      long claimedEpoch,
      boolean votes) {}
}
