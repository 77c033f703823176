package io.github.jedisfailover.internal.monitor.election.identity;

import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether a host name may use another of its addresses than the one that has not answered.
 * That address can lead to any server, so the group's record must show that it leads to the node.
 *
 * @param groupId empty for voters, whose nodes have no labels
 */
@NullMarked
public record AddressChoice(PersistentState.Group group, String groupId) {
  public static AddressChoice of(ElectionRecord record) {
    return new AddressChoice(record.group(), record.groupId());
  }

  /** Takes the newest record of the group that most of these servers belong to. */
  public static Optional<AddressChoice> among(Collection<NodeReport> servers, String masterName) {
    List<ElectionRecord> records =
        servers.stream()
            .flatMap(server -> Stream.ofNullable(server.register().record()))
            .filter(record -> record.group().name().equals(masterName))
            .toList();
    Comparator<ElectionRecord> holders =
        Comparator.comparingLong(
            one -> records.stream().filter(other -> other.groupId().equals(one.groupId())).count());
    return records.stream().max(holders.thenComparing(ElectionRecord.AGE)).map(AddressChoice::of);
  }

  /** The address at which the group knows the node with this name. */
  public Optional<NodeAddress> addressOf(NodeAddress name) {
    return Optional.ofNullable(group.nodes().names().get(name))
        .filter(address -> !runIdAt(address).isEmpty());
  }

  /**
   * @param other the server at another address of the name
   */
  public boolean accepts(NodeAddress name, NodeReport other) {
    GroupRecord known = group.nodes().record();
    Optional<NodeAddress> recorded = addressOf(name);
    if (known.runId().isEmpty() || recorded.equals(Optional.of(other.address()))) {
      return true;
    }
    if (known.accepts(other.runId()) || known.member(other.runId()).isPresent()) {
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
