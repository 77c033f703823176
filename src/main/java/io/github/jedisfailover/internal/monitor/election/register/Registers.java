package io.github.jedisfailover.internal.monitor.election.register;

import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.safety.BootRule;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Determines what the registers of several nodes prove. */
@NullMarked
public final class Registers {
  private final String name;
  private final String groupId;
  private final @Nullable ElectionRecord known;
  private final List<NodeReport> reports;

  /** The record of another group, if the seeds have only a copy of that group's state. */
  private final Optional<ElectionRecord> copiedFrom;

  /**
   * @param name the group's name
   * @param seeds the configured nodes
   * @param known the last committed record that the reader remembers, if any
   */
  public Registers(
      Collection<NodeReport> reports,
      String name,
      Collection<NodeAddress> seeds,
      @Nullable ElectionRecord known) {
    this.name = name;
    this.reports = List.copyOf(reports);
    this.groupId = chooseGroup(seeds, known);
    this.known = known != null && known.groupId().equals(groupId) ? known : null;
    copiedFrom =
        this.known == null
            ? new CopiedState(
                    this.reports,
                    seeds,
                    reports.stream().filter(n -> recordOf(n).isPresent()).toList())
                .origin()
            : Optional.empty();
  }

  /**
   * A server of another group with the same name can appear at a node's address. The reader leaves
   * the group that it knows only if no valid register has it, and most seeds have another one.
   */
  private String chooseGroup(Collection<NodeAddress> seeds, @Nullable ElectionRecord remembered) {
    Map<String, Integer> weights = new TreeMap<>();
    Map<String, Integer> validSeeds = new TreeMap<>();
    for (NodeReport node : reports) {
      ElectionRecord record = node.register().record();
      if (record != null && record.group().name().equals(name)) {
        int seed = seeds.contains(node.address()) ? 1 : 0;
        boolean certain = node.isValid() || !node.register().label().isEmpty();
        weights.merge(record.groupId(), (1 + 9 * seed) * (certain ? 100 : 1), Integer::sum);
        if (node.isValid()) {
          validSeeds.merge(record.groupId(), seed, Integer::sum);
        }
      }
    }
    String most =
        weights.entrySet().stream()
            .max(Map.Entry.comparingByValue())
            .map(Map.Entry::getKey)
            .orElse("");
    boolean replaced =
        remembered == null
            || !validSeeds.containsKey(remembered.groupId())
                && 2 * validSeeds.getOrDefault(most, 0) > seeds.size();
    return replaced || remembered == null ? most : remembered.groupId();
  }

  /** Why the node must be neither counted nor written to; empty if it may be. */
  public static String whyForeign(NodeReport node, String name, String groupId) {
    ElectionRecord record = node.register().record();
    if (node.register().kind() == Register.Kind.OTHER_FORMAT) {
      return "a later version of this library has written its election state";
    } else if (record != null && !record.group().name().equals(name)) {
      return "its election state belongs to the master name '" + record.group().name() + "'";
    } else if (record != null && node.isValid() && !record.groupId().equals(groupId)) {
      return "its election state belongs to another group with the same name";
    }
    return "";
  }

  public String whyForeign(NodeReport node) {
    if (copiedFrom.isPresent() && recordOf(node).isPresent()) {
      return "its election state belongs to the group on "
          + copiedFrom.get().members().all()
          + ", which does not contain most of the given nodes. Perhaps a redis.conf was copied, or a node was reused or has a new address";
    }
    return whyForeign(node, name, groupId);
  }

  /** The nodes that are not foreign. */
  public List<NodeReport> own() {
    return where(node -> true);
  }

  public List<NodeReport> where(Predicate<NodeReport> condition) {
    return reports.stream()
        .filter(node -> whyForeign(node).isEmpty() && condition.test(node))
        .toList();
  }

  /** The node's record, unless it is another group's. */
  public Optional<ElectionRecord> recordOf(NodeReport node) {
    return Optional.ofNullable(node.register().record()).filter(r -> r.groupId().equals(groupId));
  }

  private Stream<ElectionRecord> records(Predicate<NodeReport> condition) {
    return where(condition).stream().flatMap(node -> recordOf(node).stream());
  }

  /**
   * The newest record of the valid registers, if they are a majority of that record's members. It
   * contains every commit, but may not be committed itself.
   */
  public Optional<ElectionRecord> proven() {
    return records(NodeReport::isValid)
        .max(ElectionRecord.AGE)
        .filter(newest -> newest.members().hasMajority(where(NodeReport::isValid)));
  }

  /** The proven record, if its master is committed: a majority has it from the same leader. */
  public Optional<ElectionRecord> committed() {
    return proven()
        .filter(newest -> newest.members().hasMajority(where(node -> agrees(node, newest))));
  }

  private boolean agrees(NodeReport node, ElectionRecord newest) {
    return node.isValid()
        && recordOf(node)
            .filter(r -> r.term() == newest.term() && r.hasSameMaster(newest))
            .isPresent();
  }

  /** The newest record of all, including hints and the reader's memory. It may be outdated. */
  public Optional<ElectionRecord> newest() {
    return Stream.concat(records(node -> true), Stream.ofNullable(known)).max(ElectionRecord.AGE);
  }

  /** The master that the roles of the nodes show, whatever their registers hold. */
  public BootRule.Decision masterByRoles() {
    return BootRule.decide(
        own().stream().collect(Collectors.toMap(NodeReport::address, NodeReport::info)));
  }

  public long highestTerm() {
    long promised = own().stream().mapToLong(node -> node.register().promised()).max().orElse(0);
    return Math.max(promised, newest().map(ElectionRecord::term).orElse(0L));
  }

  /**
   * The nodes that must all take part in an election without a {@link #proven} record. A member
   * whose host name has moved is expected at its new address. If two names lead to one address, the
   * second name stands for the missing member. If all nodes have restarted, their files may name
   * members that were replaced long ago, so the configured nodes suffice.
   */
  public Set<NodeAddress> required(CoreInput.Seeds seeds) {
    Set<NodeAddress> members = newest().map(record -> record.members().all()).orElse(Set.of());
    Map<NodeAddress, NodeAddress> names =
        new TreeMap<>(newest().map(record -> record.group().nodes().names()).orElse(Map.of()));
    Set<NodeAddress> required = new TreeSet<>(members);
    Set<NodeAddress> ambiguous = new TreeSet<>();
    Map<NodeAddress, NodeAddress> origins = new HashMap<>();
    Set<NodeAddress> resolved =
        names.keySet().stream()
            .filter(seeds.names()::containsKey)
            .map(names::get)
            .collect(Collectors.toSet());
    // Other clients may have other names for the same nodes.
    names
        .entrySet()
        .removeIf(e -> !seeds.names().containsKey(e.getKey()) && resolved.contains(e.getValue()));
    names.forEach(
        (name, before) -> {
          NodeAddress answer = seeds.names().getOrDefault(name, before);
          // A valid register outweighs a DNS answer, unless another node's name leads to its
          // address.
          boolean taken =
              names.entrySet().stream()
                  .anyMatch(
                      e ->
                          !e.getValue().equals(before)
                              && before.equals(seeds.names().get(e.getKey())));
          boolean valid = !where(node -> node.isValid() && node.address().equals(before)).isEmpty();
          NodeAddress now = valid && !taken ? before : answer;
          if (members.contains(before) || members.contains(now)) {
            required.remove(before);
            if (!origins.computeIfAbsent(now, any -> before).equals(before)) {
              ambiguous.add(name);
            }
          }
        });
    required.addAll(origins.keySet());
    required.addAll(ambiguous);
    where(NodeReport::isValid).stream()
        .map(NodeReport::address)
        .filter(members::contains)
        .forEach(required::add);
    if (required.size() < newest().map(record -> record.members().size()).orElse(0)) {
      required.addAll(members); // Only a leader reduces the number of members.
    }
    Set<NodeAddress> answering =
        own().stream().map(NodeReport::address).collect(Collectors.toSet());
    boolean outdated =
        ambiguous.isEmpty()
            && where(NodeReport::isValid).isEmpty()
            && (answering.containsAll(seeds.seeds())
                || Collections.disjoint(required, seeds.seeds()));
    return required.isEmpty() || outdated ? new TreeSet<>(seeds.seeds()) : required;
  }
}
