package io.github.jedisfailover.internal.client.execution.adapter;

import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.internal.client.execution.call.CallContext;
import io.github.jedisfailover.internal.client.execution.consistency.LastWriteTimes;
import io.github.jedisfailover.internal.client.execution.consistency.MasterSilence;
import io.github.jedisfailover.internal.client.execution.route.Lane;
import io.github.jedisfailover.internal.client.lag.Position;
import io.github.jedisfailover.internal.client.lag.Progress;
import io.github.jedisfailover.internal.client.probe.ReplicationInfo;
import io.github.jedisfailover.topology.NodeRole;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.exceptions.JedisException;

/**
 * What a replica must have before a long read may begin there, such as an iteration: it is waited
 * for, since the master should be spared such a read.
 *
 * @param position of the master; {@code null} for nothing
 */
@NullMarked
record ReplicaCatchUpWait(Position position) {
  static final ReplicaCatchUpWait NONE = new ReplicaCatchUpWait(null);

  /** Instead of a reply. */
  static final Object BEHIND = new Object();

  private static final Duration PATIENCE = Duration.ofMillis(MasterSilence.PATIENCE_MILLIS);
  private static final Duration PAUSE = Duration.ofMillis(1);

  /** Asks the master, if the read must see something. */
  static ReplicaCatchUpWait of(CallContext context, CommandArguments read) {
    ReadFrom policy = context.routes().policy();
    Lane master = context.routes().table().master();
    boolean follows = policy.allowsMaster() && policy.allowsReplica() && master != null;
    if (!follows || context.following().since(read) == LastWriteTimes.NEVER) {
      return NONE;
    }
    try (Connection connection = master.pool().borrow(PATIENCE, MasterSilence.PATIENCE_MILLIS)) {
      return ReplicationInfo.ask(connection)
          .map(said -> new ReplicaCatchUpWait(said.position()))
          .orElse(NONE);
    } catch (JedisException e) {
      return NONE; // what is there will do
    }
  }

  /** Whether the node has it, or gets it soon. */
  boolean isDone(Lane lane, Connection connection) {
    boolean done = position == null || lane.pool().role() == NodeRole.MASTER;
    for (long left = PATIENCE.dividedBy(PAUSE); !done && left > 0; left--) {
      done = ReplicationInfo.ask(connection).filter(this::isIn).isPresent();
      if (!done) {
        LockSupport.parkNanos(PAUSE.toNanos());
      }
    }
    return done;
  }

  private boolean isIn(Progress said) {
    return said.kind() == Progress.Kind.IN_STEP && said.contains(position);
  }
}
