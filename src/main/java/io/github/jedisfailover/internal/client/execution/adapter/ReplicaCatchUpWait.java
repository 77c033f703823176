package io.github.jedisfailover.internal.client.execution.adapter;

import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.internal.client.execution.call.CallContext;
import io.github.jedisfailover.internal.client.execution.consistency.LastWriteTimes;
import io.github.jedisfailover.internal.client.execution.consistency.MasterSilence;
import io.github.jedisfailover.internal.client.execution.route.Lane;
import io.github.jedisfailover.internal.client.lag.Position;
import io.github.jedisfailover.internal.client.lag.Progress;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.pool.socket.ConnectLimit;
import io.github.jedisfailover.internal.client.probe.ReplicationInfo;
import io.github.jedisfailover.internal.client.routing.limits.TimeLimits;
import io.github.jedisfailover.topology.NodeRole;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Waits for a replica to reach the master's offset before a long read, such as an iteration, begins
 * there. Waiting briefly is better than burdening the master with that read.
 *
 * @param position the master's position; null if any replica will do
 */
@NullMarked
record ReplicaCatchUpWait(@Nullable Position position) {
  static final ReplicaCatchUpWait NONE = new ReplicaCatchUpWait(null);

  /** No replica has this position, so the master serves the read. */
  private static final ReplicaCatchUpWait UNKNOWN =
      new ReplicaCatchUpWait(new Position("", Long.MAX_VALUE));

  private static final Duration TIMEOUT = Duration.ofMillis(MasterSilence.PATIENCE_MILLIS);
  private static final Duration PAUSE = Duration.ofMillis(1);

  /**
   * Queries the master's offset if the read must observe earlier writes. Without the master, a
   * strong read needs the highest offset of the replicas.
   */
  static ReplicaCatchUpWait of(CallContext context, CommandArguments read) {
    ReadFrom policy = context.routes().policy();
    boolean strong = context.witnesses().areNeededFor(policy);
    boolean usesBothRoles = policy.allowsMaster() && policy.allowsReplica();
    if (!strong && (!usesBothRoles || context.following().since(read) == LastWriteTimes.NEVER)) {
      return NONE;
    }
    ReplicaCatchUpWait ofMaster = ofMaster(context.routes().table().master());
    return strong && ofMaster.position() == null
        ? context.witnesses().highestPosition().map(ReplicaCatchUpWait::new).orElse(UNKNOWN)
        : ofMaster;
  }

  private static ReplicaCatchUpWait ofMaster(@Nullable Lane master) {
    if (master == null) {
      return NONE;
    }
    NodePool pool = master.pool();
    TimeLimits limits = TimeLimits.each(MasterSilence.patienceMillis(pool.evidence()));
    ConnectLimit.set(limits);
    try (NodeConnection connection = pool.borrow(TIMEOUT, null)) {
      connection.timeouts().apply(limits);
      return ReplicationInfo.ask(connection)
          .map(progress -> new ReplicaCatchUpWait(progress.position()))
          .orElse(NONE);
    } catch (JedisDataException e) {
      return NONE; // The user may not run INFO, or the master cannot serve the read either.
    } catch (JedisException e) {
      // Without a master, the replica's data must suffice. A full pool does not mean that.
      return pool.probe().responds(Long.MAX_VALUE) || pool.evidence().isBusy() ? UNKNOWN : NONE;
    } finally {
      ConnectLimit.clear();
    }
  }

  /** Returns whether the node has reached the position, after a short wait if necessary. */
  boolean isDone(Lane lane, Connection connection) {
    boolean done = position == null || lane.pool().role() == NodeRole.MASTER;
    for (long left = TIMEOUT.dividedBy(PAUSE); !done && !equals(UNKNOWN) && left > 0; left--) {
      done = ReplicationInfo.ask(connection).filter(this::isReachedBy).isPresent();
      if (!done) {
        LockSupport.parkNanos(PAUSE.toNanos());
      }
    }
    return done;
  }

  private boolean isReachedBy(Progress progress) {
    return position != null && progress.hasPosition() && progress.contains(position);
  }
}
