package io.github.jedisfailover.internal.client.execution.durability;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.execution.failure.FailureClassifier;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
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
 * stream. Unless the writes are certain to be replicated, a <em>trace</em> therefore precedes it: a
 * command that changes no data but is replicated anyway. Thread-safe.
 */
@NullMarked
public final class WaitCommand {
  private static final byte[] NO_FUNCTIONS = { // The FUNCTION DUMP of a server without functions.
    0x0a, 0x00, 0x5d, (byte) 0x9b, 0x5c, 0x40, 0x0f, 0x7f, (byte) 0xa2, (byte) 0xda
  };

  /** Sets a key and deletes it again. Only the deletion is replicated, and nothing is logged. */
  private static final String TOUCH =
      """
      #!lua flags=allow-oom
      redis.set_repl(redis.REPL_NONE)
      if not redis.call('SET', KEYS[1], '', 'NX', 'PX', 1) then
        return redis.error_reply('ERR the key ' .. KEYS[1] .. ' is in use')
      end
      redis.set_repl(redis.REPL_REPLICA)
      return redis.call('DEL', KEYS[1])
      """;

  /**
   * In the order of preference. The first needs Redis 7.0 and free memory, the second the
   * permission for this channel, and the third Redis 7.0 and the permission for this key.
   */
  private static final List<CommandArguments> TRACES =
      List.of(
          new CommandArguments(Command.FUNCTION).add("RESTORE").add(NO_FUNCTIONS),
          new CommandArguments(Command.PUBLISH).add("jedis-failover").add(""),
          new CommandArguments(Command.EVAL).add(TOUCH).add(1).add("jedis-failover:wait"));

  private static final int NO_TRACE = TRACES.size();

  private static final long READER_MEMORY_MILLIS = 60_000;

  private final MasterOffsets offsets = new MasterOffsets();
  private final AtomicInteger denied = new AtomicInteger(); // One bit for each trace.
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
    int trace = traced ? NO_TRACE : permitted(0);
    if (!traced && trace == NO_TRACE) {
      denied.set(0); // An operator may have granted a permission since.
      trace = 0;
    }
    return askBehind(connection, trace, replicas, timeouts);
  }

  private Pending askBehind(NodeConnection connection, int trace, int replicas, Timeouts timeouts) {
    if (trace != NO_TRACE) {
      connection.ask(TRACES.get(trace));
    }
    CommandArguments offset = offsets.ask(connection);
    CommandArguments wait = new CommandArguments(Command.WAIT);
    connection.ask(wait.add(replicas).add(timeouts.serverMillis()));
    return new Pending(connection, trace, offset, replicas, timeouts);
  }

  /** The first trace from this one on that the server has not denied; else {@link #NO_TRACE}. */
  private int permitted(int from) {
    return Integer.numberOfTrailingZeros(~denied.get() >>> from) + from;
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
    private final int trace;
    private final @Nullable CommandArguments offset;
    private final int replicas;
    private final Timeouts timeouts;
    private MasterReport report = MasterReport.NONE;

    private Pending(
        NodeConnection connection,
        int trace,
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
      Object traced = trace == NO_TRACE ? null : connection.questions().replyWithin(0);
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
      if (!FailureClassifier.isOutOfSpace(error)) {
        denied.accumulateAndGet(1 << trace, (known, bit) -> known | bit);
      }
      int next = permitted(trace + 1);
      return next == NO_TRACE
          ? error
          : askBehind(connection, next, replicas, rest.get()).answer(rest);
    }

    /** Returns what the master reported before {@code WAIT}, even if {@code WAIT} got no reply. */
    MasterReport report() {
      return report;
    }
  }
}
