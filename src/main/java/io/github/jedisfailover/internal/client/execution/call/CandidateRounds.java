package io.github.jedisfailover.internal.client.execution.call;

import io.github.jedisfailover.config.ReadFrom.Order;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.exceptions.PoolExhaustedException;
import io.github.jedisfailover.internal.client.execution.consistency.ReadGuard;
import io.github.jedisfailover.internal.client.execution.durability.DurabilityGuard;
import io.github.jedisfailover.internal.client.execution.failure.FailureClassifier;
import io.github.jedisfailover.internal.client.execution.failure.LoginFailures;
import io.github.jedisfailover.internal.client.execution.failure.NodeFault;
import io.github.jedisfailover.internal.client.execution.route.Deadline;
import io.github.jedisfailover.internal.client.execution.route.Lane;
import io.github.jedisfailover.internal.client.execution.stats.Parking;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.internal.client.pool.connection.LeaseFailedException;
import io.github.jedisfailover.internal.client.routing.CommandIntent;
import io.github.jedisfailover.internal.client.routing.RouteTable;
import io.github.jedisfailover.topology.NodeRole;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * The nodes that one call may try, one after the other, until its deadline. A round asks each
 * candidate of the current table once; after it the call waits for news of the topology, at most
 * for the back-off. Not thread-safe: one per call.
 */
public final class CandidateRounds {
  /** What a call waits for may come without news of the topology. */
  private static final long PROOF_MILLIS = 5;

  private final CallContext context;
  private final CommandIntent intent;
  private final int turn;
  private final ReadGuard.Call guard;
  private final Supplier<String> what;
  private final CallRetry.Attempts attempts;
  private final List<Lane> tried = new ArrayList<>();
  private final List<Lane> behind = new ArrayList<>(); // of those that were tried
  private final Deadline deadline;
  private RouteTable<Lane> round;
  private long roundNanos; // when it began
  private long backoffMillis;
  private boolean exhausted;
  private boolean takesLong;
  private long shortestPause;
  private int timeouts;
  private JedisException refusal; // null unless waiting for a node would be of no use
  private Parking.Visit parked; // null until the call has to wait
  private boolean toldStale;
  private boolean masterOnly;

  /**
   * @param turn moves the start among nodes that take turns
   * @param table of the first round
   * @param start when the call began
   * @param guard what a replica must have proven, {@code null} for nothing
   * @param what name of the call for people, asked for if it has to wait
   */
  public CandidateRounds(
      CallContext context,
      CallRetry retry,
      CommandIntent intent,
      int turn,
      RouteTable<Lane> table,
      long start,
      ReadGuard.Call guard,
      Supplier<String> what) {
    this.context = context;
    this.intent = intent;
    this.turn = turn;
    this.round = table;
    this.deadline = context.deadline(start);
    this.roundNanos = start;
    this.guard = guard;
    this.what = what;
    this.attempts = retry.newCall();
    this.shortestPause = guard == null ? 1 : PROOF_MILLIS;
  }

  /** A read that may itself be what keeps a node busy. */
  public void ofLongRead() {
    takesLong = true;
  }

  /** A write that may have to wait until it is sure to last. */
  public void ofDurableWrite() {
    shortestPause = PROOF_MILLIS;
  }

  /**
   * The next node to try; waits for one.
   *
   * @return {@code null} when attempts or time have run out, or the client was closed
   * @throws redis.clients.jedis.exceptions.JedisException if interrupted
   */
  public Lane next() {
    while (!isOver() && !context.closed().getAsBoolean()) {
      Lane lane = candidate();
      if (lane != null) {
        return lane;
      }
      awaitNews(Long.MAX_VALUE);
    }
    return null;
  }

  /**
   * The next node of this round; held-out nodes only when no other is left to try.
   *
   * @return {@code null} when the round is over
   */
  Lane candidate() {
    RouteTable<Lane> current = context.routes().table();
    if (current != round) {
      begin(current);
    }
    Lane heldOut = null;
    boolean spared = false; // a replica that is busy is no reason to keep the master busy too
    for (int i = 0; i < round.candidates(intent); i++) {
      Lane lane = round.candidate(intent, turn, i);
      if (lane.isReplica() ? masterOnly : spared) {
        continue;
      }
      if (context.failsFast() && !lane.isReplica() && !lane.pool().isReachable()) {
        continue;
      }
      if (tried.contains(lane)) {
        spared |= takesLong && lane.isReplicaThatIsThere() && !behind.contains(lane);
        continue;
      }
      if (guard != null && !guard.admits(lane)) {
        noteStale();
        continue;
      }
      if (lane.admits()) {
        return lane;
      }
      spared |= takesLong && lane.isReplicaThatIsThere();
      heldOut = heldOut == null ? lane : heldOut;
    }
    if (spared) {
      return null;
    }
    Lane last = heldOut != null ? heldOut : lastResort(); // may be sick, but better than no answer
    if (last == null && guard != null && guard.waive(deadline.leftNanos())) {
      begin(round);
      return candidate();
    }
    return last;
  }

  private Lane lastResort() {
    Lane master = round.master();
    boolean needed = guard != null && guard.fallsBackToMaster() && master != null;
    return needed && !tried.contains(master) ? master : null;
  }

  /** Its reply came too late to be fresh: not again in this round, but no failed attempt. */
  public void skip(Lane lane) {
    noteStale();
    tried.add(lane);
    behind.add(lane);
  }

  /**
   * Sends a read to the master if a replica denies it: Redis does not replicate its users, so a
   * permission may exist only there.
   *
   * @return whether the call goes on
   */
  public boolean passesToMaster(Lane lane, Object reply) {
    boolean passes =
        lane.isReplica()
            && FailureClassifier.isDenial(reply)
            && context.routes().policy().allowsMaster();
    if (passes) {
      masterOnly = true;
      context.watch().deniedAt(lane.pool().address(), what.get());
    }
    return passes;
  }

  /**
   * Counts a failed attempt, and decides what its kind means for the next one.
   *
   * @return whether there may be another one
   */
  public boolean failed(Lane lane, RuntimeException failure, NodeFault why) {
    noteTrouble();
    backoffMillis = attempts.failed(failure);
    exhausted = backoffMillis < 0 || isTooLong(why, failure);
    leave(lane, failure, why);
    return !exhausted;
  }

  /** Not again in this round, after a failure that is no attempt of a call. */
  void leave(Lane lane, RuntimeException failure, NodeFault why) {
    tried.add(lane);
    if (!lane.isReplica()) {
      failedAtMaster(lane.pool(), failure, why);
      if (guard != null && FailureClassifier.isRefusedConnection(failure)) {
        guard.masterIsGone(roundNanos, replicas());
      }
    }
  }

  private int replicas() {
    int replicas = 0;
    for (int i = 0; i < round.candidates(intent); i++) {
      replicas += round.candidate(intent, turn, i).isReplica() ? 1 : 0;
    }
    return replicas;
  }

  private void failedAtMaster(NodePool master, RuntimeException failure, NodeFault why) {
    if (why == NodeFault.FULL) {
      full(master, failure);
    } else if (LoginFailures.isLasting(failure, context.config().clientConfig())) {
      refuse(
          LoginFailures.explain(failure, master.address(), context.config().clientConfig()),
          failure);
    }
  }

  /** Ends the call, because a wrong setting makes every further attempt fail too. */
  private void refuse(String reason, RuntimeException cause) {
    exhausted = true;
    refusal = new MasterUnavailableException(context.notSent(what.get(), reason), cause);
  }

  /**
   * As {@link #awaitNews}, for a write that would not be durable now. Ends the call if waiting
   * cannot help.
   */
  public void awaitDurability(String obstacle, long mostNanos) {
    if (DurabilityGuard.isPermanent(obstacle)) {
      refuse(obstacle, null);
    } else {
      awaitNews(mostNanos);
    }
  }

  /** If the master is not there either, what holds its connections will end with it. */
  private void full(NodePool master, RuntimeException failure) {
    if (context.isLimited() || master.isAnswering()) { // to ask it may take longer than the limit
      exhausted = true;
      refusal = new PoolExhaustedException(what.get() + ": " + failure.getMessage(), failure);
    } else if (!master.isRetired()) {
      context.trouble().accept(master.address());
    }
  }

  /**
   * It goes on at the node that has not answered in time: one other may try, if not too many do.
   */
  private boolean isTooLong(NodeFault why, RuntimeException failure) {
    boolean sent = !(failure instanceof LeaseFailedException);
    boolean runsOn = why == NodeFault.SLOW && sent && !(failure instanceof JedisDataException);
    timeouts += runsOn ? 1 : 0;
    return takesLong && runsOn && (timeouts > 1 || !context.watch().reads().mayRunAgain());
  }

  /** A long read at a node that has not answered in time. */
  boolean mayStillRun() {
    return takesLong && timeouts > 0;
  }

  /**
   * Why no node can help.
   *
   * @return {@code null} if one could
   */
  public JedisException refusal() {
    return refusal;
  }

  /** The node answered what the call is about. */
  public void succeeded(Lane lane) {
    if (intent == CommandIntent.MASTER_ONLY) {
      context.watch().wrote(lane.pool(), start());
    } else if (guard != null && lane.pool().role() == NodeRole.MASTER) {
      boolean replicasFirst = context.routes().policy().order() == Order.REPLICA_PREFERRED;
      if (toldStale || replicasFirst) {
        context.watch().reads().atMaster(toldStale);
      }
    }
  }

  /** The call is not served at once, or not at all. */
  public void noteTrouble() {
    if (intent == CommandIntent.MASTER_ONLY) {
      context.watch().troubled(start());
    }
  }

  /** Once per read, however many replicas it finds too far behind. */
  private void noteStale() {
    if (!toldStale) {
      toldStale = true;
      context.watch().metrics().tooStale();
    }
  }

  /** The call counts as one that waits from here to its end. */
  private void park() {
    if (parked == null) {
      parked = context.watch().parking().visit(what.get(), start());
      parked.waits();
      noteTrouble();
    }
  }

  /** The call is over. */
  public void end() {
    if (parked != null) {
      parked.close();
      parked = null;
    }
  }

  private void begin(RouteTable<Lane> table) {
    round = table;
    roundNanos = context.clock().nanos();
    tried.clear();
    behind.clear();
  }

  /**
   * Ends early with any news; without a candidate nothing but news can help.
   *
   * @param mostNanos longest wait, beside the deadline
   */
  void awaitNews(long mostNanos) {
    if (context.failsFast()) {
      exhausted = true;
      return;
    }
    park();
    long left = mostNanos;
    if (round.candidates(intent) > 0 || !tried.isEmpty()) {
      long pause = Math.max(shortestPause, backoffMillis);
      left = Math.min(left, Duration.ofMillis(pause).toNanos());
    }
    left = guard == null ? left : Math.min(left, guard.patienceNanos());
    deadline.awaitTopology(round.version(), left);
    begin(context.routes().table());
  }

  /**
   * Waits until this master has been replaced.
   *
   * @return {@code false} if the call ends before that
   */
  public boolean awaitReplaced(NodePool master) {
    try {
      if (!master.isRetired()) {
        context.trouble().accept(master.address());
      }
      while (!master.isRetired() && !isOver()) {
        awaitNews(Long.MAX_VALUE);
      }
    } catch (JedisException interrupted) {
      return false; // The flag stays set.
    }
    return master.isRetired();
  }

  /** How long an answer may take, in milliseconds; 0 for as long as the connection waits. */
  public int patienceMillis() {
    return AttemptTimeout.millis(context, deadline.elapsedNanos());
  }

  /** A timeout that only the short deadline of a view has caused says nothing about the node. */
  public RuntimeException explained(RuntimeException failure) {
    return context.isLimited() ? Attempt.outOfTime(failure) : failure;
  }

  /** Whether there will be no further attempt. */
  boolean isOver() {
    return exhausted || deadline.hasPassed();
  }

  Duration remaining() {
    return Duration.ofNanos(Math.max(1, deadline.leftNanos()));
  }

  public Deadline deadline() {
    return deadline;
  }

  /** When the call began, without the time that does not count. */
  public long start() {
    return deadline.start();
  }

  public CommandIntent intent() {
    return intent;
  }

  public ReadGuard.Call guard() {
    return guard;
  }

  /** The table of this round. */
  RouteTable<Lane> round() {
    return round;
  }

  public String spent() {
    return deadline.elapsedMillis() + " ms (" + CallMessages.attempts(attempts.made()) + ")";
  }
}
