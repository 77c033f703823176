package io.github.jedisfailover.internal.base.jedis;

import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.SafeEncoder;

/**
 * Turns Jedis' separate sends and reads into whole commands, batches and transactions. It buffers
 * commands until a reply is read, and returns the replies in their order. An error reply is
 * returned like any other. After an exception, the caller must call {@link #forget}. Not
 * thread-safe.
 */
@NullMarked
final class CommandFlow {
  private static final byte[] QUEUED = SafeEncoder.encode("QUEUED");

  private final ClientCalls calls;
  private final CommandDispatch dispatch;
  private final CommandBuffer buffer;
  private List<@Nullable Object> replies =
      List.of(); // They precede those to the buffered commands.
  private int read;
  private boolean collecting; // Whether the buffer holds a transaction.
  private ClientCalls.@Nullable Commit commit;
  private boolean wroteEarly; // Whether a batch has written since the application last read.
  private boolean counted;
  private @Nullable Thread execReader;

  CommandFlow(ClientCalls calls, CommandDispatch dispatch) {
    this.calls = calls;
    this.dispatch = dispatch;
    buffer = new CommandBuffer(calls.budget());
  }

  /** Returns whether no command waits to be sent, and no reply waits to be read. */
  boolean isIdle() {
    return !collecting && available() == 0;
  }

  boolean isCollecting() {
    return collecting;
  }

  private int available() {
    return replies.size() - read + (collecting ? 0 : buffer.size());
  }

  /** Begins to collect a transaction, whose commands get their replies without a server. */
  void multi() {
    commit = dispatch.beginTransaction();
    collecting = true;
    count(true);
    reply(SafeEncoder.encode("OK"));
  }

  void exec() {
    boolean hasEffects = buffer.hasEffects();
    collecting = false;
    reply(buffer.send(commands -> dispatch.transaction(commit, commands, hasEffects)));
    execReader = Thread.currentThread();
    count(false);
  }

  /** Returns the thread whose transaction has run, until it has read the reply. */
  @Nullable Thread execReader() {
    return execReader;
  }

  void discard() {
    collecting = false;
    buffer.clear();
    count(false);
    dispatch.discardQueued();
    if (dispatch.isWatching()) {
      dispatch.batch(List.of(new CommandArguments(Command.UNWATCH)), true, false);
    }
    reply(SafeEncoder.encode("OK"));
  }

  void send(CommandArguments command, ConnectionEffect effect) {
    if (collecting) {
      if (buffer.exceedsBudget()) {
        dispatch.queueAtServer(buffer.clear());
      }
      buffer.add(command, effect);
      reply(QUEUED);
    } else if (effect == ConnectionEffect.SUBSCRIBE || effect == ConnectionEffect.STREAM) {
      runBuffered(false);
      dispatch.beginStream(command, effect);
    } else {
      if (buffer.isFull()) {
        runBuffered(true);
      }
      count(true);
      buffer.add(command, effect);
    }
  }

  private void reply(@Nullable Object reply) {
    if (read == replies.size()) {
      replies = new ArrayList<>();
      read = 0;
    }
    replies.add(reply);
  }

  /** Returns whether a reply is left from before a stream began. */
  boolean hasReply() {
    return read < replies.size();
  }

  @Nullable Object readOne() {
    boolean single = !hasReply() && !collecting && buffer.size() == 1 && !wroteEarly;
    if (!single || buffer.hasEffects() || dispatch.isQueueing()) {
      return read(1).get(0);
    }
    CommandArguments command = buffer.clear().get(0);
    count(false);
    if (dispatch.isInfinite()) {
      command.blocking();
    }
    try {
      return dispatch.command(new CommandObject<>(command, BuilderFactory.RAW_OBJECT));
    } catch (JedisDataException e) {
      return e;
    }
  }

  List<@Nullable Object> read(int count) {
    if (count > available()) { // A failed pipeline must not get the replies to later commands.
      throw new JedisConnectionException(
          "These replies are not available. Open a new pipeline or transaction");
    }
    runBuffered(false);
    List<@Nullable Object> all = replies;
    boolean whole = read == 0 && count == all.size() && count > 0;
    List<@Nullable Object> next = whole ? all : new ArrayList<>(all.subList(read, read + count));
    read += count;
    if (read == all.size()) {
      replies = List.of();
      read = 0;
      execReader = null;
    }
    return next;
  }

  /**
   * @param early whether the pipeline continues before the application reads its replies
   */
  private void runBuffered(boolean early) {
    if (collecting || buffer.size() == 0) {
      return;
    }
    boolean hasEffects = buffer.hasEffects();
    List<@Nullable Object> received = buffer.send(batch -> run(batch, hasEffects, early));
    count(early);
    if (hasReply()) {
      replies.addAll(received);
    } else {
      replies = received;
      read = 0;
    }
  }

  private List<@Nullable Object> run(
      List<CommandArguments> batch, boolean hasEffects, boolean early) {
    List<@Nullable Object> received;
    try {
      received = dispatch.batch(batch, hasEffects, wroteEarly);
    } catch (JedisException e) {
      throw wroteEarly ? appliedInPart(e) : e;
    }
    wroteEarly = early && (wroteEarly || batch.stream().anyMatch(calls::mayWrite));
    return received;
  }

  /** Jedis' responses cannot carry separate outcomes, so the caller might repeat all commands. */
  private static JedisException appliedInPart(JedisException failure) {
    return failure instanceof OutcomeUnknownException
        ? failure
        : new OutcomeUnknownException("Pipeline applied in part: " + failure.getMessage(), failure);
  }

  /** Drops the commands that were not sent, and the replies that were not read. */
  void forget() {
    buffer.clear();
    replies = List.of();
    read = 0;
    execReader = null;
    collecting = false;
    wroteEarly = false;
    count(false);
  }

  private void count(boolean inFlight) {
    if (counted != inFlight) {
      counted = inFlight;
      calls.countInFlight(inFlight ? 1 : -1);
    }
  }
}
