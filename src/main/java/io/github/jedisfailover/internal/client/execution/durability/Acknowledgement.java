package io.github.jedisfailover.internal.client.execution.durability;

import io.github.jedisfailover.internal.client.lag.Position;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.topology.WritePromise;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * Waits until enough replicas have acknowledged the writes on one connection. Not thread-safe.
 *
 * <p>While the lease holds, the configured number of replicas is enough. Without it the master may
 * have been replaced, and a replica may have restarted and attached to it again. The promoted
 * replica has not, so an acknowledgement of all replicas proves that there was no failover.
 */
@NullMarked
final class Acknowledgement {
  /** The lease is checked again after this time. It returns shortly after a switchover. */
  private static final long LEASE_CHECK_MILLIS = 50;

  private final CallScope context;
  private final NodeConnection connection;
  private final int wanted;
  private final WaitCommand.Patience patience;
  private final WaitCommand.Question question;
  private long waitStart;
  private Object count; // A number of replicas, or what went wrong; null before the answer.
  private boolean onlyMaster;

  /** Sends the question behind the writes. */
  Acknowledgement(
      CallScope context, NodeConnection connection, boolean traced, int wanted, long leftNanos) {
    this.context = context;
    this.connection = connection;
    this.wanted = wanted;
    long copyMillis = context.config().copyTimeout().toMillis();
    this.patience = WaitCommand.Patience.of(copyMillis, TimeUnit.NANOSECONDS.toMillis(leftNanos));
    this.question = context.writes().copies().ask(connection, traced, wanted, patience);
  }

  /**
   * Reads the answer, and asks again where it proves too little. All of that shares one timeout.
   *
   * @param needsTrace whether the writes may not be covered by the first question
   * @param leased whether the lease shows that this master has not been replaced
   */
  void await(boolean needsTrace, BooleanSupplier leased) {
    waitStart = context.clock().nanos();
    try {
      count = question.answer(() -> rest(Long.MAX_VALUE));
      if (needsTrace && reaches(wanted)) {
        askAgain(false, wanted, Long.MAX_VALUE);
      }
      onlyMaster = leased.getAsBoolean();
      int all = onlyMaster ? wanted : context.writes().replicasInsteadOfLease(context);
      onlyMaster |= reaches(all);
      while (!onlyMaster
          && all != Integer.MAX_VALUE
          && reaches(wanted)
          && spentMillis() < patience.serverMillis()) {
        askAgain(true, all, LEASE_CHECK_MILLIS);
        onlyMaster = leased.getAsBoolean() || reaches(all);
      }
    } catch (JedisConnectionException e) {
      count = e;
    }
  }

  private void askAgain(boolean traced, int replicas, long mostMillis) {
    WaitCommand copies = context.writes().copies();
    count =
        copies.ask(connection, traced, replicas, rest(mostMillis)).answer(() -> rest(mostMillis));
  }

  private WaitCommand.Patience rest(long mostMillis) {
    return patience.after(spentMillis(), mostMillis);
  }

  private long spentMillis() {
    return TimeUnit.NANOSECONDS.toMillis(context.clock().nanos() - waitStart);
  }

  private boolean reaches(int replicas) {
    return count instanceof Long copies && copies >= replicas;
  }

  /** Why no number of replicas is known; {@code null} if one is, or before the answer. */
  RuntimeException failure() {
    return count instanceof RuntimeException failure ? failure : null;
  }

  /** The master's position behind the writes; {@code null} if it is not known. */
  Position position() {
    return question.place();
  }

  /** Whether no other master can have been promoted before the replicas acknowledged. */
  boolean provesOnlyMaster() {
    return onlyMaster;
  }

  /** Why too few replicas may have the writes; {@code null} if enough do. */
  UnconfirmedWrite doubt() {
    if (!(count instanceof Long copies)) {
      return UnconfirmedWrite.unacknowledged(failure());
    }
    if (copies < wanted) {
      String text = "applied, but only %d of %d replicas acknowledged it within %d ms";
      return new UnconfirmedWrite(
          text.formatted(copies, wanted, patience.serverMillis()), copies.intValue(), null);
    }
    WritePromise now = context.writes().promise();
    return now.holds() && now.copies() <= copies
        ? null
        : new UnconfirmedWrite(
            "applied, but it might not survive a failover because "
                + (now.holds() ? "'copies' was raised meanwhile" : now.obstacle()),
            null);
  }
}
