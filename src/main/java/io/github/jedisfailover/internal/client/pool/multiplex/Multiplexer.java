package io.github.jedisfailover.internal.client.pool.multiplex;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.pool.multiplex.SharedCall.State;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.RedisOutputStream;

/**
 * The callers write and read for each other. Whoever finds nobody writing sends all that waits;
 * whoever finds nobody reading reads until its own reply is in.
 *
 * <p>No call is forgotten, since each who gives a role up looks again afterwards: a writer for more
 * calls and for somebody to read, a reader for calls that had no room and for the next reader.
 */
@NullMarked
final class Multiplexer implements Transport {
  /** Calls wait for company no longer, while further ones come. */
  private static final long GATHER_NANOS = 200_000;

  /** On a busy machine, where yields gather nobody, they wait so long for those ahead of them. */
  private static final long HOLD_NANOS = 5_000_000;

  /** A server that has answered so lately has not ended. */
  private static final long JUST_NANOS = 10_000;

  /** The same for reads, which lose no more than an attempt if it has. */
  private static final long LATELY_NANOS = 1_000_000;

  /** TCP does not divide so little, on a connection that has nothing else under way. */
  private static final int SEGMENT_BYTES = 480;

  private static final int YIELDS_BEFORE_SLEEP = 15;

  /** That one caller writes in a row: it has a deadline of its own. */
  private static final int MOST_BATCHES = 4;

  private final CallQueue queue;
  private final SharedSocket link;
  private final MonotonicClock clock;
  private final Thread own;
  private final RedisOutputStream out;
  private final ReplyReader replies;
  private final YieldPolicy yields;
  private final AtomicBoolean writing = new AtomicBoolean();
  private final AtomicBoolean reading = new AtomicBoolean();
  private final AtomicLong gatheringSince = new AtomicLong(); // 0 unless a caller is about to write
  private final AtomicInteger waking = new AtomicInteger(); // answered callers; the last one writes
  private volatile long quickestNanos; // from a request to its reply; 0 before the first
  private volatile SharedCall endOfSegment; // null unless all that is under way went in one
  private volatile int crowd; // how many replies came together last

  /**
   * @param own the connection's thread
   */
  Multiplexer(CallQueue queue, SharedSocket link, MonotonicClock clock, Thread own)
      throws IOException {
    this.queue = queue;
    this.link = link;
    this.clock = clock;
    this.own = own;
    out = new RedisOutputStream(link.output(), CallQueue.WINDOW_BYTES);
    replies = new ReplyReader(link.input(), clock, this::clogged);
    yields = new YieldPolicy(clock);
  }

  @Override
  public void offered(SharedCall call) {
    if (call.mayRead
        && !yields.pay(call.queuedAt)
        && (queue.oldestSent() != null || waking.get() > 0)) {
      sleep(call, HOLD_NANOS); // it goes with others, once those ahead of it are done
      if (call.state() == State.QUEUED) {
        write();
      }
    } else if (gather(call.queuedAt)) {
      write();
    }
  }

  /**
   * Those who were just answered are about to call again, and one packet for all costs as much as
   * one for each.
   *
   * @return whether to write now; else another caller will
   */
  private boolean gather(long now) {
    long since = gatheringSince.get();
    if (since != 0) {
      return now - since > GATHER_NANOS && gatheringSince.compareAndSet(since, now | 1);
    }
    if (crowd <= 1 && queue.oldestSent() == null || !yields.pay(now)) {
      return true;
    }
    if (!queue.hasNext() || !gatheringSince.compareAndSet(0, now | 1)) {
      return false;
    }
    try {
      yields.yieldAt(now, crowd);
    } finally {
      gatheringSince.set(0);
    }
    return true;
  }

  private void write() {
    int batches = 0;
    while (queue.hasNext() && !writing.get() && writing.compareAndSet(false, true)) {
      try {
        writeBatch();
      } catch (IOException | RuntimeException | Error e) {
        fail(e);
      } finally {
        writing.set(false);
      }
      findReader();
      if (++batches >= MOST_BATCHES && queue.oldestSent() != null) {
        return; // others keep coming: the next of them goes on, or the reader
      }
    }
  }

  private void writeBatch() throws IOException {
    long now = clock.nanos();
    queue.holdWritesIfLate(now - quickestNanos);
    long trusted = queue.hasNextWrite() ? JUST_NANOS : LATELY_NANOS;
    if (now - replies.heardAt() > trusted && link.mayHaveEnded()) {
      queue.seal(); // writes would be in doubt, although nobody is there to apply them
    }
    boolean alone = queue.oldestSent() == null;
    SharedCall first = queue.take();
    if (first == null) {
      return;
    }
    int size = 0;
    int bytes = 0;
    for (SharedCall call = first; call != null; call = queue.take()) {
      call.sentAt = now;
      encode(call.before);
      encode(call.command);
      encode(call.after);
      size++;
      bytes += call.bytes;
      alone &= call.before == null && call.after == null;
    }
    endOfSegment = alone && bytes <= SEGMENT_BYTES ? queue.lastSent() : null;
    first.batchSize = size;
    first.queuedNanos = Math.max(0, now - first.queuedAt);
    yields.served(size, now);
    out.flush();
  }

  private void encode(CommandArguments command) {
    if (command != null) {
      Protocol.sendCommand(out, command);
    }
  }

  @Override
  public void help(SharedCall call) {
    for (int turn = 0; call.mayRead && call.isOpen(); turn++) {
      if (needs(call) && read(call)) {
        return;
      }
      long now = clock.nanos();
      if (turn == YIELDS_BEFORE_SLEEP || !yields.pay(now)) {
        return;
      }
      yields.yieldAt(now, crowd);
    }
  }

  @Override
  public boolean needs(SharedCall call) {
    return call.mayRead
        && call.state() == State.SENT
        && !reading.get()
        && queue.oldestSent() != null;
  }

  @Override
  public void work() {
    if (queue.oldestSent() != null) {
      read(null);
    }
  }

  /**
   * @param mine {@code null} for the connection's own thread
   * @return whether it was this thread's turn
   */
  private boolean read(SharedCall mine) {
    if (!reading.compareAndSet(false, true)) {
      return false;
    }
    try {
      boolean more = mine == null || mine.isOpen();
      while (more) {
        more =
            readBurst() && mine != null && mine.isOpen() && replies.heardAt() - mine.answerBy < 0;
        writeHeld();
      }
    } catch (RuntimeException | Error e) {
      fail(e);
    } finally {
      reading.set(false);
    }
    findReader();
    return true;
  }

  /** Those that had no room, or waited for company; unless somebody else is about to. */
  private void writeHeld() {
    if (gatheringSince.get() == 0 && waking.get() <= 0) {
      write();
    }
  }

  @Override
  public void answered(SharedCall call) {
    if (call.waking) {
      waking.decrementAndGet();
      writeHeld();
    }
  }

  /** Waits for a reply, and takes those that came with it; {@code false} if none is due. */
  private boolean readBurst() {
    SharedCall last = queue.lastSent(); // else a steady stream could keep this thread
    int count = 0;
    for (SharedCall call = queue.oldestSent();
        call != null;
        call = replies.hasMore() && call != last ? queue.oldestSent() : null) {
      replies.read(call);
      noteTrip(replies.heardAt() - call.sentAt);
      call.waking = call.mayRead && !yields.pay(replies.heardAt());
      queue.answered();
      if (call.waking && call.state() == State.ANSWERED) {
        waking.incrementAndGet();
      }
      count++;
    }
    crowd = count;
    return count > 0;
  }

  private void noteTrip(long nanos) {
    if (quickestNanos == 0 || nanos < quickestNanos) {
      quickestNanos = nanos;
    }
  }

  /** The caller whose reply comes last has to wait for all others anyway. */
  private void findReader() {
    if (queue.isSealed()) {
      LockSupport.unpark(own); // it sees to the end
    } else if (!reading.get() && queue.oldestSent() != null) {
      SharedCall last = queue.lastSent();
      if (last.mayRead && last.state() == State.SENT) {
        last.wake();
      } else {
        LockSupport.unpark(own);
      }
    }
  }

  @Override
  public void left() {
    findReader();
  }

  /** Large replies are in the way. Only writes that are sent have to wait for their end. */
  private void clogged() {
    queue.seal();
    boolean readsOnly = !writing.get() && queue.writesUnderWay() == 0;
    queue.divertReads();
    if (readsOnly) {
      throw new JedisException("The shared connection was abandoned because of a large reply");
    }
  }

  /** Half a command or half a reply may be left: the connection is of no further use. */
  private void fail(Throwable cause) {
    queue.fail(cause instanceof JedisException known ? known : new JedisConnectionException(cause));
    link.cut();
  }

  /** A server reads a segment as a whole, and runs no command whose end it has not read. */
  @Override
  public boolean dependsOnLastByte(SharedCall call) {
    SharedCall last = queue.lastSent();
    return call == last && call.after == null || last == endOfSegment && call.sentAt == last.sentAt;
  }

  @Override
  public long silentNanos(long now) {
    return replies.silentNanos(now);
  }

  @Override
  public long heardAt() {
    return replies.heardAt();
  }
}
