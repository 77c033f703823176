package io.github.jedisfailover.internal.monitor.election.identity;

import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.LabelledNode;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Keeps the record's entries for the labels up to date. */
@NullMarked
public final class LabelRule {
  private LabelRule() {}

  /**
   * A member whose process the record names.
   *
   * @param id the node ID in its label
   * @param saved {@code null} if this leader has not tried to save the label
   */
  public record Holder(NodeAddress address, String id, @Nullable Boolean saved) {}

  /**
   * @param located where each host name leads now
   */
  public static List<LabelledNode> next(
      ElectionRecord record, List<Holder> holders, Map<NodeAddress, NodeAddress> located) {
    Map<NodeAddress, NodeAddress> bound = record.group().nodes().names();
    Map<NodeAddress, String> owners = new TreeMap<>();
    Map<String, LabelledNode> entries = new TreeMap<>();
    for (LabelledNode entry : record.labels()) {
      entries.put(entry.id(), entry);
      entry.names().stream().filter(bound::containsKey).forEach(n -> owners.put(n, entry.id()));
    }
    for (Holder holder : holders) {
      LabelledNode before = entries.get(holder.id());
      boolean saved = Objects.requireNonNullElse(holder.saved(), before != null && before.saved());
      entries.put(holder.id(), new LabelledNode(holder.id(), holder.address(), saved, List.of()));
      bound.forEach(
          (name, address) -> {
            // A name passes from one label to another only if it leads to the new holder.
            boolean leads = address.equals(located.get(name));
            boolean free = !owners.containsKey(name) && !located.containsKey(name);
            if (address.equals(holder.address()) && (leads || free)) {
              owners.put(name, holder.id());
            }
          });
    }
    List<LabelledNode> next = new ArrayList<>();
    for (LabelledNode entry : entries.values()) {
      List<NodeAddress> names =
          owners.keySet().stream().filter(name -> entry.id().equals(owners.get(name))).toList();
      boolean superseded =
          holders.stream()
              .anyMatch(h -> h.address().equals(entry.address()) && !h.id().equals(entry.id()));
      if (!names.isEmpty() || !superseded && record.nodes().contains(entry.address())) {
        next.add(new LabelledNode(entry.id(), entry.address(), entry.saved(), names));
      }
    }
    return List.copyOf(next);
  }
}
