package io.github.jedisfailover.internal.monitor.core.decision;

import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import org.jspecify.annotations.NullMarked;

/**
 * Applies {@code restartGrace} to a failover with the default {@code copies}. Pure.
 *
 * <p>The grace delays the promotion, not the election. The elected monitor detaches the replicas at
 * once, because they would otherwise copy a master that returns without acknowledged writes.
 */
@NullMarked
public record RestartGraceTable(MasterTable table) {

  /** Whether the promotion waits until the master has returned and has loaded its data. */
  public boolean awaitsMaster() {
    return applies() && !hasReturned();
  }

  /**
   * Whether the master has returned in time, and its offset proves that it has all acknowledged
   * writes. Only a snapshot has an offset. An append-only file may lack the last writes.
   *
   * @param proven the data of a replica that is known to have all acknowledged writes
   */
  public boolean keepsMaster(InfoReport.Data proven) {
    ReplicationStatus master = table.master();
    return applies()
        && hasReturned()
        && master != null
        && master.obeys()
        && master.data().covers(proven);
  }

  private boolean applies() {
    return table.settings().awaitsRestart() && table.reachability().restarting();
  }

  private boolean hasReturned() {
    ReplicationStatus master = table.master();
    return master != null
        && table.reachability().answers()
        && !table.reachability().down()
        && !master.data().loading();
  }
}
