package io.github.jedisfailover.internal.client.execution.durability;

import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.internal.client.lag.Position;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.topology.WritePromise;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * Waits until enough replicas have acknowledged the writes on one connection. Not thread-safe.
 *
 * <p>While the lease holds, the configured number of replicas is enough. Without it the master may
 * have been replaced, and a replica may have restarted and attached to it again. The promoted
 * replica has not, so an acknowledgement of all replicas proves that there was no failover.
 *
 * <p>{@code WAIT} also counts stream readers, which no failover can promote. If the master lists
 * one, the offset that each replica has acknowledged decides.
 */
@NullMarked
final class Acknowledgement {
  /** The lease is checked again after this time. It returns shortly after a switchover. */
  private static final long LEASE_CHECK_MILLIS = 50;

  /** The offsets are read again after this time, because a counted reader may have disconnected. */
  private static final long OFFSET_CHECK_MILLIS = 20;

  private final CallScope context;
  private final NodeConnection connection;
  private final int wanted;
  private final WaitCommand.Timeouts timeouts;
  private final WaitCommand.Pending pending;
  private long waitStart;
  private @Nullable Object count; // A number of replicas or an exception; null before the reply.
  private boolean onlyMaster;

  /** Sends {@code WAIT} behind the writes. */
  Acknowledgement(
      CallScope context, NodeConnection connection, boolean traced, int wanted, long leftNanos) {
    this.context = context;
    this.connection = connection;
    this.wanted = wanted;
    FailoverConfig config = context.config();
    long copyMillis =
        (context.failsFast() ? config.shortCopyTimeout() : config.copyTimeout()).toMillis();
    this.timeouts = WaitCommand.Timeouts.of(copyMillis, TimeUnit.NANOSECONDS.toMillis(leftNanos));
    this.pending = context.writes().waitCommand().ask(connection, traced, wanted, timeouts);
  }

  /**
   * Reads the reply to {@code WAIT}, and repeats the command if the reply proves too little. All
   * repetitions share one timeout.
   *
   * @param needsTrace whether the first {@code WAIT} may not cover the writes
   * @param leased whether the lease shows that this master has not been replaced
   */
  void await(boolean needsTrace, BooleanSupplier leased) {
    waitStart = context.clock().nanos();
    try {
      count = replicasOf(pending, wanted, Long.MAX_VALUE);
      if (needsTrace && reaches(wanted)) {
        count = waitAgain(false, wanted, Long.MAX_VALUE);
      }
      onlyMaster = leased.getAsBoolean();
      int all = onlyMaster ? wanted : context.writes().replicasInsteadOfLease(context);
      onlyMaster |= reaches(all);
      while (!onlyMaster
          && all != Integer.MAX_VALUE
          && reaches(wanted)
          && spentMillis() < timeouts.serverMillis()) {
        Object latest = waitAgain(true, all, LEASE_CHECK_MILLIS);
        // WAIT omits replicas that have disconnected since they acknowledged, as in a switchover.
        if (!(latest instanceof Long connected && reaches(connected))) {
          count = latest;
        }
        onlyMaster = leased.getAsBoolean() || reaches(all);
      }
    } catch (JedisConnectionException e) {
      count = e;
    }
  }

  private @Nullable Object waitAgain(boolean traced, int replicas, long mostMillis) {
    return replicasOf(ask(traced, replicas, mostMillis), replicas, mostMillis);
  }

  private WaitCommand.Pending ask(boolean traced, int links, long mostMillis) {
    return context.writes().waitCommand().ask(connection, traced, links, rest(mostMillis));
  }

  /**
   * Returns the reply to {@code WAIT} without the stream readers, and waits for replicas in their
   * place.
   */
  private @Nullable Object replicasOf(WaitCommand.Pending first, int replicas, long mostMillis) {
    WaitCommand wait = context.writes().waitCommand();
    Object reply = first.answer(() -> rest(mostMillis));
    Set<String> reported = context.writes().streamReaders();
    // INFO replaces a ROLE that the server has just denied.
    MasterReport before =
        reply instanceof Long && first.report().position() == null ? query() : first.report();
    if (replicas == 0 || !wait.mayCountReaders(before.readers(reported) > 0, context.clock())) {
      return reply;
    }
    long start = spentMillis();
    long known = 0;
    while (reply instanceof Long counted) {

      known = Math.max(known, before.replicasAmong(counted, query(), reported));
      long spent = spentMillis();
      if (known >= replicas || spent >= timeouts.serverMillis() || spent - start >= mostMillis) {
        return known;
      }
      reply = ask(true, counted.intValue() + 1, OFFSET_CHECK_MILLIS).answer(() -> rest(mostMillis));
    }
    return reply;
  }

  private MasterReport query() {
    return context
        .writes()
        .waitCommand()
        .offsets()
        .query(connection, (int) rest(Long.MAX_VALUE).millis());
  }

  private WaitCommand.Timeouts rest(long mostMillis) {
    return timeouts.after(spentMillis(), mostMillis);
  }

  private long spentMillis() {
    return TimeUnit.NANOSECONDS.toMillis(context.clock().nanos() - waitStart);
  }

  private boolean reaches(long replicas) {
    return count instanceof Long acknowledged && acknowledged >= replicas;
  }

  /**
   * Returns why {@code WAIT} gave no number of replicas; null if it did, or has not replied yet.
   */
  @Nullable RuntimeException failure() {
    return count instanceof RuntimeException failure ? failure : null;
  }

  /** Returns the master's position after the writes, or null if it is not known. */
  @Nullable Position position() {
    return pending.report().position();
  }

  /** Whether no other master can have been promoted before the replicas acknowledged. */
  boolean provesOnlyMaster() {
    return onlyMaster;
  }

  /** Returns why too few replicas may have the writes, or null if enough do. */
  @Nullable UnconfirmedWrite unconfirmed() {
    if (!(count instanceof Long acknowledged)) {
      return UnconfirmedWrite.unacknowledged(failure());
    }
    if (acknowledged < wanted) {
      String text = "applied, but only %d of %d replicas acknowledged it within %d ms";
      return new UnconfirmedWrite(
          text.formatted(acknowledged, wanted, timeouts.serverMillis()),
          acknowledged.intValue(),
          null);
    }
    WritePromise now = context.writes().promise();
    return now.holds() && now.copies() <= acknowledged
        ? null
        : new UnconfirmedWrite(
            "applied, but it might not survive a failover because "
                + (now.holds() ? "'copies' was raised meanwhile" : now.obstacle()),
            null);
  }
}
