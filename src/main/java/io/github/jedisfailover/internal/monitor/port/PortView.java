package io.github.jedisfailover.internal.monitor.port;

import io.github.jedisfailover.internal.monitor.core.message.CoreView;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.message.Readiness;
import io.github.jedisfailover.internal.monitor.core.message.SyncReplicaReport;
import io.github.jedisfailover.internal.monitor.core.settings.GlobalSettings;
import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.internal.monitor.core.settings.Periods;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Builds the read model behind the served commands from a {@link PortState}. Times and offsets are
 * 0, because a topology has none.
 */
@NullMarked
public final class PortView {
  private static final int DEFAULT_PRIORITY = 100;
  private static final String UNCONFIRMED =
      "The master has not answered as the accepted process, so this port sends no client to it. If this persists, run jedis-failover doctor";

  private final String id;
  private final MasterSettings settings;

  public PortView(String id, MasterSettings settings) {
    this.id = id;
    // A client with "sentinels" must not expect a guarantee for replicated writes from the port.
    this.settings = settings.with(MasterOption.COPIES, 0).with(MasterOption.COPIES_CHOSEN, 1);
  }

  /**
   * The view has no group while the master's address is unknown.
   *
   * @param observer whether the caller is this library. It gets the accepted run IDs and checks
   *     them itself, so it needs no confirmation
   * @param peers the other ports
   * @param hidden the replicas with {@code replica-announced no}
   */
  public CoreView of(
      PortState state,
      boolean observer,
      List<NodeAddress> peers,
      Set<NodeAddress> hidden,
      Readiness readiness) {
    List<CoreView.Master> groups =
        state.master().map(at -> master(state, at, observer, peers, hidden, readiness)).stream()
            .toList();
    long epoch = state.snapshot().version().configEpoch();
    return new CoreView(
        id, epoch, false, -1, false, groups, GlobalSettings.DEFAULT, Periods.DEFAULT, 0);
  }

  private CoreView.Master master(
      PortState state,
      NodeAddress address,
      boolean observer,
      List<NodeAddress> peers,
      Set<NodeAddress> hidden,
      Readiness readiness) {
    boolean usable = observer ? state.isUsable() : state.confirmed();
    MasterProcess process = usable ? state.inUse() : state.process();
    Set<String> accepted = process.runIds();
    String runId = accepted.size() == 1 ? accepted.iterator().next() : "";
    return new CoreView.Master(
        instance(settings.name(), address, runId, "master", usable),
        address,
        usable || observer ? process : MasterProcess.HELD,
        true, // An address at which nothing answers is withheld too, because it may restart empty.
        GroupRecord.NONE,
        null,
        new CoreView.RedisPart(0, "master", 0, ""),
        state.snapshot().version().configEpoch(),
        settings,
        state.snapshot().replicas().stream()
            .map(r -> replica(r, address, observer, hidden))
            .toList(),
        peers.stream().map(this::peer).toList(),
        usable || observer || !readiness.obstacles().isEmpty()
            ? readiness
            : new Readiness(List.of(UNCONFIRMED), readiness.limits(), List.of()),
        List.of(),
        SyncReplicaReport.NONE,
        "",
        false,
        false,
        Set.of());
  }

  /** Most clients read from every replica that is not down, even from one that has no data. */
  private CoreView.Replica replica(
      NodeView node, NodeAddress master, boolean observer, Set<NodeAddress> hidden) {
    boolean up = observer ? node.reachable() : node.fitForReads();
    return new CoreView.Replica(
        instance(node.address().toString(), node.address(), "", "slave", up),
        new CoreView.RedisPart(0, "slave", 0, ""),
        0,
        node.fitForReads(),
        master,
        DEFAULT_PRIORITY,
        0,
        observer || !hidden.contains(node.address()),
        node.fitForReads(),
        "");
  }

  private CoreView.Peer peer(NodeAddress address) {
    return new CoreView.Peer(
        instance(address.toString(), address, "", "sentinel", true), 0, "?", 0, 1, null, 0, false);
  }

  private CoreView.Instance instance(
      String name, NodeAddress address, String runId, String role, boolean up) {
    String flags = up ? role : "s_down," + role;
    return new CoreView.Instance(
        name, address, runId, flags, 0, 0, 0, 0, up ? -1 : 0, -1, settings.downAfterMillis());
  }
}
