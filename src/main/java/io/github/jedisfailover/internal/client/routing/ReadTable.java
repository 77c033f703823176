package io.github.jedisfailover.internal.client.routing;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Decides how a read treats a replica that is slow, if another node could serve it. Pure.
 *
 * <p>Silence does not show whether a replica hangs or works. Only a {@link ReadCost#QUICK} read
 * cannot be its cause, so only that read is repeated early. Any other one could occupy each node in
 * turn, and finally delay the writes.
 *
 * <p>A replica is spare if the others suffice to acknowledge writes. A {@link ReadCost#VARIABLE}
 * read needs no spare one, because it ends with its value and times out far more often at a replica
 * that hangs.
 *
 * <pre>
 *                              QUICK      VARIABLE         EXPENSIVE
 * Connecting and checks        brief      brief            brief
 * PING at a quiet replica      no         after a timeout  yes
 * The reply                    brief      socketTimeout    socketTimeout
 * After socketTimeout          any node   one replica      one spare replica
 * Replicas have a full pool    master     wait             wait
 * Replicas are silent          master     master           master
 *   while an own read runs     master     master           wait
 * Replicas are gone            master     master           master
 * </pre>
 *
 * @param timeouts how often the read was sent and then reached its socket timeout
 */
@NullMarked
public record ReadTable(ReadCost cost, int timeouts) {
  private static final int BRIEF_MILLIS = 200;
  private static final int MAX_DOUBLINGS = 10;
  private static final long QUIET_NANOS = 100_000_000;
  private static final List<ReadTable> FIRST =
      Stream.of(ReadCost.values()).map(cost -> new ReadTable(cost, 0)).toList();

  /**
   * What the client knows about a replica that a read has passed over.
   *
   * @param occupied whether a read of this client that is not quick may be running there
   * @param gone whether its last failure was a lost or refused connection, or a wrong role
   * @param unresponsive whether it has failed a probe
   * @param missed whether this read has just given it up after the brief limit
   * @param quietNanos the time since its last input
   */
  public record Replica(
      boolean occupied, boolean gone, boolean unresponsive, boolean missed, long quietNanos) {
    private boolean isSilent() {
      return unresponsive || missed && quietNanos > QUIET_NANOS;
    }
  }

  public static ReadTable of(ReadCost cost) {
    return FIRST.get(cost.ordinal());
  }

  public ReadTable afterTimeout() {
    return new ReadTable(cost, timeouts + 1);
  }

  /**
   * Returns the brief limit, or 0 if the socket timeout is no longer.
   *
   * @param misses how often the read has given up this replica, which may only be slow
   * @param othersMissed whether it has given up all other nodes, which suggests an overload
   */
  public static int briefMillis(
      int roundTripMillis, int misses, boolean othersMissed, int socketTimeoutMillis) {
    int millis =
        (BRIEF_MILLIS + roundTripMillis)
            << Math.min(misses + (othersMissed ? 2 : 0), MAX_DOUBLINGS);
    return socketTimeoutMillis == 0 || millis < socketTimeoutMillis ? millis : 0;
  }

  /** Returns whether the brief limit also applies to the read's own reply. */
  public boolean limitsReply() {
    return cost == ReadCost.QUICK;
  }

  /** Returns whether the read can keep its node from answering. */
  public boolean mayOccupyNode() {
    return cost == ReadCost.VARIABLE || cost == ReadCost.EXPENSIVE;
  }

  /** A first {@code HGETALL} gets no {@code PING}, which would double its usual latency. */
  public boolean needsPing(long quietNanos) {
    return (cost == ReadCost.EXPENSIVE || mayStillRun()) && quietNanos > QUIET_NANOS;
  }

  /** A read that may still occupy its node runs only once more after a socket timeout. */
  public boolean allowsRetry() {
    return !mayStillRun() || timeouts == 1;
  }

  /**
   * Returns whether the read may occupy a further replica while it still runs at its first node.
   *
   * @param free the number of replicas in sync that respond, except for that node
   * @param needed how many replicas must acknowledge a write
   */
  public boolean leavesEnoughReplicas(int free, int needed) {
    return cost != ReadCost.EXPENSIVE || needed == 0 || free > needed;
  }

  public boolean mayStillRun() {
    return timeouts > 0 && cost != ReadCost.QUICK;
  }

  /** Returns whether the read waits for this replica instead of using the master. */
  public boolean waitsFor(Replica replica) {
    if (cost == ReadCost.QUICK || replica.gone()) {
      return false;
    }
    return !replica.isSilent()
        || timeouts > 0 && mayOccupyNode()
        || cost == ReadCost.EXPENSIVE && replica.occupied();
  }
}
