package io.github.jedisfailover.internal.client.execution.durability;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.execution.failure.FailureClassifier;
import io.github.jedisfailover.internal.client.execution.route.Deadline;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.routing.CommandNames;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Sends {@code WAIT} to learn how many replicas have everything that a connection has written or
 * read on the master.
 *
 * <p>Since Redis 7.2, {@code WAIT} only covers what its own connection has added to the replication
 * stream. Unless the writes are certain to be replicated, a <em>trace</em> therefore precedes it:
 * one of the {@link MarkerCommands}. Thread-safe.
 */
@NullMarked
public final class WaitCommand {
  private static final long READER_MEMORY_MILLIS = 60_000;

  private final MasterOffsets offsets = new MasterOffsets();
  private final MarkerCommands markers = MarkerCommands.replicated();
  private final MarkerCommands loggedMarkers = MarkerCommands.logged();
  private volatile boolean answered;
  private volatile long readersUntilMillis = Long.MIN_VALUE;

  MasterOffsets offsets() {
    return offsets;
  }

  /**
   * Returns whether a reply to {@code WAIT} may include a stream reader. A reader that was listed
   * recently may have reconnected while the command was blocked.
   */
  boolean mayCountReaders(boolean listed, MonotonicClock clock) {
    if (listed) {
      readersUntilMillis = clock.millis() + READER_MEMORY_MILLIS;
    }
    return readersUntilMillis != Long.MIN_VALUE && clock.millis() < readersUntilMillis;
  }

  /** Returns whether {@code WAIT} has succeeded, and no server has denied it since. */
  public boolean isAnswered() {
    return answered;
  }

  /**
   * Appends {@code WAIT} to the packet of the commands that were just sent.
   *
   * @param traced whether the writes are certain to be replicated
   * @param replicas how many acknowledgements to wait for
   */
  Pending ask(NodeConnection connection, boolean traced, int replicas, Timeouts timeouts) {
    return askBehind(connection, traced ? null : markers.first(), replicas, timeouts);
  }

  /** Returns the preparation of an application's own {@code WAIT} or {@code WAITAOF}. */
  public WaitPreparation prepare(CommandArguments command, Deadline deadline) {
    String name = CommandNames.name(command);
    return new WaitPreparation(
        name, "WAIT".equals(name) ? markers : loggedMarkers, offsets, deadline);
  }

  private Pending askBehind(
      NodeConnection connection,
      @Nullable CommandArguments trace,
      int replicas,
      Timeouts timeouts) {
    if (trace != null) {
      connection.ask(trace);
    }
    CommandArguments offset = offsets.ask(connection);
    CommandArguments wait = new CommandArguments(Command.WAIT);
    connection.ask(wait.add(replicas).add(timeouts.serverMillis()));
    return new Pending(connection, trace, offset, replicas, timeouts);
  }

  /**
   * The timeouts of one {@code WAIT}.
   *
   * @param serverMillis how long the master waits for its replicas; never 0, which would mean no
   *     limit
   * @param millis how long the client waits, which includes time for the reply to arrive
   */
  public record Timeouts(long serverMillis, long millis) {
    public static final long GRACE_MILLIS = 250;

    /**
     * Limits the master's wait to {@code copyMillis}, and the client's wait to {@code leftMillis}.
     */
    static Timeouts of(long copyMillis, long leftMillis) {
      long left = Math.max(1, leftMillis);
      long grace = Math.min(GRACE_MILLIS, left / 5);
      long server = Math.min(copyMillis, left - grace);
      return new Timeouts(server, server + grace);
    }

    /**
     * Returns the timeouts of a further {@code WAIT}, which blocks for at most {@code most}
     * milliseconds.
     */
    Timeouts after(long spentMillis, long most) {
      long server = Math.max(1, Math.min(most, serverMillis - spentMillis));
      return new Timeouts(server, server + millis - serverMillis);
    }
  }

  /** A {@code WAIT} whose reply has not been read yet. Not thread-safe. */
  final class Pending {
    private final NodeConnection connection;
    private final @Nullable CommandArguments trace;
    private final @Nullable CommandArguments offset;
    private final int replicas;
    private final Timeouts timeouts;
    private MasterReport report = MasterReport.NONE;

    private Pending(
        NodeConnection connection,
        @Nullable CommandArguments trace,
        @Nullable CommandArguments offset,
        int replicas,
        Timeouts timeouts) {
      this.connection = connection;
      this.trace = trace;
      this.offset = offset;
      this.replicas = replicas;
      this.timeouts = timeouts;
    }

    /**
     * Reads the replies, and repeats {@code WAIT} with the next trace if the server rejects one. No
     * other reply may be outstanding on the connection.
     *
     * @param rest supplies the timeouts of a repetition
     * @return the number of replicas, or the server's error
     * @throws redis.clients.jedis.exceptions.JedisConnectionException if no reply arrives
     */
    @Nullable Object answer(Supplier<Timeouts> rest) {
      Object traced = trace == null ? null : connection.questions().replyWithin(0);
      report = offsets.answer(connection, offset);
      Object count = connection.questions().blockingReplyWithin((int) timeouts.millis());
      if (count instanceof JedisDataException && report.position() == null) {
        report = new MasterReport(offsets.askDemoted(connection), List.of());
      }
      if (traced instanceof JedisDataException error) {
        return FailureClassifier.isRefusal(error.getMessage()) ? error : withNextTrace(error, rest);
      }
      answered = count instanceof Long || answered && !FailureClassifier.isDenial(count);
      return count;
    }

    private @Nullable Object withNextTrace(JedisDataException error, Supplier<Timeouts> rest) {
      CommandArguments next = markers.after(Objects.requireNonNull(trace), error);
      return next == null ? error : askBehind(connection, next, replicas, rest.get()).answer(rest);
    }

    /** Returns what the master reported before {@code WAIT}, even if {@code WAIT} got no reply. */
    MasterReport report() {
      return report;
    }
  }
}
