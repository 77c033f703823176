package io.github.jedisfailover.internal.monitor.election.register;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.safety.BootRule;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Finds the replicas that can lose writes by synchronizing from a master that has restarted. */
@NullMarked
public final class EndangeredReplicas {
  private EndangeredReplicas() {}

  /**
   * The replicas without a link that are not detached. If a record shows the restart, any of them
   * may have writes that the master lacks. Otherwise only their data can show that.
   */
  public static List<NodeReport> of(NodeReport master, Registers registers) {
    boolean restarted =
        registers
            .newest()
            .filter(record -> record.master().equals(master.address()))
            .filter(record -> !record.masterRunId().isEmpty())
            .filter(record -> record.addressOf(master.runId()).isEmpty())
            .isPresent();
    return registers.where(
        node ->
            isWaiting(node)
                && (restarted || registers.newest().isEmpty() && isAhead(node, master)));
  }

  /** Whether the node has a master, but no link to it. */
  public static boolean isWaiting(NodeReport node) {
    return !node.info().master()
        && !node.info().linkUp()
        && !CoreAction.Detach.NOBODY.equals(node.info().masterAddress());
  }

  /** Whether any replica provably has writes that the master lacks. */
  public static boolean anyIsAhead(NodeReport master, Registers registers) {
    return !registers.where(node -> !node.info().master() && isAhead(node, master)).isEmpty();
  }

  /** Whether the master continues the history of a snapshot, which may be outdated. */
  public static boolean startedFromSnapshot(NodeReport master) {
    return !master.info().data().former().isEmpty() && master.info().replicationInput() == 0;
  }

  /** Whether a replica is loading a snapshot that may be newer. It shows no offset until then. */
  public static boolean anyMayLoadNewer(NodeReport master, Registers registers) {
    return startedFromSnapshot(master)
        && registers.own().stream()
            .map(NodeReport::info)
            .anyMatch(info -> !info.master() && info.data().loading() && !info.syncing());
  }

  private static boolean isAhead(NodeReport node, NodeReport master) {
    return BootRule.isAhead(node.address(), node.info(), master.address(), master.info());
  }
}
