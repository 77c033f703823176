package io.github.jedisfailover.config;

/**
 * Where a monitor does better than Redis Sentinel on purpose; {@link MonitorConfig.Builder#without}
 * switches single ones off, and with them all a monitor follows Sentinel's own rules. Members of
 * one group may differ in them.
 */
public enum SentinelDeparture {
  /**
   * A replica that is provably ahead of Sentinel's choice is promoted instead, and a switchover
   * takes no replica that has never synchronized. Without it, priority and offset alone decide.
   */
  SYNCED_ONLY,
  /**
   * Clients do not use a restarted master until the monitors have accepted it. A replica that is
   * ahead of it replaces it, and a persistent group is not started empty. Without it, a master that
   * restarts empty or from an old snapshot overwrites its replicas.
   */
  EMPTY_MASTER,
  /** An epoch far above all known ones is not taken over from one peer alone. */
  EPOCH_CAP,
  /**
   * An old master is made a replica as soon as a majority has confirmed the configuration. Without
   * it that takes up to ten seconds, in which it takes writes that are lost.
   */
  FAST_DEMOTION,
  /** A fresh master gets one more {@code downAfter} before it is called down. */
  PATIENCE,
  /** A pause of the monitor's own JVM is taken off everybody's silence. */
  STALL_DISCOUNT,
  /**
   * A promoted replica that dies while the others are re-pointed ends its failover, so that another
   * one can follow.
   */
  LEAVES_DEAD_PROMOTED,
  /**
   * An election that nobody can win any more is tried again within a second. Without it, after
   * twice {@code failoverTimeout}.
   */
  SPLIT_RETRY,
  /**
   * A manual failover of a healthy master pauses its writes until the replica has all of them.
   * Without it acknowledged writes can be lost, and a switchover, which promises that none is, is
   * refused.
   */
  HANDOVER,
  /**
   * The master is pinged at least ten times within {@code downAfter}, and a replica twice. Without
   * it a frozen node is noticed after up to twice {@code downAfter}.
   */
  CLOSER_PINGS,
  /**
   * A node that appears to belong to another group is not made a replica, which would delete its
   * data. A master with keys is demoted only after a majority of the voters has confirmed the
   * epoch. Without it, any server at a member's address is overwritten.
   */
  PROVEN_DEMOTION,
  /**
   * A master that people or scripts have changed, as with {@code FAILOVER}, is taken over within
   * seconds. Without it, after {@code downAfter} and twenty seconds more.
   */
  ADOPTION,
  /**
   * A failover that has promoted nobody yet ends when the master answers again, and an election is
   * won only while a quorum of those that have voted calls it down. Without it a healthy master is
   * replaced, and what it took meanwhile is lost.
   */
  LIVING_MASTER,
  /**
   * The master of a stored state is used once a majority of the voters, or all nodes, name it too.
   * Without it a restarted monitor may send its clients to a master that was replaced.
   */
  CONFIRMED_START,
  /**
   * Nodes are asked every ten minutes whether they would obey a failover: what they would refuse is
   * told by {@code health()}, and one that would not change its role is not promoted. Without it
   * that is found out when the master is dead.
   */
  TRIES_ORDERS,
  /**
   * A voter that has stepped back for another one stands for election as soon as that one is gone,
   * or if the master has failed since; and a failover that found no replica to promote is tried
   * again as soon as there is one. Without it all of them wait for twice the {@code
   * failover-timeout}.
   */
  EARLY_RETRY,
  /**
   * A node that cannot write to its disk answers {@code PING} with {@code MISCONF}. It counts as
   * alive: as a replica it serves, and as a master it is replaced only if a replica can take the
   * writes that it refuses. Without it such a node is down.
   */
  FULL_DISK,
  /**
   * A monitor that stood still judges again once a majority of the voters has told it that its
   * configuration is the newest, 2 to 4 s later. Without it all voters of a machine that stood
   * still judge nobody for 30 s.
   */
  SHORT_TILT,
  /**
   * Addresses that lead to one server are one node. Without it such a server is listed twice and,
   * once it is promoted, told to copy itself.
   */
  ALIASES,
  /**
   * A master whose process has exited is down at once if the best replica is in sync. It has exited
   * if its connections were closed, new ones are refused, and its replicas have lost it too.
   * Without it, the monitors wait for {@code downAfter}, and {@link
   * MonitorConfig.Builder#restartGrace} has no effect.
   */
  ENDED_MASTER,

  /**
   * Clients of a replica keep their connections when it gets another master or becomes one: reads
   * go on through a failover. Without it all of them are thrown out, as those of an old master are.
   */
  READERS_STAY
}
