package io.github.jedisfailover.internal.failover;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * Where copies are counted: what keeps writes from being confirmed now, and a master from being
 * replaced if it failed now. Pure.
 */
final class CopyOutlook {
  private CopyOutlook() {}

  /** Two sentences each, as in {@link Readiness}. */
  static List<String> of(Names names, Group g) {
    List<String> remarks = new ArrayList<>();
    int copies = g.settings.copies();
    if (copies == 0 || g.failingOver() || g.master().sDown()) {
      return remarks;
    }
    String obstacle = AttachRule.obstacle(g);
    if (!obstacle.isEmpty()) {
      remarks.add("Replicated writes are refused, since " + obstacle + ". Set copies alike in all");
    }
    long fed = g.replicas.values().stream().filter(r -> follows(g, r)).count();
    if (fed < copies) {
      remarks.add(
          "Replicated writes wait, since %d of the %d replicas that must confirm them follow %s. Start a replica"
              .formatted(fed, copies, g.master().address()));
    }
    TreeSet<NodeAddress> missing = countedByAnybody(names, g);
    g.replicas.values().stream()
        .filter(r -> r.usable() && g.attachments().level.contains(r.runId()))
        .forEach(r -> missing.remove(r.address()));
    if (!missing.isEmpty() && missing.size() >= copies) {
      remarks.add(
          "A master that dies now is not replaced by itself, since only %s may have some confirmed writes. Start them, or mend their replication, or if they are gone for good give SENTINEL RESET %s to each voter"
              .formatted(missing, g.name()));
    }
    return remarks;
  }

  /** A leader believes each voter that has elected it. */
  private static TreeSet<NodeAddress> countedByAnybody(Names names, Group g) {
    TreeSet<NodeAddress> attached = new TreeSet<>(g.attachments().nodes);
    g.opinions.forEach(
        (peer, o) -> {
          if (peer.link.up() && o.copies != null && o.copies.epoch() == g.configEpoch()) {
            o.copies.attached().forEach(node -> attached.add(g.known(names, node)));
          }
        });
    return attached;
  }

  private static boolean follows(Group g, WatchedNode r) {
    return r.member() && r.usable() && r.follows(g.master().address());
  }
}
