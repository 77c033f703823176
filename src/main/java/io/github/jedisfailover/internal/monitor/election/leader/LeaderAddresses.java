package io.github.jedisfailover.internal.monitor.election.leader;

import io.github.jedisfailover.internal.base.text.IpText;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.internal.monitor.election.context.Context;
import io.github.jedisfailover.internal.monitor.election.identity.AddressRepair;
import io.github.jedisfailover.internal.monitor.election.identity.ReplicationAddresses;
import io.github.jedisfailover.internal.monitor.election.register.ConnectionEnds;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Stands between the leader's core and the nodes. The core knows only recorded addresses, and the
 * nodes are given and report replication addresses.
 */
@NullMarked
final class LeaderAddresses {
  /** A replica connects within this time if it can reach its master. */
  private static final long CONNECT_MILLIS = 5_000;

  private static final long FRESH_MILLIS = 2_000;
  private static final long REPAIR_PROBE_MILLIS = 10_000;
  private static final List<String> ANNOUNCED = List.of("CONFIG", "GET", "replica-announce-*");
  static final List<String> MASTER_LINK = List.of("CLIENT", "LIST", "TYPE", "master");

  private final Context context;
  private final ReplicationAddresses addresses;
  private final NameReplacement names;
  private final Map<NodeAddress, Replication> nodes = new TreeMap<>();

  /** One node's last reply, with recorded addresses. */
  private static final class Replication {
    @Nullable InfoReport info;
    long readAt;

    /** Whether the node itself knows its master by a host name. */
    boolean byName;

    /** Since when it has been waiting for a link, without a command in between. */
    long waitingSince;

    /** Identifies the link whose ends were read last. */
    String examined = "";

    boolean warned;

    boolean isConnected() {
      return info != null && !info.master() && (info.linkUp() || info.syncing());
    }
  }

  LeaderAddresses(Context context) {
    this.context = context;
    addresses = new ReplicationAddresses(context.routes()::lookup, context.routes()::map);
    names = new NameReplacement(context, addresses);
  }

  void joined(Seizure seizure) {
    NodeAddress node = seizure.channel.node();
    addresses.connected(seizure.report(), seizure.carrier().channel.route());

    if (context.routes().map().routes().containsKey(node)) {
      context.routes().discardProbe(node);
    }
    nodes.remove(node);
    names.forget(node);
    if (!seizure.isAlias()) {
      seizure.channel.send(List.of(ANNOUNCED), replies -> announced(node, replies.get(0)));
    }
  }

  private void announced(NodeAddress node, Object reply) {
    if (reply instanceof List<?> pairs) {
      String port = value(pairs, "replica-announce-port");
      try {
        addresses.announces(
            node, value(pairs, "replica-announce-ip"), port.isEmpty() ? 0 : Integer.parseInt(port));
      } catch (IllegalArgumentException e) {
        // Redis accepts any text as the address, and the other candidates remain.
      }
    }
  }

  private static String value(List<?> pairs, String name) {
    int at = pairs.indexOf(name);
    return at >= 0 && at + 1 < pairs.size() ? String.valueOf(pairs.get(at + 1)) : "";
  }

  void retain(Set<NodeAddress> watched) {
    addresses.retain(watched);
    nodes.keySet().retainAll(watched);
    names.retain(watched);
  }

  /** Must be called only while the recorded master is in use and no failover runs. */
  void replaceNames(ElectionRecord record, LeaderLinks links) {
    names.advance(record, links).ifPresent(node -> of(node).waitingSince = context.now());
  }

  private Replication of(NodeAddress node) {
    return nodes.computeIfAbsent(node, any -> new Replication());
  }

  /** Returns a node's reply as the core must see it. */
  CoreInput.FromLink read(CoreInput.FromLink input, LeaderLink link, ElectionRecord record) {
    NodeAddress node = input.target().address();
    if (input instanceof CoreInput.Detached in) {
      return new CoreInput.Detached(in.target(), addresses.translate(node, in.info()));
    } else if (input instanceof CoreInput.InfoRead in) {
      InfoReport info = addresses.translate(node, in.info());
      if (hasLostNamedMaster(info, record)) {
        info = info.withAddresses(record.master(), info.replicas());
      }
      if (node.equals(link.address)) {
        names.read(link, in.info());
        note(link, info, in.info().masterAddress(), record);
      }
      return new CoreInput.InfoRead(in.target(), info, in.number());
    }
    return input;
  }

  /**
   * Once the accepted master answers, the core must see a former address in order to correct it.
   */
  private boolean hasLostNamedMaster(InfoReport replica, ElectionRecord record) {
    InfoReport master = of(record.master()).info;
    return (master == null || !master.runId().equals(record.masterRunId()) && !replica.linkUp())
        && addresses.usesFormerAddress(
            replica, record.master(), record.group().nodes().record().replicationId());
  }

  private void note(
      LeaderLink link, InfoReport info, @Nullable NodeAddress upstream, ElectionRecord record) {
    Replication node = of(link.address);
    Replication master = of(record.master());
    boolean first = node.info == null;
    node.info = info;
    node.byName = upstream != null && !IpText.isIp(upstream.host());
    node.readAt = context.now();
    InfoReport source = master.info;
    boolean running =
        source != null
            && source.master()
            && source.runId().equals(record.masterRunId())
            && !record.suspect()
            && context.now() - master.readAt < FRESH_MILLIS;
    if (!info.master() && info.linkUp()) {
      boolean direct = source != null && running && info.data().sameHistory(source.data());
      examine(link, node, upstream + " " + direct, direct ? record.master() : null);
    }
    // A replica that waits for its snapshot has no link yet, but its master lists it.
    boolean waits =
        source != null
            && running
            && record.master().equals(info.masterAddress())
            && !node.isConnected()
            && upstream != null
            && !isProven(record.master(), upstream)
            && source.replicas().size()
                <= nodes.values().stream().filter(Replication::isConnected).count();
    if (first || !waits) {
      node.waitingSince = context.now();
    } else if (context.now() - node.waitingSince >= CONNECT_MILLIS) {
      node.waitingSince = context.now();
      List<NodeAddress> candidates = addresses.candidates(record.master(), link.address);
      if (candidates.stream().anyMatch(candidate -> !candidate.equals(upstream))) {
        tryNext(link, candidates.get((candidates.indexOf(upstream) + 1) % candidates.size()));
      }
    }
  }

  /** A link by name does not prove the IP address, because a transparent proxy may require SNI. */
  private boolean isProven(NodeAddress master, NodeAddress upstream) {
    boolean replacesName = !IpText.isIp(master.host()) && addresses.isDirect(master, upstream);
    return addresses.isProven(master, upstream)
        && !(replacesName
            && nodes.values().stream().anyMatch(other -> other.isConnected() && other.byName));
  }

  private void examine(
      LeaderLink link, Replication node, String key, @Nullable NodeAddress master) {
    if (!key.equals(node.examined)) {
      node.examined = key;
      link.seizure()
          .channel
          .send(
              List.of(MASTER_LINK),
              replies ->
                  ConnectionEnds.first(replies.get(0))
                      .ifPresent(
                          ends ->
                              addresses.linked(link.address, ends.local(), ends.peer(), master)));
    }
  }

  private void tryNext(LeaderLink link, NodeAddress candidate) {
    Replication node = of(link.address);
    if (!node.warned) {
      node.warned = true;
      context.log(
          CoreAction.Level.WARNING,
          "Replica %s has not connected to the master, and is given the address %s. If this persists, check its masterauth, and set replica-announce-ip and replica-announce-port on all nodes"
              .formatted(link.address, candidate));
    }
    Target.Redis target = new Target.Redis(context.settings().name(), link.address);
    link.execute(new CoreAction.MakeReplicaOf(target, candidate, false));
  }

  /** Sends a command of the core, with the master's replication address. */
  void execute(CoreAction.ToLink action, LeaderLink link) {
    if (action instanceof CoreAction.MakeReplicaOf a) {
      link.execute(
          new CoreAction.MakeReplicaOf(a.target(), forNode(link, a.master()), a.dismisses()));
    } else if (action instanceof CoreAction.Follow a) {
      link.execute(new CoreAction.Follow(a.target(), forNode(link, a.master())));
    } else if (action instanceof CoreAction.StepDown a) {
      link.execute(new CoreAction.StepDown(a.target(), forNode(link, a.master())));
    } else {
      if (action instanceof CoreAction.MakeMaster || action instanceof CoreAction.Detach) {
        of(link.address).waitingSince = context.now();
        names.forget(link.address);
      }
      link.execute(action);
    }
  }

  /** Without a usable address the node is detached, so that it is no second master. */
  private NodeAddress forNode(LeaderLink link, NodeAddress master) {
    Replication node = of(link.address);
    node.waitingSince = context.now();
    names.forget(link.address);
    if (master.equals(CoreAction.Detach.NOBODY)) {
      return master;
    }
    List<NodeAddress> candidates = addresses.candidates(master, link.address);
    if (candidates.isEmpty() && !node.warned) {
      node.warned = true;
      context.log(
          CoreAction.Level.WARNING,
          "Node %s cannot replicate from %s, because each known address of that master would lead it to itself. Set replica-announce-ip on all nodes"
              .formatted(link.address, master));
    }
    return candidates.isEmpty() ? CoreAction.Detach.NOBODY : candidates.get(0);
  }

  /**
   * The recorded addresses that do not lead this client to their node, each with its route if the
   * servers use that too. Empty until all of them have been tried.
   */
  Map<NodeAddress, NodeAddress> repairs(ElectionRecord record, List<NodeReport> joined) {
    Map<NodeAddress, NodeAddress> routes = context.routes().map().routes();
    Map<NodeAddress, NodeAddress> repairs = new TreeMap<>();
    boolean tried = true;
    for (NodeReport node : joined) {
      NodeAddress address = node.address();
      NodeAddress route = routes.get(address);
      if (route != null
          && record.addressOf(node.runId()).equals(Optional.of(address))
          && addresses.mayReplace(address, route)) {
        context.routes().probe(address, REPAIR_PROBE_MILLIS);
        tried &= context.routes().isProbed(address);
        // A name was recorded in place of its address while it did not resolve.
        boolean resolved = route.equals(context.routes().lookup().seeds().names().get(address));
        if (resolved || !context.routes().leadsTo(address, node.runId())) {
          repairs.put(address, route);
        }
      }
    }
    return tried ? AddressRepair.possible(record, repairs) : Map.of();
  }
}
