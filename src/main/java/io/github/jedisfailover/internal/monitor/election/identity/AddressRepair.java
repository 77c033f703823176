package io.github.jedisfailover.internal.monitor.election.identity;

import io.github.jedisfailover.internal.base.text.IpText;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.LabelledNode;
import io.github.jedisfailover.internal.monitor.election.register.Members;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/**
 * Gives nodes other addresses in a record. The members remain the same processes, so one commit
 * suffices, and the epoch does not change.
 */
@NullMarked
public final class AddressRepair {
  private final Map<NodeAddress, NodeAddress> changes;

  private AddressRepair(Map<NodeAddress, NodeAddress> changes) {
    this.changes = changes;
  }

  /** Omits the changes whose new address another member keeps. */
  public static Map<NodeAddress, NodeAddress> possible(
      ElectionRecord record, Map<NodeAddress, NodeAddress> wanted) {
    Map<NodeAddress, NodeAddress> changes = new TreeMap<>(wanted);
    Set<NodeAddress> taken = record.members().all();
    taken.add(record.master());
    boolean shrunk = true;
    while (shrunk) {
      shrunk = changes.values().removeIf(to -> taken.contains(to) && !changes.containsKey(to));
    }
    return changes;
  }

  /**
   * @param changes the new addresses by the recorded ones
   */
  public static ElectionRecord apply(ElectionRecord record, Map<NodeAddress, NodeAddress> changes) {
    return new AddressRepair(changes).record(record);
  }

  private ElectionRecord record(ElectionRecord r) {
    PersistentState.Group g = r.group();
    NodeAddress master = of(g.master());
    return r.with(
            new Members(Set.copyOf(of(r.members().current())), Set.copyOf(of(r.members().next()))))
        .with(
            new PersistentState.Group(
                g.name(),
                master,
                g.configEpoch(),
                g.leaderEpoch(),
                of(g.replicas()).stream().filter(replica -> !replica.equals(master)).toList(),
                g.peers(),
                g.settings(),
                nodes(g.nodes()),
                of(g.attached())))
        .withLabels(
            r.labels().stream()
                .map(
                    node ->
                        new LabelledNode(node.id(), of(node.address()), node.saved(), node.names()))
                .toList());
  }

  private PersistentState.Nodes nodes(PersistentState.Nodes before) {
    GroupRecord known = before.record();
    Map<NodeAddress, GroupRecord.Member> members = new TreeMap<>();
    // An entry at the new address describes the same process, or an earlier one.
    known
        .members()
        .forEach(
            (address, member) -> {
              if (changes.containsKey(address) || !members.containsKey(address)) {
                members.put(of(address), member);
              }
            });
    if (!changes.isEmpty()) {
      members.values().removeIf(member -> known.accepts(member.runId()));
    }
    // A name for a loopback address was one client's route. Any other name follows its node.
    Map<NodeAddress, NodeAddress> names = new LinkedHashMap<>();
    before
        .names()
        .forEach(
            (name, address) -> {
              NodeAddress next = of(address);
              boolean shared =
                  !IpText.isLoopback(address.host())
                      && next.port() == name.port()
                      && IpText.isIp(next.host());
              if (shared || next.equals(address)) {
                names.put(name, next);
              }
            });
    Set<NodeAddress> former = new TreeSet<>(before.former());
    former.removeAll(changes.keySet());
    former.removeAll(changes.values());
    return new PersistentState.Nodes(
        new GroupRecord(known.runId(), known.replicationId(), known.durable(), members),
        before.level(),
        before.levelId(),
        before.levelCopies(),
        names,
        former);
  }

  private NodeAddress of(NodeAddress address) {
    return changes.getOrDefault(address, address);
  }

  private List<NodeAddress> of(Collection<NodeAddress> addresses) {
    return addresses.stream().map(this::of).distinct().sorted().toList();
  }
}
