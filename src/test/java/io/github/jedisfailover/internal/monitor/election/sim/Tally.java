package io.github.jedisfailover.internal.monitor.election.sim;

import io.github.jedisfailover.internal.monitor.core.sim.Loss;

/** What the simulation counts, to show that its checks had something to check. */
enum Tally {
  ELECTIONS,
  /** Elections in which too few members had a valid register. */
  RECOVERIES,
  /** Elections without some member, whose majority needed the files of restarted nodes. */
  SAVED_ELECTIONS,
  /** Recoveries that were demanded while a member was still down, or with fixed roles. */
  DEMANDED_RECOVERIES,
  /** Rewrites that blocked their server for at least a second. */
  SLOW_REWRITES,
  FAILED_REWRITES,
  CRASHES_BEFORE_REWRITE,
  RESTORED_DISKS,
  /** Runs in which a disk fault hid a decisive commit from an election; see {@link SavedVotes}. */
  OUTDATED_FILES,
  SECOND_GROUPS,
  FAILOVERS,
  UNREACHABLE_MASTERS,
  /** Masters that a leader has given up after {@code hungAfter}. */
  HUNG_MASTERS,
  SHUTDOWN_SWITCHOVERS,
  KILLED_SCRIPTS,
  /** Kills that a client has sent while it did not lead. */
  LEADERLESS_KILLS,
  /** Scripts that left a healthy group without a majority. */
  SCRIPTS_WITHOUT_MAJORITY,
  /** Masters that were replaced because their script had written. */
  SCRIPT_FAILOVERS,
  MEMBER_CHANGES,
  /** Member changes that left fewer members. */
  MEMBER_DROPS,
  ORDERS_DONE,
  /** Clients that never lead. */
  JOBS,
  PAUSES,
  /** Steps of a leader that is short of CPU. */
  SLOW_LEADER_STEPS,
  LEASES,
  ACKNOWLEDGED_WRITES,
  BLANK_RESTARTS,
  OLD_REGISTER_RESTARTS,
  /** Nodes that returned at another address. */
  MOVES,
  /** Foreign servers that started at a former address. */
  STRANGERS,
  /** Strangers without a label that were taken for a node, as {@link IdentityCheck} permits. */
  MISTAKEN_STRANGERS,
  /** Runs that ended because such a stranger became the master. */
  STRANGERS_AS_MASTER,
  /** Runs that ended because DNS led a client without any state of the group to a stranger. */
  STRANGERS_AT_FOUNDING,
  /** Full resynchronizations from a stranger. Only a replication user per group prevents them. */
  COPIED_STRANGERS,
  /** Clients that reach the nodes through forwarded ports. */
  PRIVATE_ROUTES,
  /** Records in which a leader has replaced such routes with the servers' addresses. */
  REPAIRS,
  /** Restarts of all nodes that gave them each other's addresses. */
  SWAPS,
  /** Disks that were erased, or removed with their node. */
  LOST_DISKS,
  /** Runs that lost an acknowledged write within the limits of {@link WriteCheck}. */
  EXCUSED_LOSSES,
  /** Runs with the loss {@link Loss#ALL_HOLDERS_RESTARTED}. */
  LOSSES_AFTER_RESTARTS,
  /** Runs with the loss {@link Loss#OVERWRITTEN_BY_RESTARTED_MASTER}. */
  LOSSES_BY_FIXED_ROLES,
  /** Runs with the loss {@link Loss#WRITTEN_WITHOUT_LEADER}. */
  LOSSES_WITHOUT_LEADER,
  /** Runs with the loss {@link Loss#EARLIER_DISK_OF_MASTER}. */
  LOSSES_BY_EARLIER_DISK,
  /** Runs in which an operator found an acknowledged write on no installed node's disk. */
  WRITES_ON_NO_DISK,
  /**
   * Runs in which a majority of the members had neither a valid nor a saved register, or in which a
   * majority restarted and all members then continued from an abandoned promotion.
   */
  BEYOND_ASSUMPTION,
  /** Runs that needed an operator, because a member was gone and too few others had a register. */
  OPERATOR_FOR_MEMBERS,
  /** Runs that needed an operator, because a node that may alone have the data was gone. */
  OPERATOR_FOR_DATA,
  /** Runs with {@code whenUncertain: strict} in which no node was known to have the data. */
  OPERATOR_WITH_STRICT,
  /** Runs that needed an operator, because a recovery has found a second master. */
  OPERATOR_AFTER_RECOVERY,
  /** Runs that needed an operator after a majority had lost its registers. */
  OPERATOR_BEYOND_ASSUMPTION,
  /** Runs that ended with a working master, and a node that waits for an operator's REPLICAOF. */
  NODE_LEFT_OUT,
  SIMULATED_MILLIS
}
