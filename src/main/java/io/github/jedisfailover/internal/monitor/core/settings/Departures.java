package io.github.jedisfailover.internal.monitor.core.settings;

/**
 * Where this monitor does better than Sentinel; each can be switched off.
 *
 * @param syncedOnly a candidate that is provably ahead replaces Sentinel's choice, and a switchover
 *     takes no replica that has never synchronized
 * @param emptyMaster a restarted master is used only once it is accepted, a replica that is ahead
 *     replaces it (rows 6 and 7), and a persistent group is not started empty
 * @param epochCap an epoch far above all known ones is not taken over from one peer alone
 * @param fastDemotion an old master is made a replica as soon as a majority has confirmed the
 *     configuration: then no newer one can exist
 * @param patience a fresh master gets one more {@code down-after-milliseconds}, since everybody
 *     reconnects to it at once
 * @param stallDiscount a late tick of our own is taken off everybody's silence
 * @param leavesDeadPromoted a promoted replica that dies ends its failover, so that it can be
 *     replaced
 * @param splitRetry an election that nobody can win any more is given up at once and tried again
 * @param handover a manual failover of a healthy master pauses its writes until the replica has all
 *     of them, and demotes it before anybody is told
 * @param closerPings the master is pinged at least ten times within {@code
 *     down-after-milliseconds}, and a replica twice, so a frozen master is noticed after 1.1 times
 *     that period and not after twice that period
 * @param provenDemotion a node that appears foreign is not made a replica (rows C and D), and a
 *     master with keys is demoted only after a majority has confirmed the epoch
 * @param adoption roles that were changed by people are taken over at once
 * @param livingMaster a failover that has not promoted yet ends when the master answers again
 * @param confirmedStart the master of a stored state is used once voters or nodes name it too
 * @param triesOrders nodes are asked ahead of a failover whether they would obey it, and one that
 *     would not is not promoted
 * @param earlyRetry nobody waits for a candidate that is gone, nor after a vote that was for a
 *     planned switch or an earlier failure
 * @param fullDisk a node that only refuses writes is alive, and a master that does is replaced if a
 *     replica would take them: it has all that the master has
 * @param shortTilt after a stall a monitor judges again once a majority agrees with it
 * @param aliases addresses that lead to one server are one node
 * @param endedMaster a master whose process has ended, as its replicas confirm, is down at once if
 *     the best candidate is in sync (row 4)
 * @param readersStay clients of a replica keep their connections when it gets another master or
 *     becomes one
 */
public record Departures(
    boolean syncedOnly,
    boolean emptyMaster,
    boolean epochCap,
    boolean fastDemotion,
    boolean patience,
    boolean stallDiscount,
    boolean leavesDeadPromoted,
    boolean splitRetry,
    boolean handover,
    boolean closerPings,
    boolean provenDemotion,
    boolean adoption,
    boolean livingMaster,
    boolean confirmedStart,
    boolean triesOrders,
    boolean earlyRetry,
    boolean fullDisk,
    boolean shortTilt,
    boolean aliases,
    boolean endedMaster,
    boolean readersStay) {
  public static final Departures ALL =
      new Departures(
          true, true, true, true, true, true, true, true, true, true, true, true, true, true, true,
          true, true, true, true, true, true);

  /** Exactly Sentinel's rules. */
  public static final Departures NONE =
      new Departures(
          false, false, false, false, false, false, false, false, false, false, false, false, false,
          false, false, false, false, false, false, false, false);
}
