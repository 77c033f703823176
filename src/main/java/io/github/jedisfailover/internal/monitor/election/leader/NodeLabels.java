package io.github.jedisfailover.internal.monitor.election.leader;

import io.github.jedisfailover.internal.base.text.IpText;
import io.github.jedisfailover.internal.monitor.election.context.Context;
import io.github.jedisfailover.internal.monitor.election.identity.LabelRule;
import io.github.jedisfailover.internal.monitor.election.identity.NodeMap;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.FirstRewriteRule;
import io.github.jedisfailover.internal.monitor.election.register.LabelledNode;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Labels the members that the record has accepted, and has them save the label with the state. */
@NullMarked
final class NodeLabels {

  private final Context context;
  private final LeaderLinks links;

  NodeLabels(Context context, LeaderLinks links) {
    this.context = context;
    this.links = links;
  }

  /** A process that the record does not name yet may be a stranger, or may be detached for now. */
  private List<LeaderLink> accepted(ElectionRecord record) {
    return links.carriers(record.members().all()).stream()
        .filter(link -> record.addressOf(link.seizure().report().runId()).isPresent())
        .toList();
  }

  /**
   * A founder labels all members at once. Its addresses may be routes of its own, and other clients
   * have no other way to recognize a member until that has replicated.
   */
  ElectionRecord first(ElectionRecord record) {
    boolean founds = record.labels().isEmpty() && record.masterRunId().isEmpty();
    return founds ? update(record, links.carriers(record.members().all())) : fit(record);
  }

  /**
   * Adds the entries of the members that must get a label with their first register. Clients with
   * other routes could not count that member otherwise. A node with a host name waits until it is
   * accepted, because a stranger must not take the name.
   */
  ElectionRecord withNewMembers(ElectionRecord record) {
    List<LeaderLink> unlabelled = links.carriers(record.members().all());
    unlabelled.removeIf(link -> !link.label.isEmpty() || !lacksEntry(link, record));
    ElectionRecord next = unlabelled.isEmpty() ? record : update(record, unlabelled);
    return next.labels().equals(record.labels()) ? record : next;
  }

  private boolean lacksEntry(LeaderLink link, ElectionRecord record) {
    NodeAddress member = memberAt(link, record);
    boolean named =
        !IpText.isIp(member.host()) || record.group().nodes().names().containsValue(member);
    return (!named || IpText.isLoopback(member.host()))
        && record.labelled(context.routes().map().label(link.seizure().report().runId())).isEmpty();
  }

  /** Returns the record with current entries, and prepares the labels for its commit. */
  ElectionRecord update(ElectionRecord record) {
    return update(record, accepted(record));
  }

  private ElectionRecord update(ElectionRecord record, List<LeaderLink> members) {
    NodeMap map = context.routes().map();
    List<LabelRule.Holder> holders = new ArrayList<>();
    for (LeaderLink link : members) {
      String runId = link.seizure().report().runId();
      if (link.label.isEmpty()) {
        link.label = map.label(runId).isEmpty() ? LabelledNode.idFor(runId) : map.label(runId);
      }
      holders.add(
          new LabelRule.Holder(
              record.addressOf(runId).orElseGet(() -> memberAt(link, record)),
              link.label,
              link.seizure().file().isSaved()));
    }
    return fit(record.withLabels(LabelRule.next(record, holders, map.seeds().names())));
  }

  /** Withdraws the mark of each node that has failed to save, and changes no other entry. */
  ElectionRecord withFailedSaves(ElectionRecord record) {
    List<String> failed =
        accepted(record).stream()
            .filter(link -> Boolean.FALSE.equals(link.seizure().file().isSaved()))
            .map(link -> context.routes().map().label(link.seizure().report().runId()))
            .toList();
    return record.withLabels(
        record.labels().stream()
            .map(
                e ->
                    failed.contains(e.id())
                        ? new LabelledNode(e.id(), e.address(), false, e.names())
                        : e)
            .toList());
  }

  /** The connection may have been opened for another address of the member. */
  private NodeAddress memberAt(LeaderLink link, ElectionRecord record) {
    return record.members().all().stream()
        .filter(member -> links.carrier(member).filter(link::equals).isPresent())
        .findFirst()
        .orElse(link.address);
  }

  /** Redis 6.2 limits the length of the state, and a failover matters more than the labels. */
  ElectionRecord fit(ElectionRecord record) {
    return links.carriers(record.members().all()).stream().allMatch(link -> link.hasRoomFor(record))
        ? record
        : record.withLabels(List.of());
  }

  /**
   * Each file gets all entries, because any of them can be the newest after a cold start. With
   * another {@code whenUncertain} than the default, that start also needs the record itself.
   */
  void saveToConfigFiles(ElectionRecord committed) {
    boolean mayWait =
        !context.settings().isStrict()
            && !context.settings().promotesUncertain()
            && FirstRewriteRule.mayWait(committed, node -> links.carrier(node).isPresent())
            // The record does not show a saved node if its labels are too long for Redis 6.2.
            && accepted(committed).stream()
                .noneMatch(link -> Boolean.TRUE.equals(link.seizure().file().isSaved()));
    for (LeaderLink link : accepted(committed)) {
      if (link.hasStored(committed)) {
        link.seizure().file().maintain(mayWait);
        link.updateProof(committed);
      }
    }
  }
}
