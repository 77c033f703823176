package io.github.jedisfailover.internal.client.cache;

import io.github.jedisfailover.internal.base.runtime.InterruptFlag;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.runtime.VirtualThreads;
import io.github.jedisfailover.internal.client.pool.RawConnection;
import io.github.jedisfailover.internal.client.pool.multiplex.ReplyStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * Matches the replies on one connection to their requests. Thread-safe.
 *
 * <p>A thread of the cache normally reads the connection. Waking it, and then the caller, costs
 * about as much as a local round trip. It therefore pauses while callers come in quick succession,
 * and they read their own replies. It takes over any reply that is large or late.
 */
@NullMarked
final class ReplyQueue implements ReplyStream.Listener {
  /** A caller that reads the socket notices neither an interrupt nor its deadline. */
  private static final int CALLER_READ_MILLIS = 5;

  private static final long CALLER_READ_NANOS = CALLER_READ_MILLIS * 1_000_000L;

  /** On a network that is too slow for this many round trips, a pause would save little. */
  private static final int TRIPS_PER_PAUSE = 10;

  /** A large reply blocks the connection once it has been arriving for this long. */
  private static final long BLOCKING_NANOS = 1_000_000;

  private final RawConnection socket;
  private final MonotonicClock clock;
  private final long pauseNanos;
  private final Consumer<List<@Nullable Object>> onPush;
  private final PrefetchedInput input;
  private final ReplyStream stream;
  private final Queue<Request<?>> unanswered = new ConcurrentLinkedQueue<>();
  private final AtomicLong unansweredBytes = new AtomicLong();
  private volatile @Nullable Thread thread;
  private volatile @Nullable LargeReply large;
  private volatile @Nullable Throwable failure;
  private volatile long pausedUntil;
  private volatile boolean closed;

  /** Whether requests were left to the cache's thread. During its pause, it reads no others. */
  private volatile boolean handedOver;

  /** Guards the input and the following fields. */
  private final ReentrantLock reading = new ReentrantLock();

  private int timeoutMillis = -1;
  private long replyPosition;
  private long lastReplyAt;
  private boolean near;

  /** Makes a result of the replies to one request. */
  @FunctionalInterface
  interface Receiver<T> {
    /**
     * If this throws, the connection ends, and it is called again without replies.
     *
     * @param replies with an exception for each error; empty if the request was not answered
     */
    @Nullable T receive(List<@Nullable Object> replies);
  }

  record Request<T>(
      long sentAt, int commands, long bytes, PendingResult<T> result, Receiver<T> receiver) {
    void receive(List<@Nullable Object> replies) {
      result.set(receiver.receive(replies));
    }

    void fail() {
      result.complete(receiver.receive(List.of()));
    }
  }

  private record LargeReply(PendingResult<?> result, long since) {}

  /**
   * @param pauseNanos how long push messages and the end of the connection may stay unnoticed
   */
  ReplyQueue(
      RawConnection socket,
      MonotonicClock clock,
      long pauseNanos,
      Consumer<List<@Nullable Object>> onPush)
      throws IOException {
    this.socket = socket;
    this.clock = clock;
    this.pauseNanos = pauseNanos;
    this.onPush = onPush;
    input = new PrefetchedInput(socket.input());
    stream = new ReplyStream(input, clock, this);
    pausedUntil = clock.nanos();
    lastReplyAt = pausedUntil;
  }

  /** Reads a reply of the handshake, within the socket timeout. */
  @Nullable Object next() {
    return stream.next();
  }

  void add(Request<?> request) {
    unansweredBytes.addAndGet(request.bytes());
    unanswered.add(request);
  }

  long unansweredBytes() {
    return unansweredBytes.get();
  }

  /** Returns when the last bytes arrived. */
  long heardAt() {
    return stream.heardAt();
  }

  /** Returns how long the oldest request has waited for its replies. */
  long waitingNanos(long now) {
    Request<?> oldest = unanswered.peek();
    return oldest == null ? 0 : now - oldest.sentAt();
  }

  /** Returns how long a reply has been due without any byte arriving. */
  long silentNanos(long now) {
    return Math.min(waitingNanos(now), now - heardAt());
  }

  /**
   * Returns whether the large reply to another request is holding up the connection.
   *
   * @param own null if the caller has sent no request
   */
  boolean isBlocked(@Nullable PendingResult<?> own) {
    LargeReply current = large;
    return current != null
        && current.result() != own
        && clock.nanos() - current.since() >= BLOCKING_NANOS;
  }

  /**
   * Reads the result's replies on this thread if that is quick, or else leaves them to the cache's
   * thread.
   */
  void readFor(PendingResult<?> result, long deadline) {
    long now = clock.nanos();
    // An interrupt would close the socket of a virtual thread.
    if (!result.isDone()
        && deadline - now > 2 * CALLER_READ_NANOS
        && !VirtualThreads.is(Thread.currentThread())) {
      boolean reads = true;
      while (reads && !result.isDone()) {
        reads = tryRead(true, now + CALLER_READ_NANOS);
      }
    }
    if (!unanswered.isEmpty()) {
      handedOver = true;
      LockSupport.unpark(thread);
    }
  }

  /** Ends the pause of the cache's thread. */
  void resume() {
    handedOver = true;
    pausedUntil = clock.nanos();
    LockSupport.unpark(thread);
  }

  /**
   * Reads on the cache's thread until the connection ends, and returns the cause if it is known.
   */
  @Nullable Throwable serve() {
    thread = Thread.currentThread();
    while (!closed) {
      long pause = handedOver && !unanswered.isEmpty() ? 0 : pausedUntil - clock.nanos();
      if (pause > 0 || !tryRead(false, 0)) {
        InterruptFlag.putAside(); // Only close() ends this thread.
        LockSupport.parkNanos(this, pause > 0 ? pause : pauseNanos);
      }
    }
    return failure;
  }

  /** Returns whether the replies to the oldest request have been read. */
  private boolean tryRead(boolean asCaller, long until) {
    if (!reading.tryLock()) {
      return false;
    }
    Request<?> answered;
    try {
      if (closed) {
        return false;
      }
      limitReads(asCaller ? CALLER_READ_MILLIS : 0);
      if (asCaller && !prefetch(until)) {
        return false;
      }
      answered = readReplies();
    } catch (IOException | RuntimeException | Error e) {
      failure = e;
      close();
      return false;
    } finally {
      reading.unlock();
    }
    answered.result().release(); // This comes last, so that its caller can read the next reply.
    return true;
  }

  private void limitReads(int millis) throws IOException {
    if (timeoutMillis != millis) {
      socket.readTimeout(millis);
      timeoutMillis = millis;
    }
  }

  private boolean prefetch(long until) throws IOException {
    Request<?> oldest = unanswered.peek();
    if (oldest == null || stream.hasMore()) {
      return false;
    }
    while (!input.find(oldest.commands())) {
      if (clock.nanos() - until >= 0 || !input.prefetch()) {
        return false;
      }
    }
    return true;
  }

  private Request<?> readReplies() {
    replyPosition = stream.position();
    List<@Nullable Object> replies = new ArrayList<>(2);
    replies.add(stream.next());
    Request<?> request = unanswered.peek();
    if (request == null) {
      throw new JedisConnectionException("The server sent a reply without a request");
    }
    while (replies.size() < request.commands()) {
      replies.add(stream.next());
    }
    request.receive(replies);
    large = null;
    unanswered.remove();
    unansweredBytes.addAndGet(-request.bytes());
    handedOver = false; // This comes first, so that it cannot undo a concurrent handover.
    if (!unanswered.isEmpty()) {
      handedOver = true;
    }
    pauseIfBusy(request.sentAt());
    return request;
  }

  private void pauseIfBusy(long sentAt) {
    long now = heardAt();
    near |= now - sentAt < pauseNanos / TRIPS_PER_PAUSE;
    if (near && sentAt - lastReplyAt < 2 * pauseNanos) {
      pausedUntil = now + pauseNanos;
    }
    lastReplyAt = now;
  }

  @Override
  public void pushed(List<@Nullable Object> parts) {
    replyPosition = stream.position();
    onPush.accept(parts);
  }

  @Override
  public void receivedInput(long now) {
    Request<?> oldest = unanswered.peek();
    if (oldest != null) {
      oldest.result().progress(now);
    }
  }

  @Override
  public void awaitsInput() {
    Request<?> oldest = unanswered.peek();
    if (oldest != null
        && large == null
        && stream.position() - replyPosition >= PrefetchedInput.CAPACITY) {
      large = new LargeReply(oldest.result(), heardAt());
    }
  }

  /** Fails the requests of a closed connection. */
  void failAll() {
    reading.lock();
    try {
      for (Request<?> left = unanswered.poll(); left != null; left = unanswered.poll()) {
        left.fail();
      }
    } finally {
      reading.unlock();
    }
  }

  boolean isClosed() {
    return closed;
  }

  void close() {
    closed = true;
    LockSupport.unpark(thread);
    socket.close();
  }
}
