package io.github.jedisfailover.internal.client.pool.multiplex;

import io.github.jedisfailover.internal.base.runtime.VirtualThreads;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;

/**
 * One command on a shared connection, with the questions that travel beside it. Its caller prepares
 * it; what others write here they write before the change of state that hands it back.
 */
@NullMarked
public final class SharedCall {
  /** Who changes it first decides what becomes of the call. */
  public enum State {
    QUEUED,
    SENT,
    ANSWERED,
    /** There was no room in the queue. */
    REFUSED,
    /** Its caller has taken it back before it was sent. */
    WITHDRAWN,
    /** It has to go another way: never sent, or a read whose reply nobody will get. */
    DIVERTED,
    /** It was sent, and the connection broke. */
    CUT,
    /** It was sent, and its caller waits no longer. */
    LEFT
  }

  final CommandArguments command;
  final int bytes;
  final boolean writes;
  final long start;
  final Thread caller = Thread.currentThread();
  private final AtomicReference<State> state = new AtomicReference<>(State.QUEUED);
  volatile boolean parked; // set before the last look at the state

  CommandArguments before;
  CommandArguments after;
  long sendBy;
  long answerBy;
  long patienceNanos;
  boolean mayRead;
  Batch batch;
  long queuedAt;
  volatile long sentAt;
  boolean interrupted;
  private volatile CompletableFuture<Void> settled; // null unless its caller leaves

  Object answer;
  Object lastAnswer;
  private Object reply;
  private boolean replied;
  boolean waking; // whether others wait until its caller has gone on
  volatile boolean large;
  int batchSize; // of the first call of a batch; else 0
  long queuedNanos; // the same

  /**
   * @param bytes about how many it has on the wire
   * @param writes whether it may change anything
   * @param start when the call began, of which this is an attempt
   */
  public SharedCall(CommandArguments command, int bytes, boolean writes, long start) {
    this.command = command;
    this.bytes = bytes;
    this.writes = writes;
    this.start = start;
  }

  /**
   * Moments after which its caller waits no longer: for it to be sent, and for its reply.
   *
   * @param patient whether a silent server may keep the caller for the time-out of the socket
   */
  public void limit(long sentNanos, long answeredNanos, boolean patient) {
    sendBy = sentNanos;
    answerBy = answeredNanos;
    mayRead = patient && !VirtualThreads.is(caller);
  }

  /**
   * Questions ahead of the command and behind it; {@code null} for none.
   *
   * @param patienceMillis its caller gives up a server that is silent for so long; 0 for never
   */
  public void between(CommandArguments first, int patienceMillis, CommandArguments last) {
    before = first;
    after = last;
    patienceNanos = patienceMillis * 1_000_000L;
    mayRead &= patienceMillis == 0;
  }

  /**
   * For a connection of {@link SerialBatchRunner}: how to run the batch, if this call is its first.
   */
  public void goesWith(Batch own) {
    batch = own;
  }

  /** The one that it went with. */
  public Batch batch() {
    return batch;
  }

  public CommandArguments command() {
    return command;
  }

  /**
   * @param value as Jedis reads it; an exception for an error of the server
   */
  public void replied(Object value) {
    reply = value;
    replied = true;
  }

  public boolean hasReply() {
    return replied;
  }

  public Object reply() {
    return reply;
  }

  /** Returns the reply to the check before the command; null unless all replies have arrived. */
  public @Nullable Object replyBefore() {
    return state() == State.ANSWERED ? answer : null;
  }

  /** Returns the reply to the check after the command. Only valid for an answered call. */
  public @Nullable Object replyAfter() {
    return lastAnswer;
  }

  public boolean writes() {
    return writes;
  }

  /** While it waited; a flag that was set before does not count. */
  public boolean wasInterrupted() {
    return interrupted;
  }

  /** Whether the time is over in which it was to be sent. */
  public boolean isOverdue(long now) {
    return now - sendBy >= 0;
  }

  /** Whether its reply has kept others waiting. */
  public boolean wasLarge() {
    return large;
  }

  /** After {@link State#LEFT}: when the reply has come after all, or the connection has ended. */
  public void whenSettled(Runnable quick) {
    settled.thenRun(quick);
  }

  State state() {
    return state.get();
  }

  boolean isOpen() {
    State now = state.get();
    return now == State.QUEUED || now == State.SENT;
  }

  boolean change(State from, State to) {
    return state.compareAndSet(from, to);
  }

  /** By its caller; {@code false} if it has ended meanwhile. */
  boolean leave() {
    settled = new CompletableFuture<>();
    return change(State.SENT, State.LEFT);
  }

  /** By anybody else. */
  void end(State from, State to) {
    if (change(from, to)) {
      wake();
    } else if (state.get() == State.LEFT) {
      settled.complete(null);
    }
  }

  void wake() {
    if (parked) {
      LockSupport.unpark(caller);
    }
  }
}
