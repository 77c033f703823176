package io.github.jedisfailover.internal.client.execution.durability;

import io.github.jedisfailover.internal.client.execution.failure.FailureClassifier;
import io.github.jedisfailover.internal.client.lag.Position;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Asks a master how many replicas have all that a connection has written, and seen there.
 *
 * <p>From Redis 7.2 on {@code WAIT} looks at what its own connection has told the replicas, and at
 * nothing if that is nothing. So a command of ours goes ahead of it unless the writes themselves
 * are sure to be told: one that changes no data and that the replicas are told of all the same.
 * Thread-safe.
 */
@NullMarked
public final class WaitCommand {
  private static final byte[] NO_FUNCTIONS = { // as FUNCTION DUMP of a server that has none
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

  private final MasterOffsets offsets = new MasterOffsets();
  private final AtomicInteger denied = new AtomicInteger(); // One bit for each trace.
  private volatile boolean answered;

  MasterOffsets offsets() {
    return offsets;
  }

  /** Whether a server has ever told: then this user may ask. */
  public boolean isAnswered() {
    return answered;
  }

  /**
   * Asks behind what was sent, in the same packet.
   *
   * @param traced whether the writes are sure to be told to the replicas
   * @param copies as soon as so many have all, the master answers
   * @param patience how long it may take
   */
  Question ask(NodeConnection lent, boolean traced, int copies, Patience patience) {
    int trace = traced ? NO_TRACE : permitted(0);
    if (!traced && trace == NO_TRACE) {
      denied.set(0); // An operator may have granted a permission since.
      trace = 0;
    }
    return askBehind(lent, trace, copies, patience);
  }

  private Question askBehind(NodeConnection lent, int trace, int copies, Patience patience) {
    if (trace != NO_TRACE) {
      lent.ask(TRACES.get(trace));
    }
    CommandArguments offset = offsets.ask(lent);
    CommandArguments wait = new CommandArguments(Command.WAIT);
    lent.ask(wait.add(copies).add(patience.serverMillis()));
    return new Question(lent, trace, offset, copies, patience);
  }

  /** The first trace from this one on that the server has not denied; else {@link #NO_TRACE}. */
  private int permitted(int from) {
    return Integer.numberOfTrailingZeros(~denied.get() >>> from) + from;
  }

  /**
   * How long an answer may take.
   *
   * @param serverMillis the master waits for its replicas; 0 would be for ever
   * @param millis we wait for the master, a little longer: its answer may be on its way
   */
  public record Patience(long serverMillis, long millis) {
    public static final long GRACE_MILLIS = 250;

    /** For copies at most so long, and for all no longer than what is left. */
    static Patience of(long copyMillis, long leftMillis) {
      long left = Math.max(1, leftMillis);
      long grace = Math.min(GRACE_MILLIS, left / 5);
      long server = Math.min(copyMillis, left - grace);
      return new Patience(server, server + grace);
    }

    /** What is left for a further {@code WAIT}, which takes at most {@code most} of it. */
    Patience after(long spentMillis, long most) {
      long server = Math.max(1, Math.min(most, serverMillis - spentMillis));
      return new Patience(server, server + millis - serverMillis);
    }
  }

  /** One that is under way. Not thread-safe. */
  final class Question {
    private final NodeConnection lent;
    private final int trace;
    private final CommandArguments offset;
    private final int copies;
    private final Patience patience;
    private Position place;

    private Question(
        NodeConnection lent, int trace, CommandArguments offset, int copies, Patience patience) {
      this.lent = lent;
      this.trace = trace;
      this.offset = offset;
      this.copies = copies;
      this.patience = patience;
    }

    /**
     * Waits for it, and asks again with the next trace if the server rejects one. No other reply
     * may be outstanding on the connection.
     *
     * @param rest how long a further question may take
     * @return how many replicas, or an exception if the server does not tell
     * @throws redis.clients.jedis.exceptions.JedisConnectionException if there is none
     */
    Object answer(Supplier<Patience> rest) {
      Object traced = trace == NO_TRACE ? null : lent.questions().answerWithin(0);
      place = offsets.answer(lent, offset);
      Object count = lent.questions().answerIn((int) patience.millis());
      if (count instanceof JedisDataException && place == null) {
        place = offsets.askDemoted(lent);
      }
      if (traced instanceof JedisDataException error) {
        return FailureClassifier.isRefusal(error.getMessage()) ? error : withNextTrace(error, rest);
      }
      answered |= count instanceof Long;
      return count;
    }

    private Object withNextTrace(JedisDataException error, Supplier<Patience> rest) {
      if (!FailureClassifier.isOutOfSpace(error)) {
        denied.accumulateAndGet(1 << trace, (known, bit) -> known | bit);
      }
      int next = permitted(trace + 1);
      return next == NO_TRACE ? error : askBehind(lent, next, copies, rest.get()).answer(rest);
    }

    /** Where the master was before it waited, also if no more came; {@code null} if not known. */
    Position place() {
      return place;
    }
  }
}
