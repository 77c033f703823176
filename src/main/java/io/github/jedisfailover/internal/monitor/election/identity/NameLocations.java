package io.github.jedisfailover.internal.monitor.election.identity;

import io.github.jedisfailover.internal.base.text.IpText;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Tells the core where the configured nodes are. DNS only says where to look: a name is where its
 * node's label answers, and it does not resolve while its answer leads to another node.
 *
 * @param seen the processes that may belong to the group, by route
 * @param unusable the routes that lead to other servers
 */
@NullMarked
record NameLocations(
    NodeMap map,
    ElectionRecord record,
    Identities identities,
    Lookup lookup,
    Map<NodeAddress, NodeReport> seen,
    Set<NodeAddress> unusable) {

  CoreInput.Seeds seeds(NodeMap previous) {
    Map<NodeAddress, NodeAddress> answers = new TreeMap<>(lookup.seeds().names());
    Map<NodeAddress, NodeAddress> names = new TreeMap<>();
    Set<NodeAddress> seeds = new LinkedHashSet<>();
    for (NodeAddress route : lookup.seeds().seeds()) {
      List<NodeAddress> given = new ArrayList<>(lookup.unresolvedAt(route));
      given.removeIf(name -> !bound().containsKey(name));
      answers.keySet().stream().filter(n -> route.equals(answers.get(n))).forEach(given::add);
      if (given.isEmpty()) {
        addressOf(route).ifPresent(seeds::add);
      }
      for (NodeAddress name : given) {
        Optional<NodeAddress> found = locate(name, answers.get(name));
        found.ifPresent(address -> names.put(name, address));
        found
            .or(() -> Optional.ofNullable(bound().get(name)))
            .or(() -> addressOf(route))
            .ifPresent(seeds::add);
      }
    }
    // The name of a moved node may be another client's, or may never have resolved here.
    new TreeMap<>(bound())
        .forEach(
            (name, address) ->
                labelled(name)
                    .filter(at -> !at.equals(address) || previous.seeds().names().containsKey(name))
                    .filter(at -> names.putIfAbsent(name, at) == null)
                    .ifPresent(seeds::add));
    seeds.removeAll(names.keySet());
    return new CoreInput.Seeds(lookup.seeds().masterName(), List.copyOf(seeds), names);
  }

  private Map<NodeAddress, NodeAddress> bound() {
    return record.group().nodes().names();
  }

  /** Empty for a route that may be private, and must therefore stay out of the record. */
  private Optional<NodeAddress> addressOf(NodeAddress route) {
    NodeAddress address = map.addressOf(route);
    NodeReport node = seen.get(route);
    boolean oneMachine =
        node != null
            && lookup.resolve(route).equals(node.local())
            && lookup.isLoopback(record.master());
    boolean shared = !map.hasPrivatePorts() || !lookup.isLoopback(address) || oneMachine;
    return Optional.of(address).filter(any -> shared || record.nodes().contains(address));
  }

  /**
   * @param answer {@code null} if the name does not resolve
   */
  private Optional<NodeAddress> locate(NodeAddress name, @Nullable NodeAddress answer) {
    NodeReport occupant = answer == null ? null : seen.get(answer);
    boolean known = bound().containsKey(name);
    boolean recorded = occupant != null && identities.isRecorded(occupant);
    boolean unnamed =
        occupant != null
            && identities.entry(occupant).filter(entry -> !entry.names().isEmpty()).isEmpty();
    // A label only identifies a restarted process. Between running ones, the name goes with DNS.
    boolean replaced =
        (unnamed || recorded)
            && keeper(name)
                .filter(node -> node.isValid() || identities.isRecorded(node))
                .isPresent();
    if (known && !replaced && labelled(name).isPresent()) {
      return labelled(name);
    } else if (answer == null || unusable.contains(answer)) {
      return Optional.empty();
    }
    boolean otherNode =
        occupant != null
            && !recorded
            && identities
                .entry(occupant)
                .filter(entry -> !entry.names().isEmpty() && !entry.names().contains(name))
                .isPresent();
    return addressOf(answer).filter(address -> known ? !otherNode : address.equals(answer));
  }

  private Optional<NodeReport> keeper(NodeAddress name) {
    return record.labels().stream()
        .filter(entry -> entry.names().contains(name))
        .findFirst()
        .flatMap(identities::keeperOf)
        .filter(node -> seen.containsKey(node.address()));
  }

  /** A valid register outside the members shows a process that its node has left behind. */
  private Optional<NodeAddress> labelled(NodeAddress name) {
    return keeper(name)
        .flatMap(
            node ->
                record
                    .addressOf(node.runId())
                    .or(
                        () ->
                            addressOf(node.address())
                                .filter(
                                    a -> !node.isValid() || record.members().all().contains(a))))
        .filter(address -> address.port() == name.port() && IpText.isIp(address.host()));
  }
}
