package io.github.jedisfailover.internal.client.execution.call;

import io.github.jedisfailover.internal.client.execution.call.Attempt.Lender;
import io.github.jedisfailover.internal.client.execution.durability.DurableWrite;
import io.github.jedisfailover.internal.client.execution.durability.LostAttempts;
import io.github.jedisfailover.internal.client.execution.durability.MasterQuery;
import io.github.jedisfailover.internal.client.execution.durability.SentWrite;
import io.github.jedisfailover.internal.client.execution.failure.Failure;
import io.github.jedisfailover.internal.client.execution.failure.FailureClassifier;
import io.github.jedisfailover.internal.client.execution.failure.VerdictRevokedException;
import io.github.jedisfailover.internal.client.execution.route.Lane;
import io.github.jedisfailover.internal.client.lag.Progress;
import io.github.jedisfailover.internal.client.lag.WriteOutcome;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.probe.ReplicationInfo;
import io.github.jedisfailover.internal.client.routing.CommandIntent;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Counts the failed attempts of one call, and decides whether a write without an acknowledgement
 * was kept or lost. It compares the offsets around the write with the replication state of the next
 * master. Not thread-safe.
 */
@NullMarked
public final class WriteRecovery {
  private final CallContext context;
  private final LostAttempts lost = new LostAttempts();
  private boolean retrying;

  public WriteRecovery(CallContext context) {
    this.context = context;
  }

  /**
   * Returns whether an attempt has left a write whose outcome a master may show.
   *
   * @param write null unless the write must be durable
   * @param failure null if all commands have their replies
   */
  public static boolean isInDoubt(
      @Nullable DurableWrite write, @Nullable RuntimeException failure) {
    return write != null
        && (failure == null
            ? write.isCut()
            : FailureClassifier.classify(failure, null) == Failure.UNKNOWN);
  }

  /** Counts a failed attempt for its node and for its call. */
  public void count(CandidateRounds rounds, Lane lane, RuntimeException failure) {
    rounds.failed(lane, failure, Attempt.book(lane, failure, context.trouble()));
  }

  /**
   * Waits for a master that shows the outcome, at most until the call's deadline.
   *
   * @param rounds the call's rounds, in which the failure has been counted
   */
  public WriteOutcome outcomeOf(DurableWrite write, CandidateRounds rounds) {
    SentWrite sent = write.sent();
    try {
      return sent.hasOffset() ? askMasters(rounds, write, sent) : WriteOutcome.UNKNOWN;
    } catch (JedisException e) {
      return WriteOutcome.UNKNOWN; // The caller was interrupted. The flag stays set.
    }
  }

  /** Looks up the outcome of a write on a borrowed connection, which has no rounds of its own. */
  public WriteOutcome outcomeOf(DurableWrite write, String callName) {
    long timeout = context.config().callTimeout().toNanos();
    CandidateRounds rounds =
        new CandidateRounds(
            context,
            new CallRetry(context),
            CommandIntent.MASTER_ONLY,
            0,
            context.routes().table(),
            context.clock().nanos() + write.leftNanos() - timeout,
            null,
            () -> callName);
    try {
      return outcomeOf(write, rounds);
    } finally {
      rounds.end();
    }
  }

  /**
   * Works like {@link DurableWrite#confirm(Object)}, but first queries the next master if
   * necessary.
   */
  public void confirm(DurableWrite write, @Nullable Object reply) {
    if (write.isCutAfter(reply)) {
      outcomeOf(write, write.name());
    }
    write.confirm(reply);
  }

  /**
   * Returns the source of the next attempt's connection. After a lost write, it supplies only
   * connections whose server lacks that write. Otherwise it throws {@link VerdictRevokedException}
   * once, and the caller must treat the outcome as unknown.
   */
  public Lender forNextAttempt(Lender source) {
    if (lost.isEmpty()) {
      return source;
    }
    retrying = true;
    return source.andThen(this::requireStillLost);
  }

  private void requireStillLost(NodePool pool, NodeConnection connection) {
    NodeAddress node = pool.address();
    Optional<Progress> master = MasterQuery.beforeRetry(node, connection);
    if (master.isEmpty() || !lost.confirmAt(node, master.get())) {
      lost.clear();
      throw new VerdictRevokedException(node);
    }
  }

  /**
   * Returns whether the retry of a lost write has begun. If no master accepts it, the outcome is
   * unknown, because the next one may have the first attempt.
   */
  public boolean hasRetriedLostWrite() {
    return retrying;
  }

  private WriteOutcome askMasters(CandidateRounds rounds, DurableWrite write, SentWrite sent) {
    for (Lane lane = rounds.next(); lane != null; lane = rounds.next()) {
      try (NodeConnection connection = Attempt.borrow(lane, rounds)) {
        connection.limit(rounds.patienceMillis());
        NodeAddress node = lane.pool().address();
        Optional<Progress> next = ReplicationInfo.ask(connection);
        WriteOutcome outcome =
            next.map(progress -> sent.outcomeAt(node, progress)).orElse(WriteOutcome.UNKNOWN);
        if (outcome == WriteOutcome.KEPT) {
          write.awaitReplicasOf(lane.pool(), connection);
        } else if (outcome == WriteOutcome.LOST) {
          lost.add(sent, next.orElseThrow());
        }
        if (next.filter(progress -> progress.kind() != Progress.Kind.MASTER).isEmpty()) {
          return outcome;
        }
        throw new JedisConnectionException(node + " is no longer the master");
      } catch (JedisDataException e) {
        if (!FailureClassifier.isRefusal(e.getMessage())) {
          return WriteOutcome.UNKNOWN;
        }
        count(rounds, lane, e);
      } catch (JedisConnectionException e) {
        count(rounds, lane, e);
      }
    }
    return WriteOutcome.UNKNOWN;
  }
}
