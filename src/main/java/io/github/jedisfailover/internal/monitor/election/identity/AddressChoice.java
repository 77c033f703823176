package io.github.jedisfailover.internal.monitor.election.identity;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether a host name may use another of its addresses than the one that has not answered.
 * That address can lead to any server, so the group's record or INFO must show that it leads to the
 * node.
 *
 * @param groupId empty for voters, whose nodes have no labels
 */
@NullMarked
public record AddressChoice(PersistentState.Group group, String groupId) {
  public static AddressChoice of(ElectionRecord record) {
    return new AddressChoice(record.group(), record.groupId());
  }

  /**
   * Takes the newest record of the group that most of these servers belong to.
   *
   * @param masterName empty for any group
   * @param needed how many of the servers must belong to that group
   */
  public static Optional<AddressChoice> among(
      Collection<NodeReport> servers, String masterName, int needed) {
    List<ElectionRecord> records =
        servers.stream()
            .flatMap(server -> Stream.ofNullable(server.register().record()))
            .filter(record -> masterName.isEmpty() || record.group().name().equals(masterName))
            .toList();
    ToLongFunction<ElectionRecord> holders =
        one -> records.stream().filter(other -> other.groupId().equals(one.groupId())).count();
    return records.stream()
        .filter(record -> holders.applyAsLong(record) >= needed)
        .max(Comparator.comparingLong(holders).thenComparing(ElectionRecord.AGE))
        .map(AddressChoice::of);
  }

  /** Whether these are several servers without a record, which INFO shows to be one group. */
  public static boolean areOneNewGroup(List<NodeReport> servers) {
    if (servers.size() <= 1
        || servers.stream().map(NodeReport::runId).distinct().count() < servers.size()
        || servers.stream().anyMatch(server -> server.register().record() != null)) {
      return false;
    }
    List<NodeReport> tied = new ArrayList<>(servers.subList(0, 1));
    for (int i = 0; i < tied.size(); i++) {
      NodeReport one = tied.get(i);
      for (NodeReport other : servers) {
        if (!tied.contains(other) && (refersTo(one, other) || refersTo(other, one))) {
          tied.add(other);
        }
      }
    }
    return tied.size() == servers.size() || servers.stream().allMatch(AddressChoice::isBlank);
  }

  private static boolean refersTo(NodeReport one, NodeReport other) {
    return one.info().data().sameHistory(other.info().data())
        || other.address().equals(one.info().masterAddress())
        || one.info().replicas().contains(other.address());
  }

  /**
   * Whether the server is as the start script leaves a new node, with or without imported data.
   * That suffices only at the network address of the host's own name, which other hosts use too.
   */
  public static boolean awaitsRole(NodeReport server) {
    return server.register().record() == null
        && CoreAction.Detach.NOBODY.equals(server.info().masterAddress());
  }

  private static boolean isBlank(NodeReport server) {
    return server.info().data().empty()
        && CoreAction.Detach.NOBODY.equals(server.info().masterAddress());
  }

  /** Whether the record has a process at this address. */
  public boolean hasNodeAt(NodeAddress address) {
    return !runIdAt(address).isEmpty();
  }

  /** The address at which the group knows the node with this name. */
  public Optional<NodeAddress> addressOf(NodeAddress name) {
    return Optional.ofNullable(group.nodes().names().get(name)).filter(this::hasNodeAt);
  }

  /**
   * @param other the server at another address of the name
   */
  public boolean accepts(NodeAddress name, NodeReport other) {
    GroupRecord known = group.nodes().record();
    Optional<NodeAddress> recorded = addressOf(name);
    if (recorded.equals(Optional.of(other.address()))) {
      return true;
    }
    if (!known.runId().isEmpty() && known.accepts(other.runId())
        || known.member(other.runId()).isPresent()) {
      // A name for several servers must not leave a node just because that is down.
      return recorded.map(this::runIdAt).map(other.runId()::equals).orElse(true);
    }
    ElectionRecord stored = other.register().record();
    return stored != null
        && stored.groupId().equals(groupId)
        && !other.register().label().isEmpty();
  }

  private String runIdAt(NodeAddress address) {
    GroupRecord known = group.nodes().record();
    return address.equals(group.master())
        ? known.runId()
        : Optional.ofNullable(known.members().get(address))
            .map(GroupRecord.Member::runId)
            .orElse("");
  }
}
