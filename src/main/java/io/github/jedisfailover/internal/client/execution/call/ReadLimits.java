package io.github.jedisfailover.internal.client.execution.call;

import io.github.jedisfailover.internal.client.execution.failure.Failure;
import io.github.jedisfailover.internal.client.execution.failure.FailureClassifier;
import io.github.jedisfailover.internal.client.execution.failure.NodeFault;
import io.github.jedisfailover.internal.client.execution.route.Lane;
import io.github.jedisfailover.internal.client.pool.connection.NodeEvidence;
import io.github.jedisfailover.internal.client.routing.ReadCost;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Limits how often one read runs, if the read itself may be the cause of its failures, and how long
 * it waits for each replica. Not thread-safe.
 */
@NullMarked
final class ReadLimits {
  /**
   * The first connection that a node closes may only have been idle for too long, and does not
   * count.
   */
  private static final int MAX_CLOSES = 2;

  private final CallContext context;
  private final ReadCost cost;
  private final List<Lane> missed = new ArrayList<>();
  private final List<Lane> closedBy = new ArrayList<>();
  private int closes;
  private int timeouts;
  private boolean
      abandoned; // Whether a run that may be long was given up before its socket timeout.

  ReadLimits(CallContext context, ReadCost cost) {
    this.context = context;
    this.cost = cost;
  }

  /** Returns whether the read is expected to be slow, or has been slow at one node. */
  boolean mayBeLong() {
    return cost == ReadCost.EXPENSIVE || abandoned;
  }

  /**
   * Returns how long the replica gets to connect and to answer a check; 0 for the usual timeouts.
   */
  int patienceMillis(Lane lane, int candidates) {
    // If every other node has missed its limit too, they are more likely busy than hung.
    int doublings =
        Collections.frequency(missed, lane)
            + (!missed.isEmpty() && missed.size() >= candidates - 1 ? 2 : 0);
    return ReplicaPatience.millis(context, lane, abandoned ? ReadCost.QUICK : cost, doublings);
  }

  /**
   * Returns whether that limit applies to the read too. A read of variable cost is given up once.
   */
  boolean limitsReply() {
    return ReplicaPatience.limitsReply(cost) && !abandoned;
  }

  boolean needsPing(Lane lane) {
    return abandoned
        || cost == ReadCost.EXPENSIVE && ReplicaPatience.isQuiet(lane, context.clock().nanos());
  }

  /**
   * Records a failure if it is only the end of {@link #patienceMillis}, and returns whether it is.
   */
  boolean gaveUpOn(Lane lane, RuntimeException failure) {
    boolean sent = FailureClassifier.classify(failure, null) != Failure.NOT_SENT;
    if (!FailureClassifier.isTimeout(failure) || sent && !limitsReply()) {
      return false;
    }
    missed.add(lane);
    abandoned |= sent && cost != ReadCost.QUICK;
    return true;
  }

  /** Records any other failure, and returns whether the read may run again. */
  boolean allowsRetry(Lane lane, RuntimeException failure, NodeFault why) {
    if (FailureClassifier.classify(failure, null) != Failure.UNKNOWN) {
      return true;
    }
    if (why == NodeFault.SLOW && cost != ReadCost.QUICK) {
      // It continues at that node. One other node may try, if not too many reads do so.
      timeouts++;
      return timeouts == 1 && !abandoned && context.watch().reads().mayRunAgain();
    }
    if (why == NodeFault.GONE && cost != ReadCost.BLOCKING && !lane.pool().isRetired()) {
      closes += closedBy.contains(lane) ? 1 : 0;
      closedBy.add(lane);
    }
    return !isClosedByServers();
  }

  /**
   * Returns whether the read waits for this replica instead of burdening the master. That holds for
   * a replica that is busy, but not for one that hangs.
   */
  boolean waitsFor(Lane lane) {
    NodeEvidence replica = lane.pool().evidence();
    if (cost == ReadCost.QUICK || !lane.isReplicaThatIsThere()) {
      return false;
    }
    return timeouts > 0 && cost != ReadCost.BLOCKING
        || cost == ReadCost.EXPENSIVE && replica.mayBeBusy()
        || !replica.isUnresponsive() && !missed.contains(lane);
  }

  boolean mayStillRun() {
    return timeouts > 0;
  }

  /**
   * Returns whether a connection was closed. If it was shared, another call may have caused that.
   */
  boolean hasLostConnection() {
    return !closedBy.isEmpty();
  }

  /** Returns whether nodes have accepted new connections and then closed them during this read. */
  boolean isClosedByServers() {
    return closes >= MAX_CLOSES;
  }
}
