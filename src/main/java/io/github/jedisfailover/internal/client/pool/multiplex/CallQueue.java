package io.github.jedisfailover.internal.client.pool.multiplex;

import io.github.jedisfailover.internal.client.pool.multiplex.SharedCall.State;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * The calls of one connection: those that wait, and those that are sent, in the order of their
 * replies. Anybody offers and ends; one thread at a time takes, and one at a time answers. Never
 * blocks.
 */
@NullMarked
final class CallQueue {
  static final int MOST_CALLS = 65_536;
  static final int MOST_BYTES = 64 << 20;

  /** Sent and not answered. The socket's buffer takes more, so that no write has to wait. */
  static final int WINDOW_BYTES = 64 << 10;

  private static final long ONE_CALL = 1L << 32;

  private final int mostWrites;
  private final Queue<SharedCall> reads = new ConcurrentLinkedQueue<>();
  private final Queue<SharedCall> writes =
      new ConcurrentLinkedQueue<>(); // reads overtake those that are held
  private final Queue<SharedCall> sent = new ConcurrentLinkedQueue<>();
  private final AtomicLong waiting =
      new AtomicLong(); // calls in the upper half, bytes in the lower
  private final AtomicLong underWay =
      new AtomicLong(); // writes in the upper half, all bytes in the lower
  private final AtomicReference<RuntimeException> failure = new AtomicReference<>();
  private volatile SharedCall lastSent;
  private volatile SharedCall late; // whose reply further writes wait for
  private volatile boolean sealed;
  private boolean writesFirst; // of who takes

  /**
   * @param mostWrites that are sent and not answered: each is in doubt if the server dies
   */
  CallQueue(int mostWrites) {
    this.mostWrites = mostWrites;
  }

  /** Afterwards it waits, or has ended. */
  void offer(SharedCall call) {
    long all = waiting.addAndGet(ONE_CALL + call.bytes);
    if (all / ONE_CALL > MOST_CALLS || all % ONE_CALL > MOST_BYTES) {
      leaves(call);
      call.change(State.QUEUED, State.REFUSED);
      return;
    }
    (call.writes ? writes : reads).add(call);
    if (sealed) {
      seal(); // it may have come too late to be seen
    }
  }

  private void leaves(SharedCall call) {
    waiting.addAndGet(-ONE_CALL - call.bytes);
  }

  /** The next one, which counts as sent from here on; {@code null} if none may go now. */
  SharedCall take() {
    for (SharedCall call = next(); call != null; call = next()) {
      boolean goes = call.change(State.QUEUED, State.SENT);
      if (goes) {
        underWay.addAndGet(weight(call));
        lastSent = call;
        sent.add(call);
      }
      leaves(call); // last: it is counted somewhere all the time
      if (failure.get() != null) {
        call.end(State.SENT, State.DIVERTED);
      } else if (goes) {
        return call;
      }
    }
    return null;
  }

  private SharedCall next() {
    long now = underWay.get();
    if (sealed || now % ONE_CALL >= WINDOW_BYTES) {
      return null;
    }
    if (!admitsWrite(now)) {
      return reads.poll();
    }
    writesFirst = !writesFirst;
    SharedCall call = (writesFirst ? writes : reads).poll();
    return call != null ? call : (writesFirst ? reads : writes).poll();
  }

  private boolean admitsWrite(long sentNow) {
    SharedCall awaited = late;
    return sentNow / ONE_CALL < mostWrites && (awaited == null || awaited != sent.peek());
  }

  /**
   * By who takes, before a batch. A server that is late may be dying: no write joins those under
   * way until it has answered.
   *
   * @param due what was sent before this moment could have its reply
   */
  void holdWritesIfLate(long due) {
    SharedCall oldest = sent.peek();
    late = oldest != null && writesUnderWay() > 0 && oldest.sentAt - due < 0 ? oldest : null;
  }

  private static long weight(SharedCall call) {
    return (call.writes ? ONE_CALL : 0) + call.bytes;
  }

  /** Whether {@link #take} has something to do. */
  boolean hasNext() {
    long now = underWay.get();
    return !sealed
        && now % ONE_CALL < WINDOW_BYTES
        && (!reads.isEmpty() || !writes.isEmpty() && admitsWrite(now));
  }

  /** Whose reply comes next; {@code null} if none will. */
  SharedCall oldestSent() {
    return failure.get() == null ? sent.peek() : null;
  }

  /** Also if it has ended; {@code null} before the first. */
  SharedCall lastSent() {
    return lastSent;
  }

  /** The oldest one has its reply. */
  void answered() {
    SharedCall call = sent.element();
    call.end(State.SENT, State.ANSWERED);
    sent.remove();
    underWay.addAndGet(-weight(call));
  }

  /** Nothing more is sent. What is under way gets its reply. */
  void seal() {
    sealed = true;
    divert(reads);
    divert(writes);
  }

  private void divert(Queue<SharedCall> queue) {
    for (SharedCall call = queue.poll(); call != null; call = queue.poll()) {
      leaves(call);
      call.end(State.QUEUED, State.DIVERTED);
    }
  }

  /** Reads that are under way wait no longer: they can be run again. */
  void divertReads() {
    sent.stream()
        .filter(call -> !call.writes)
        .forEach(call -> call.end(State.SENT, State.DIVERTED));
  }

  /**
   * Ends all calls. They keep their places: a reply that is being read must not go to the next one.
   */
  void fail(RuntimeException cause) {
    failure.compareAndSet(null, cause);
    seal();
    sent.forEach(call -> call.end(State.SENT, State.CUT));
  }

  /** The first; {@code null} if there was none. */
  RuntimeException failure() {
    return failure.get();
  }

  boolean isSealed() {
    return sealed;
  }

  boolean isEmpty() {
    return waiting.get() == 0 && underWay.get() == 0;
  }

  /** Whether nothing is left to do, for good. */
  boolean isOver() {
    return failure.get() != null || sealed && isEmpty();
  }

  int waiting() {
    return (int) (waiting.get() / ONE_CALL);
  }

  int writesUnderWay() {
    return (int) (underWay.get() / ONE_CALL);
  }

  boolean hasNextWrite() {
    return !writes.isEmpty() && admitsWrite(underWay.get());
  }

  void forEach(Consumer<SharedCall> action) {
    reads.forEach(action);
    writes.forEach(action);
    sent.forEach(action);
  }

  /** When the first of the writes began that are under way. */
  OptionalLong writingSince() {
    return sent.stream()
        .filter(call -> call.writes && call.isOpen())
        .mapToLong(call -> call.start)
        .findFirst();
  }
}
