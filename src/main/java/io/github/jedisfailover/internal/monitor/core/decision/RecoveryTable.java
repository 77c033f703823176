package io.github.jedisfailover.internal.monitor.core.decision;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the node with the best data if none is known to have all acknowledged writes. Pure.
 *
 * <p>The first choice is a replica that has kept running, because a file may lack the last writes.
 * Without one, it is the choice of a group without {@code copies}. A node that is provably ahead
 * replaces the first choice.
 *
 * @param survivor the replica with the highest offset among those that have not restarted since
 *     they replicated; {@code null} if there is none
 * @param replicaRestarted whether a replica is known to have restarted, so that it may have lost
 *     acknowledged writes
 * @param masterOffset the last offset that the accepted master has reported; 0 if none was seen
 */
@NullMarked
public record RecoveryTable(
    MasterTable table,
    @Nullable ReplicationStatus survivor,
    boolean replicaRestarted,
    long masterOffset) {

  /** Returns the next master, which may be the recorded one; empty while the group must wait. */
  public Optional<ReplicationStatus> choose() {
    ReplicationStatus master = table.master();
    if (master == null || !hasReturned(master)) {
      return Optional.empty();
    }
    MasterTable.Decision usual = table.withoutCopies().decide();
    if (usual.row() == MasterTable.Row.UNDECIDED) {
      return Optional.empty();
    }
    List<ReplicationStatus> nodes =
        Stream.concat(Stream.of(master), table.members().stream()).toList();
    ReplicationStatus first =
        nodes.stream()
            .filter(node -> usual.node().filter(node.address()::equals).isPresent())
            .findFirst()
            .orElse(master);
    if (survivor != null) {
      first = outranks(master, survivor) ? master : survivor;
    }
    ReplicationStatus best =
        PromotionRule.best(first, nodes.stream().filter(ReplicationStatus::obeys).toList());
    boolean dataElsewhere =
        table.absent() != MasterTable.Absent.NONE
            || nodes.stream().anyMatch(node -> node.isAheadOf(best));
    return !best.obeys() || best.isBlank() && dataElsewhere ? Optional.empty() : Optional.of(best);
  }

  /** Whether the master shows its data, and no client can add to them. */
  private boolean hasReturned(ReplicationStatus master) {
    return table.reachability().answers()
        && !table.reachability().down()
        && !master.data().loading()
        && !(master.isAccepted() && master.isMaster());
  }

  /**
   * Whether the survivor is known to have been behind, and the master's file is likely to have
   * more. If no replica has restarted, a survivor that only lagged has every acknowledged write. A
   * stale one can lack any number of writes that waited for no replica. A snapshot without an
   * offset may be of any age.
   */
  private boolean outranks(ReplicationStatus master, ReplicationStatus replica) {
    boolean ownData = master.isMaster() || master.info().linkDownSeconds() < 0;
    boolean appendOnly = master.data().startup().appendOnly();
    boolean lagged = replicaRestarted && appendOnly && replica.data().offset() < masterOffset;
    return (replica.isStale() || lagged)
        && ownData
        && master.obeys()
        && !master.isBlank()
        && (appendOnly || table.record().durable());
  }
}
