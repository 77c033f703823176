package io.github.jedisfailover.internal.client.cache;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;

/**
 * Sends one kind of heartbeat on a connection, and lets concurrent callers share it. Thread-safe.
 */
@NullMarked
final class Heartbeats {
  private final PipelinedConnection connection;
  private final List<CommandArguments> commands;
  private final Supplier<Check> checks;
  private final MonotonicClock clock;
  private volatile Beat last;
  private volatile long lastTripNanos;
  private volatile long roundTripNanos;

  /** Examines the replies to one heartbeat. It is created before that heartbeat is sent. */
  @FunctionalInterface
  interface Check {
    /**
     * @throws JedisException if the connection must end
     */
    void accept(long sentAt, List<@Nullable Object> replies);

    default Check andThen(Check next) {
      return (sentAt, replies) -> {
        accept(sentAt, replies);
        next.accept(sentAt, replies);
      };
    }
  }

  /** One heartbeat that has been sent. */
  final class Beat implements ReplyQueue.Receiver<Boolean> {
    final long sentAt = clock.nanos();
    final PendingResult<Boolean> answered = new PendingResult<>(sentAt);
    private final Check check = checks.get();

    @Override
    public Boolean receive(List<@Nullable Object> replies) {
      if (!replies.isEmpty()) {
        check.accept(sentAt, replies);
        long trip = clock.nanos() - sentAt;
        roundTripNanos = Math.min(trip, lastTripNanos); // One stall must not count.
        lastTripNanos = trip;
      }
      return !replies.isEmpty();
    }
  }

  /** Runs the first heartbeat. The connection's reading thread must not have started. */
  Heartbeats(
      PipelinedConnection connection,
      List<CommandArguments> commands,
      Supplier<Check> checks,
      MonotonicClock clock) {
    this.connection = connection;
    this.commands = commands;
    this.checks = checks;
    this.clock = clock;
    lastTripNanos = Long.MAX_VALUE;
    last = new Beat();
    List<@Nullable Object> replies = new ArrayList<>();
    commands.forEach(command -> replies.add(connection.call(command)));
    last.answered.complete(last.receive(replies));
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
    if (!connection.send(commands, beat.answered, beat)) {
      return null;
    }
    last = beat;
    return beat;
  }

  /**
   * Sends a heartbeat that no caller waits for, unless a recent one exists or a reply is overdue.
   */
  void keepUp(long since, long overdueNanos) {
    if (last.sentAt - since < 0 && connection.replies.waitingNanos(clock.nanos()) < overdueNanos) {
      since(since);
      connection.replies.resume();
    }
  }
}
