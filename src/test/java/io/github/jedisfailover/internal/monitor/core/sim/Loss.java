package io.github.jedisfailover.internal.monitor.core.sim;

/** The combinations of faults after which the default may lose an acknowledged write. */
public enum Loss {
  /**
   * The master and every replica that had the write have crashed, and each has restarted or was
   * removed for good. These are at least two crashes, and no disk proves which node is ahead.
   */
  ALL_HOLDERS_RESTARTED,

  /**
   * The master has restarted with that role, and the other holders have copied it, also through
   * another replica, before a monitor could detach them, or are stopped and no longer attached. The
   * write then depends on the master's disk alone. Servers that start without a role rule this out.
   */
  OVERWRITTEN_BY_RESTARTED_MASTER,

  /**
   * With node election, no client has led, and a client has chosen the master by the nodes' roles,
   * because it cannot read the election state or has never received a record. Most nodes followed a
   * master that had restarted with that role, or one that a majority of fewer members had replaced.
   * The next leader prefers the data of the accepted process.
   */
  WRITTEN_WITHOUT_LEADER,

  /**
   * The master has returned with an earlier copy of its disk, a replica has restarted, and the
   * surviving ones were known to lag. An append-only file does not show its age.
   */
  EARLIER_DISK_OF_MASTER
}
