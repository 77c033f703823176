package io.github.jedisfailover.internal.client.execution.call;

import io.github.jedisfailover.internal.client.execution.durability.DurableWrite;
import io.github.jedisfailover.internal.client.execution.durability.SentWrite;
import io.github.jedisfailover.internal.client.execution.failure.FailureClassifier;
import io.github.jedisfailover.internal.client.execution.route.Lane;
import io.github.jedisfailover.internal.client.lag.Progress;
import io.github.jedisfailover.internal.client.lag.WriteOutcome;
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
 * Looks up the outcome of a durable write whose master failed before acknowledging it. It compares
 * the offsets around the write with the replication state of the next master.
 */
@NullMarked
public final class WriteOutcomeLookup {
  private WriteOutcomeLookup() {}

  /**
   * Waits for a master that shows the outcome, at most until the call's deadline.
   *
   * @param rounds the call's rounds, which have already recorded the failure of the last master
   */
  public static WriteOutcome find(CallContext context, DurableWrite write, CandidateRounds rounds) {
    SentWrite sent = write.sent();
    try {
      return sent.hasOffset() ? askMasters(context, rounds, write, sent) : WriteOutcome.UNKNOWN;
    } catch (JedisException e) {
      return WriteOutcome.UNKNOWN; // The caller was interrupted. The flag stays set.
    }
  }

  /** Looks up the outcome of a write on a borrowed connection, which has no rounds of its own. */
  public static WriteOutcome find(CallContext context, DurableWrite write, String callName) {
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
      return find(context, write, rounds);
    } finally {
      rounds.end();
    }
  }

  /**
   * Works like {@link DurableWrite#confirm(Object)}, but first queries the next master if
   * necessary.
   */
  public static void confirm(CallContext context, DurableWrite write, @Nullable Object reply) {
    if (write.isCutAfter(reply)) {
      find(context, write, write.name());
    }
    write.confirm(reply);
  }

  private static WriteOutcome askMasters(
      CallContext context, CandidateRounds rounds, DurableWrite write, SentWrite sent) {
    for (Lane lane = rounds.next(); lane != null; lane = rounds.next()) {
      try (NodeConnection connection = Attempt.borrow(lane, rounds)) {
        connection.limit(rounds.patienceMillis());
        NodeAddress node = lane.pool().address();
        Optional<Progress> next = ReplicationInfo.ask(connection);
        WriteOutcome outcome =
            next.map(progress -> sent.outcomeAt(node, progress)).orElse(WriteOutcome.UNKNOWN);
        if (outcome == WriteOutcome.KEPT) {
          write.awaitReplicasOf(lane.pool(), connection);
        }
        if (next.filter(progress -> progress.kind() != Progress.Kind.MASTER).isEmpty()) {
          return outcome;
        }
        throw new JedisConnectionException(node + " is no longer the master");
      } catch (JedisDataException e) {
        if (!FailureClassifier.isRefusal(e.getMessage())) {
          return WriteOutcome.UNKNOWN;
        }
        failed(context, rounds, lane, e);
      } catch (JedisConnectionException e) {
        failed(context, rounds, lane, e);
      }
    }
    return WriteOutcome.UNKNOWN;
  }

  private static void failed(
      CallContext context, CandidateRounds rounds, Lane lane, RuntimeException failure) {
    rounds.failed(lane, failure, Attempt.book(lane, failure, context.trouble()));
  }
}
