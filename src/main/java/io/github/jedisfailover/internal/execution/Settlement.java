package io.github.jedisfailover.internal.execution;

import io.github.jedisfailover.internal.lag.Fate;
import io.github.jedisfailover.internal.lag.Position;
import io.github.jedisfailover.internal.lag.Progress;
import io.github.jedisfailover.internal.pool.LentConnection;
import io.github.jedisfailover.internal.pool.NodePool;
import io.github.jedisfailover.internal.probe.ReplicationInfo;
import io.github.jedisfailover.internal.routing.DataWrites;
import io.github.jedisfailover.internal.routing.ExternalEffects;
import io.github.jedisfailover.internal.routing.StreamBytes;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Has the next master show what became of a write whose own master did not live to confirm it.
 *
 * @param master where it was sent
 * @param before behind which offset the write would be; {@code null} if that is not known
 * @param commands all that were sent, including reads
 * @param after the offset when it had been answered; {@code null} if it was not
 */
record Settlement(
    NodeAddress master, Position before, List<CommandArguments> commands, Position after) {
  /** What is done at a master that has the write. */
  @FunctionalInterface
  interface Recount {
    void at(NodePool master, Connection connection);
  }

  /** Whether there is anything to compare with. */
  boolean isPossible() {
    return before != null || after != null;
  }

  /**
   * Waits for a master that tells, at most for what is left of the call.
   *
   * @param rounds know that the last one has failed
   */
  Fate find(CallContext context, CandidateRounds rounds, Recount recount) {
    try {
      return askMasters(context, rounds, recount);
    } catch (JedisException e) {
      return Fate.UNKNOWN; // The caller was interrupted. The flag stays set.
    }
  }

  private Fate askMasters(CallContext context, CandidateRounds rounds, Recount recount) {
    for (Lane lane = rounds.next(); lane != null; lane = rounds.next()) {
      try (Connection connection = Attempt.borrow(lane, rounds)) {
        LentConnection.limit(connection, rounds.patienceMillis());
        NodeAddress node = lane.pool().address();
        Optional<Progress> next = ReplicationInfo.ask(connection);
        Fate fate = next.map(said -> fate(node, said)).orElse(Fate.UNKNOWN);
        if (fate == Fate.KEPT) {
          recount.at(lane.pool(), connection);
        }
        if (next.filter(said -> said.kind() != Progress.Kind.MASTER).isEmpty()) {
          return fate;
        }
        throw new JedisConnectionException(node + " is no longer the master");
      } catch (JedisDataException e) {
        if (!FailureClassifier.isRefusal(e.getMessage())) {
          return Fate.UNKNOWN;
        }
        failed(context, rounds, lane, e);
      } catch (JedisConnectionException e) {
        failed(context, rounds, lane, e);
      }
    }
    return Fate.UNKNOWN;
  }

  /**
   * Only another server can show that the write is lost: the same one may have applied it under a
   * new replication ID. Losing the data does not undo a message that was delivered.
   */
  private Fate fate(NodeAddress node, Progress next) {
    boolean mayBeLost =
        !node.equals(master) && commands.stream().noneMatch(ExternalEffects::arePossibleIn);
    LongStream bytes = commands.stream().filter(DataWrites::contain).mapToLong(StreamBytes::of);
    return Fate.of(mayBeLost ? before : null, bytes, after, next);
  }

  private static void failed(
      CallContext context, CandidateRounds rounds, Lane lane, RuntimeException failure) {
    rounds.failed(lane, failure, Attempt.book(lane, failure, context.trouble()));
  }
}
