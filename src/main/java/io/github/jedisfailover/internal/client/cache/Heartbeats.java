package io.github.jedisfailover.internal.client.cache;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;

/**
 * Sends the heartbeats of one connection. The reply to one proves that the connection was intact,
 * and has delivered everything, up to the time at which the heartbeat was sent. Thread-safe.
 */
@NullMarked
final class Heartbeats {
  private final PipelinedConnection connection;
  private final List<CommandArguments> command;
  private final Supplier<Check> checks;
  private final MonotonicClock clock;
  private volatile Beat last;
  private volatile long provenAt;
  private volatile long lastTripNanos;
  private volatile long roundTripNanos;

  /** Examines the reply to one heartbeat. It is created before that heartbeat is sent. */
  @FunctionalInterface
  interface Check {
    /**
     * @throws JedisException if the connection must end
     */
    void accept(long sentAt, @Nullable Object reply);
  }

  /** One heartbeat that has been sent. */
  final class Beat implements PipelinedConnection.Receiver {
    final long sentAt = clock.nanos();
    final PendingResult<Boolean> answered = new PendingResult<>(sentAt);
    private final Check check = checks.get();

    @Override
    public void receive(List<@Nullable Object> replies) {
      if (!replies.isEmpty()) {
        check.accept(sentAt, replies.get(0));
        long trip = clock.nanos() - sentAt;
        roundTripNanos = Math.min(trip, lastTripNanos); // One stall must not count.
        lastTripNanos = trip;
        provenAt = sentAt - provenAt > 0 ? sentAt : provenAt;
      }
      answered.complete(!replies.isEmpty());
    }
  }

  /** Runs the first heartbeat. The connection's reading thread must not have started. */
  Heartbeats(
      PipelinedConnection connection,
      CommandArguments command,
      Supplier<Check> checks,
      MonotonicClock clock) {
    this.connection = connection;
    this.command = List.of(command);
    this.checks = checks;
    this.clock = clock;
    lastTripNanos = Long.MAX_VALUE;
    last = new Beat();
    provenAt = last.sentAt;
    last.receive(Collections.singletonList(connection.call(command)));
  }

  /** Returns when the last heartbeat that has been answered was sent. */
  long provenAt() {
    return provenAt;
  }

  long roundTripNanos() {
    return roundTripNanos;
  }

  /**
   * Returns a heartbeat that was sent at this time or later, and precedes all further requests. It
   * sends one if necessary, and returns null if it cannot.
   */
  @Nullable Beat since(long time) {
    Beat beat = last;
    if (beat.sentAt - time >= 0) {
      return beat;
    }
    beat = new Beat();
    if (!connection.send(command, beat)) {
      return null;
    }
    last = beat;
    return beat;
  }
}
