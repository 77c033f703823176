package io.github.jedisfailover.internal.client.pool.multiplex;

import io.github.jedisfailover.internal.base.runtime.InterruptFlag;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.runtime.Pauses;
import io.github.jedisfailover.internal.base.runtime.VirtualThreads;
import io.github.jedisfailover.internal.client.pool.multiplex.SharedCall.State;
import java.io.IOException;
import java.util.OptionalLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;
import redis.clients.jedis.exceptions.JedisException;

/** One connection for the calls of many threads, from its first call to its end. Thread-safe. */
@NullMarked
public final class SharedConnection {
  private static final long UNUSED_NANOS = 60_000_000_000L;
  private static final long LOOK_NANOS = 1_000_000_000;
  private static final long NEAR_NANOS = 1_000_000_000;

  /** What an interrupted caller still gives a reply: mostly it comes, and nothing is in doubt. */
  private static final long INTERRUPTED_NANOS = 100_000_000;

  private final SharedSocket link;
  private final MonotonicClock clock;
  private final BatchListener batches;
  private final CallQueue queue;
  private final Transport carrier;
  private final Thread own = Thread.currentThread();

  /** Told by a caller whose call has ended, so that it holds up nobody else. */
  public interface BatchListener {
    /**
     * @param queuedNanos how long the first of them had waited
     */
    void sent(int calls, long queuedNanos);
  }

  /**
   * By the thread that will {@link #serve} it.
   *
   * @param mostWrites that are sent and not answered
   * @param whole whether each call comes with a {@link Batch}
   */
  public SharedConnection(
      SharedSocket link, int mostWrites, boolean whole, MonotonicClock clock, BatchListener batches)
      throws IOException {
    this.link = link;
    this.clock = clock;
    this.batches = batches;
    queue = new CallQueue(mostWrites);
    carrier =
        whole
            ? new SerialBatchRunner(queue, link, clock, own)
            : new Multiplexer(queue, link, clock, own);
  }

  /**
   * Returns when it has ended: broken, sealed and answered, unused for a minute, or interrupted.
   */
  public void serve() {
    RuntimeException end = new JedisException("The shared connection was closed");
    try {
      while (!queue.isOver() && !own.isInterrupted()) {
        LockSupport.parkNanos(this, LOOK_NANOS);
        carrier.work();
        if (idleNanos(clock.nanos()) > UNUSED_NANOS) {
          queue.seal();
        }
      }
    } catch (JedisException e) {
      end = e;
    } finally {
      queue.fail(end);
      link.cut();
    }
  }

  /**
   * Waits within the limits of the call. An interrupt takes it back if it is not sent yet; the flag
   * stays.
   *
   * @return what became of it; neither {@code QUEUED} nor {@code SENT}
   */
  public State run(SharedCall call) {
    boolean interrupted = InterruptFlag.putAside();
    try {
      call.queuedAt = clock.nanos();
      queue.offer(call);
      carrier.offered(call);
      carrier.help(call);
      await(call);
      if (call.state() == State.ANSWERED) {
        carrier.answered(call);
      }
    } finally {
      InterruptFlag.restore(interrupted || call.interrupted);
    }
    State end = call.state();
    if (end == State.ANSWERED && call.batchSize > 0) {
      batches.sent(call.batchSize, call.queuedNanos);
    }
    return end;
  }

  private void await(SharedCall call) {
    long graceEnd = 0;

    while (call.isOpen()) {
      long now = clock.nanos();
      if (InterruptFlag.putAside()) {
        hurry(call, now);
      }
      State seen = call.state();
      long left = (seen == State.QUEUED ? call.sendBy : call.answerBy) - now;
      if (call.patienceNanos > 0) {
        left =
            Math.min(
                left, call.patienceNanos - Math.min(now - call.queuedAt, carrier.silentNanos(now)));
      }
      if (left <= 0 && seen == State.SENT) {
        graceEnd = graceEnd == 0 ? now + Pauses.graceNanos(-left) : graceEnd;
        left = graceEnd - now;
      }
      if (left > 0) {
        carrier.sleep(call, left > NEAR_NANOS && call.patienceNanos == 0 ? 0 : left);
        carrier.help(call);
      } else if (seen == State.QUEUED ? call.change(seen, State.WITHDRAWN) : call.leave()) {
        carrier.left();
      }
    }
  }

  /** As with a connection of its own, a platform thread waits for what it has sent. */
  private static void hurry(SharedCall call, long now) {
    call.interrupted = true;
    call.sendBy = now;
    if (VirtualThreads.is(call.caller) && call.answerBy - now > INTERRUPTED_NANOS) {
      call.answerBy = now + INTERRUPTED_NANOS;
    }
  }

  /**
   * To be called several times a second. Callers keep their own time only when it is nearly over: a
   * timer for each would be a quarter of what the call of a virtual thread costs.
   */
  public void remind() {
    long soon = clock.nanos() + NEAR_NANOS;
    queue.forEach(
        call -> {
          if (call.isOverdue(soon)) {
            call.wake();
          }
        });
  }

  /** Sends nothing more, and ends once all is answered. No I/O. */
  public void seal() {
    queue.seal();
    LockSupport.unpark(own);
  }

  public boolean isSealed() {
    return queue.isSealed();
  }

  /** Why calls were {@code CUT}. */
  public RuntimeException failure() {
    return queue.failure();
  }

  /** Whether a call that was {@code CUT} has certainly not been run; may wait for a moment. */
  public boolean wasUnread(SharedCall call) {
    return carrier.dependsOnLastByte(call) && link.leftUnread(failure());
  }

  /** To tell by, never for I/O. */
  public Connection connection() {
    return link.connection();
  }

  /** For how long it has had nothing to do; 0 if it has. */
  public long idleNanos(long now) {
    return queue.isEmpty() ? now - carrier.heardAt() : 0;
  }

  /** Calls that are not sent yet. */
  public int waiting() {
    return queue.waiting();
  }

  /** When the first of the writes began that are under way. */
  public OptionalLong writingSince() {
    return queue.writingSince();
  }

  @Override
  public String toString() {
    return queue.waiting() + " calls waiting, " + queue.writesUnderWay() + " writes in flight";
  }
}
