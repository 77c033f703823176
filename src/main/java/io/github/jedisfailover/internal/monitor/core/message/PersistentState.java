package io.github.jedisfailover.internal.monitor.core.message;

import io.github.jedisfailover.internal.monitor.core.settings.GlobalSettings;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What must survive a restart: the facts of a {@code sentinel.conf}. */
public record PersistentState(
    String myId, long currentEpoch, List<Group> groups, GlobalSettings global) {
  public PersistentState {
    groups = List.copyOf(groups);
  }

  /** Of a monitor whose settings are not stored but configured. */
  public PersistentState(String myId, long currentEpoch, List<Group> groups) {
    this(myId, currentEpoch, groups, GlobalSettings.DEFAULT);
  }

  public PersistentState withGroups(List<Group> next) {
    return new PersistentState(myId, currentEpoch, next, global);
  }

  public Optional<Group> group(String name) {
    return groups.stream().filter(g -> g.name().equals(name)).findFirst();
  }

  /**
   * One master group.
   *
   * @param leaderEpoch epoch of the last vote given in it
   * @param nodes what is known of its servers
   * @param settings empty if they come from a configuration and not from the stored state
   * @param attached replicas that may have confirmed writes of this master, where copies are
   *     counted
   */
  public record Group(
      String name,
      NodeAddress master,
      long configEpoch,
      long leaderEpoch,
      List<NodeAddress> replicas,
      List<KnownPeer> peers,
      Optional<MasterSettings> settings,
      Nodes nodes,
      List<NodeAddress> attached) {
    public Group(
        String name,
        NodeAddress master,
        long configEpoch,
        long leaderEpoch,
        List<NodeAddress> replicas,
        List<KnownPeer> peers) {
      this(name, master, configEpoch, leaderEpoch, replicas, peers, Optional.empty());
    }

    public Group(
        String name,
        NodeAddress master,
        long configEpoch,
        long leaderEpoch,
        List<NodeAddress> replicas,
        List<KnownPeer> peers,
        Optional<MasterSettings> settings) {
      this(
          name, master, configEpoch, leaderEpoch, replicas, peers, settings, Nodes.NONE, List.of());
    }

    public Group {
      replicas = List.copyOf(replicas);
      peers = List.copyOf(peers);

      attached = List.copyOf(attached);
    }

    /** With what is known of its servers' processes. */
    public Group with(Nodes known) {
      return new Group(
          name, master, configEpoch, leaderEpoch, replicas, peers, settings, known, attached);
    }

    /** With the replicas that may have confirmed writes. */
    public Group withAttached(List<NodeAddress> all) {
      return new Group(
          name, master, configEpoch, leaderEpoch, replicas, peers, settings, nodes, all);
    }
  }

  /**
   * What is known of the servers of a group in one configuration epoch. A monitor that has lost it
   * learns it again.
   *
   * @param level with {@code copies}, the run ids of the processes that have caught up
   * @param levelId the replication ID that they have caught up with; empty if it is not known
   * @param levelCopies how many replicas have each acknowledged write, which is at least 1
   * @param names the address at which the group knows each node that is configured by host name. Of
   *     several names with one address, the last has moved there most recently
   * @param former watched addresses that have left the seeds
   */
  public record Nodes(
      GroupRecord record,
      Set<String> level,
      String levelId,
      int levelCopies,
      Map<NodeAddress, NodeAddress> names,
      Set<NodeAddress> former) {
    public static final Nodes NONE =
        new Nodes(GroupRecord.NONE, Set.of(), "", 1, Map.of(), Set.of());

    public Nodes {
      level = Set.copyOf(level);
      levelCopies = Math.max(1, levelCopies);
      names = Collections.unmodifiableMap(new LinkedHashMap<>(names));
      former = Set.copyOf(former);
    }

    public Nodes withAtMostCopies(int copies) {
      return new Nodes(record, level, levelId, Math.min(levelCopies, copies), names, former);
    }
  }

  /** A voter and the id it last used. */
  public record KnownPeer(NodeAddress address, String id) {}
}
