package io.github.jedisfailover.internal.client.execution.call;

import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.internal.client.execution.consistency.ReadGuard;
import io.github.jedisfailover.internal.client.execution.failure.FailureClassifier;
import io.github.jedisfailover.internal.client.execution.route.Deadline;
import io.github.jedisfailover.internal.client.execution.route.Lane;
import io.github.jedisfailover.internal.client.routing.CommandIntent;
import io.github.jedisfailover.internal.client.routing.ReadCost;
import io.github.jedisfailover.internal.client.routing.RouteTable;
import io.github.jedisfailover.internal.client.routing.limits.Patience;
import io.github.jedisfailover.internal.client.routing.limits.StallWait;
import io.github.jedisfailover.internal.client.routing.limits.TimeLimits;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides what an attempt of one call needs at its node: checks, a connection of its own, and time
 * limits. {@link CandidateRounds} chooses that node. Not thread-safe.
 */
@NullMarked
public final class AttemptPlan {
  private final CallContext context;
  private final CommandIntent intent;
  private final Deadline deadline;
  private final ReadGuard.@Nullable Call guard;
  private @Nullable ReadLimits read; // Null unless the call only reads.
  private boolean mayOmitChecks; // It is true only until the first attempt of a single read.
  private boolean confirmsRole;
  private long masterSince;
  private boolean durable;
  private int candidates;
  private boolean preferredMaster; // Whether the policy puts it before a replica that could serve.
  private boolean hasChoice; // Whether another node could serve the current attempt.

  AttemptPlan(
      CallContext context,
      CommandIntent intent,
      Deadline deadline,
      ReadGuard.@Nullable Call guard) {
    this.context = context;
    this.intent = intent;
    this.deadline = deadline;
    this.guard = guard;
  }

  /** Marks a call that only reads. */
  public void ofRead(ReadCost cost) {
    read = new ReadLimits(context, cost);
  }

  /** Marks a single read, which needs no checks if its policy selects the master first. */
  void ofSingleRead(ReadCost cost) {
    ofRead(cost);
    mayOmitChecks = !context.isLimited() && !context.failsFast();
  }

  /**
   * Marks reads at the master that have no guard. For a session or a lag bound, its role is checked
   * first.
   */
  public void ofMasterReads(boolean session) {
    ReadFrom policy = context.routes().policy();
    confirmsRole = session || ReadGuard.isNeededFor(policy);
    if (confirmsRole) {
      masterSince = session ? start() : ReadGuard.boundsOf(policy).masterSince(start());
    }
  }

  /** Marks a write that may have to wait until it is durable. */
  public void ofDurableWrite() {
    durable = true;
  }

  /**
   * Records the choice of the next node.
   *
   * @param lane null if the round is over
   * @param first whether it is the first node of the read policy
   */
  void chose(@Nullable Lane lane, boolean first, RouteTable<Lane> round) {
    candidates = round.candidates(intent);
    hasChoice = candidates > 1 || guard != null && guard.fallsBackToMaster();
    preferredMaster = first && lane != null && !lane.isReplica() && mayLeaveMaster(round);
    if (guard != null && lane != null) {
      guard.begin(lane, first && mayOmitChecks);
      if (preferredMaster) {
        lane.pool().evidence().expectReply(context.clock().nanos());
      }
    }
    mayOmitChecks = false;
  }

  /** A session or a lag bound may exclude every replica, and a blocking read expects silence. */
  private boolean mayLeaveMaster(RouteTable<Lane> round) {
    return guard != null
        && guard.mayMiss()
        && read != null
        && read.table().cost() != ReadCost.BLOCKING
        && candidates - round.avoided().size() > 1;
  }

  /** Returns whether the attempt leaves its master for a replica once that has failed its probe. */
  boolean isAtPreferredMaster() {
    return preferredMaster;
  }

  /** Returns the limits for a command that is sent now. */
  TimeLimits limits(Lane lane, StallWait wait) {
    return limits(patience(lane), wait, context.clock().nanos());
  }

  /**
   * Returns the limits for connecting. Any read can leave its node at this stage.
   *
   * @param masterPatience the limit of a read that its consistency has sent to the master;
   *     otherwise 0
   */
  TimeLimits limitsToConnect(Lane lane, int masterPatience) {
    Patience patience = new Patience(masterPatience, false, false);
    if (masterPatience == 0) {
      Patience own = patience(lane);
      patience = new Patience(own.millis(), own.awaitsProbe(), own.awaitsProbe());
    }
    return limits(patience, StallWait.NONE, context.clock().nanos());
  }

  TimeLimits limits(Patience patience, StallWait wait, long now) {
    return context.limitRule().of(start(), now, patience, wait);
  }

  /** Returns how long the node gets if another one could serve the read. */
  Patience patience(Lane lane) {
    return read != null && (preferredMaster || mayLeave(lane))
        ? new Patience(
            read.patienceMillis(lane, candidates), read.table().limitsReply(), preferredMaster)
        : Patience.NONE;
  }

  private boolean mayLeave(Lane lane) {
    return hasChoice && lane.isReplica();
  }

  /** A quick read that has its reply shows the replica's round trip and its delays. */
  void measure(Lane lane, long attemptStart, @Nullable Object reply) {
    if (read != null && mayLeave(lane)) {
      context
          .routes()
          .slowReplicas()
          .answered(lane, read.table().limitsReply(), attemptStart, reply);
    }
  }

  void measureFailure(Lane lane, long attemptStart, RuntimeException failure) {
    if (read != null
        && mayLeave(lane)
        && read.table().limitsReply()
        && FailureClassifier.isTimeout(failure)) {
      context.routes().slowReplicas().timedOut(lane, attemptStart);
    }
  }

  boolean needsRoleCheck(Lane lane) {
    return confirmsRole && !lane.isReplica() && !lane.pool().evidence().wasMasterSince(masterSince);
  }

  boolean needsPing(Lane lane) {
    return read != null && lane.isReplica() && patience(lane).millis() > 0 && read.needsPing(lane);
  }

  /** Returns whether the attempt must not use a shared connection. */
  boolean needsOwnConnection(Lane lane) {
    return guard != null && guard.needsProbe(lane)
        || needsRoleCheck(lane)
        || read != null && (read.hasLostConnection() || read.table().mayStillRun());
  }

  boolean isLongRead(Lane lane) {
    return read != null && mayLeave(lane) && read.table().mayOccupyNode();
  }

  boolean isExpensiveRead() {
    return read != null && read.table().cost() == ReadCost.EXPENSIVE;
  }

  /** A timeout that only the short deadline of a view has caused says nothing about the node. */
  public RuntimeException explained(RuntimeException failure) {
    return context.isLimited() ? Attempt.outOfTime(failure) : failure;
  }

  public boolean hasReadLimits() {
    return read != null;
  }

  @Nullable ReadLimits read() {
    return read;
  }

  boolean isDurable() {
    return durable;
  }

  boolean failsFast() {
    return context.failsFast();
  }

  Duration remaining() {
    return Duration.ofNanos(Math.max(1, deadline.leftNanos()));
  }

  /** Returns when the call began, without the time that does not count. */
  long start() {
    return deadline.start();
  }

  CommandIntent intent() {
    return intent;
  }

  public Optional<ReadGuard.Call> guard() {
    return Optional.ofNullable(guard);
  }
}
