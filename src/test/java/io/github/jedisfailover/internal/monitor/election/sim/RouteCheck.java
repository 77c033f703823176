package io.github.jedisfailover.internal.monitor.election.sim;

import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.election.identity.AddressRepair;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.LabelledNode;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Checks that one client's routes do not become, or do not remain, the group's addresses. */
final class RouteCheck {
  private final ElectionWorld world;

  /** The newest record that a node has stored, with the addresses as they were written. */
  private ElectionRecord newest;

  /**
   * Recorded routes whose node has restarted without a label, so that no client can identify it.
   */
  private final Set<NodeAddress> lost = new HashSet<>();

  RouteCheck(ElectionWorld world) {
    this.world = world;
  }

  /** Returns the record with the nodes' own addresses, by which the other checks know them. */
  ElectionRecord stored(ElectionRecord record, SimClient writer) {
    if (record == null) {
      return null;
    }
    if (newest == null
        || !newest.groupId().equals(record.groupId())
        || ElectionRecord.AGE.compare(record, newest) > 0) {
      if (newest != null
          && newest.term() == record.term()
          && newest.groupId().equals(record.groupId())) {
        for (NodeAddress member : record.members().all()) {
          NodeAddress own = world.node(member).address;
          world.check(
              member.equals(own)
                  || !newest.members().all().contains(own)
                  || newest.members().all().contains(member)
                  // The address stood for another node, which has left it.
                  || newest.group().nodes().former().contains(own),
              "ROUTES: %s replaces the member %s with its route %s",
              writer,
              own,
              member);
        }
        world.count(
            Tally.REPAIRS,
            Tunnels.isRoute(newest.master())
                    && world.node(newest.master()).address.equals(record.master())
                ? 1
                : 0);
      }
      newest = record;
      lost.retainAll(recordedRoutes());
    }
    Map<NodeAddress, NodeAddress> own = new TreeMap<>();
    Stream.concat(record.nodes().stream(), record.labels().stream().map(LabelledNode::address))
        .filter(Tunnels::isRoute)
        .forEach(route -> own.put(route, world.node(route).address));
    return own.isEmpty() ? record : withFormerOf(record, AddressRepair.apply(record, own));
  }

  /**
   * A repair drops the former addresses that it touches. Equal groups would then differ if their
   * records have other members or labels.
   */
  private static ElectionRecord withFormerOf(ElectionRecord written, ElectionRecord repaired) {
    PersistentState.Nodes n = repaired.group().nodes();
    Set<NodeAddress> former = written.group().nodes().former();
    PersistentState.Nodes nodes =
        new PersistentState.Nodes(
            n.record(), n.level(), n.levelId(), n.levelCopies(), n.names(), former);
    return repaired.with(repaired.group().with(nodes));
  }

  /**
   * Empty unless a leader inside the network has left the route of a running member in the record.
   */
  String problem() {
    return newest.members().all().stream()
        .filter(
            member ->
                Tunnels.isRoute(member)
                    && world.node(member).alive
                    && world.leaders().get(0).tunnels == Tunnels.NONE)
        .map(member -> "the route " + member + " is still a member")
        .findFirst()
        .orElse("");
  }

  /** The forwarded ports among the newest record's addresses. */
  List<NodeAddress> recordedRoutes() {
    return newest.nodes().stream().filter(Tunnels::isRoute).toList();
  }

  void started(SimNode node) {
    if (newest != null && Register.parse(node.setting).label().isEmpty()) {
      recordedRoutes().stream().filter(route -> world.node(route) == node).forEach(lost::add);
    }
  }

  /** Whether the record has this node only by a route that no client can match with it. */
  boolean isLost(SimNode node) {
    return lost.stream().anyMatch(route -> world.node(route) == node);
  }

  /** Counts the replicas that are attached under a lost route, and again as a new node. */
  long attachedTwice() {
    List<NodeAddress> attached = newest.group().attached();
    return attached.stream()
        .filter(route -> lost.contains(route) && attached.contains(world.node(route).address))
        .count();
  }

  /** The nodes that are joining as new members, while the members still have their lost route. */
  List<NodeAddress> membersTwice() {
    Set<NodeAddress> members = newest.members().all();
    return members.stream()
        .filter(lost::contains)
        .map(route -> world.node(route).address)
        .filter(members::contains)
        .toList();
  }

  /** Whether a member is recorded by one client's route, and has restarted without its label. */
  boolean hasLostMember() {
    return newest.members().all().stream()
        .filter(Tunnels::isRoute)
        .map(world::node)
        .anyMatch(node -> Register.parse(node.setting).label().isEmpty());
  }
}
