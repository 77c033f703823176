package io.github.jedisfailover.internal.client.pool.socket;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.routing.limits.EarlyTimeout;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A socket whose timeouts a {@link TimeoutWatch} enforces by closing it. A timeout ends a Redis
 * connection anyway, because the late reply would be taken for the next one.
 */
@NullMarked
public final class WatchedSocket extends Socket {
  /**
   * The limit for one read or write, which holds a whole TLS record. The JDK keeps a direct buffer
   * for each thread, as large as its largest operation, and Spring Boot's images have only 10 MB
   * for them. Each part of a write has its own timeout, so that a slow network is not taken for a
   * blocked one.
   */
  static final int PART_BYTES = 17 << 10;

  /** A step that begins after its deadline, as after a JVM pause, still gets this long. */
  private static final long SHORTEST_STEP_NANOS = 50_000_000;

  private static final long FOR_EVER_NANOS = Long.MAX_VALUE / 4;

  /** The deadline of the current connect or read. */
  private final SocketDeadline due = new SocketDeadline();

  /** The deadline of the current write, which another thread may perform concurrently. */
  private final SocketDeadline writeDue = new SocketDeadline();

  private final TimeoutWatch watch;
  private volatile int millis;
  private volatile boolean timedOut;
  private volatile int writeLimit; // 0 for the usual limit.
  private volatile boolean usesSocketTimeout; // Whether the socket's own timeout is used.
  private volatile @Nullable Runnable onSilence;
  private volatile @Nullable RetainedInput retained;

  private final Runnable onInput;
  private volatile long stepsEnd; // 0 without a limit.
  private volatile int stepMillis; // 0 without a limit.
  private volatile boolean reading;
  private volatile boolean uninterruptible;
  private final @Nullable ChannelStreams streams; // Null for an ordinary socket.
  private volatile @Nullable LongPredicate extension;
  private volatile @Nullable EarlyTimeout early;
  private volatile long waitingSince; // It is only valid with an early timeout.
  private volatile boolean
      overdue; // A reader has left after the timeout, and no input has followed.

  public WatchedSocket(TimeoutWatch watch, Runnable onInput) {
    this.onInput = onInput;
    this.watch = watch;
    this.usesSocketTimeout = !watch.isStarted();
    this.streams = null;
    watch.add(this);
  }

  private WatchedSocket(TimeoutWatch watch, Runnable onInput, ChannelStreams streams)
      throws SocketException {
    super(new ChannelSocketImpl(streams));
    this.onInput = onInput;
    this.watch = watch;
    this.streams = streams;
    watch.add(this);
  }

  /** Creates a socket with {@link ChannelStreams} if possible, and otherwise an ordinary one. */
  public static WatchedSocket selectable(
      TimeoutWatch watch, Runnable onInput, InetSocketAddress node) throws IOException {
    return watch.isStarted() && ChannelSocketImpl.canReach(node)
        ? new WatchedSocket(watch, onInput, new ChannelStreams())
        : new WatchedSocket(watch, onInput);
  }

  public boolean isSelectable() {
    return streams != null;
  }

  /** See {@link ChannelStreams#isReadable}. An ordinary socket returns false. */
  public boolean isReadable() {
    return streams != null && streams.isReadable();
  }

  /** See {@link ChannelStreams#releaseReaderIf}. The socket must be selectable. */
  public void releaseReaderIf(BooleanSupplier condition) {
    Objects.requireNonNull(streams).releaseReaderIf(condition);
  }

  public void wakeReader() {
    Objects.requireNonNull(streams).wakeReader();
  }

  /** See {@link ChannelStreams#wakeReaderAfter}. The socket must be selectable. */
  public void wakeReaderAfter(int waitMillis) {
    Objects.requireNonNull(streams).wakeReaderAfter(waitMillis);
  }

  /**
   * Keeps the socket open after a read has timed out, for as long as a condition holds.
   *
   * @param condition is tested repeatedly with the time, and must not block; null for none
   */
  public void extendReadsWhile(@Nullable LongPredicate condition) {
    if (extension != condition) {
      extension = condition;
    }
  }

  /** Applies an early timeout to the following connects and reads; null for none. */
  public void timeOutEarly(@Nullable EarlyTimeout timeout) {
    if (early != timeout) {
      early = timeout;
    }
  }

  private boolean isExtended(long now) {
    LongPredicate condition = extension;
    return condition != null && condition.test(now);
  }

  /**
   * Sets an action that runs, instead of closing the socket, when a subscription receives nothing
   * for the timeout. The action throws to abandon the connection.
   */
  public void onSilence(Runnable action) throws SocketException {
    onSilence = action;
    keepOpenOnTimeout();
  }

  /**
   * Keeps received bytes readable after the socket is closed. From now on, a failed write closes
   * the socket instead of throwing, because TLS would refuse to read after that exception.
   */
  public RetainedInput retainInput() throws IOException {
    keepOpenOnTimeout();
    RetainedInput input = new RetainedInput(super.getInputStream(), super::close);
    retained = input;
    return input;
  }

  /** Lets a read time out without closing the socket, so that a later read can continue. */
  public void keepOpenOnTimeout() throws SocketException {
    usesSocketTimeout = true;
    super.setSoTimeout(millis);
  }

  /**
   * Leaves the timeouts of connecting and reading to the system. They then measure only the server,
   * also if this thread gets no processor for a while.
   */
  public void useSystemTimeouts() {
    usesSocketTimeout = true;
  }

  @Override
  public void setSoTimeout(int timeout) throws SocketException {
    millis = timeout;
    if (usesSocketTimeout) {
      super.setSoTimeout(timeout);
    }
  }

  @Override
  public int getSoTimeout() {
    return millis;
  }

  /** Connects without the socket's own timeout, which would make each later read more expensive. */
  @Override
  public void connect(SocketAddress node, int timeout) throws IOException {
    if (usesSocketTimeout) {
      super.connect(node, timeout);
      return;
    }
    begin(due, timeout);
    try {
      super.connect(node, 0);
    } catch (IOException e) {
      throw due.end() ? new SocketTimeoutException("Connect timed out") : e;
    }
    if (due.end()) {
      throw new SocketTimeoutException("Connect timed out");
    }
  }

  @Override
  public InputStream getInputStream() throws IOException {
    return new WatchedStream(super.getInputStream());
  }

  /** Sets whether a virtual thread's reads outlast an interrupt. Timeouts still apply. */
  public void readUninterruptibly(boolean enabled) {
    uninterruptible = enabled;
  }

  /** Limits how long a write may be blocked; 0 restores the usual limit. */
  public void limitWrites(int limit) {
    writeLimit = limit;
  }

  /**
   * Jedis lets a write block for as long as the node reads nothing. Here it ends with the call, but
   * not before the timeout of reads.
   */
  @Override
  public OutputStream getOutputStream() throws IOException {
    return new FilterOutputStream(super.getOutputStream()) {
      @Override
      public void write(byte[] from, int offset, int length) throws IOException {
        try {
          writeInParts(from, offset, length);
        } catch (IOException e) {
          if (retained == null) {
            throw e;
          }
          closeQuietly();
        }
      }

      private void writeInParts(byte[] from, int offset, int length) throws IOException {
        for (int done = 0; done < length; done += PART_BYTES) {
          begin(writeDue, writeMillis());
          try {
            out.write(from, offset + done, Math.min(PART_BYTES, length - done));
          } catch (IOException e) {
            throw writeDue.end() ? new SocketTimeoutException("Write timed out") : e;
          }
          if (writeDue.end()) {
            throw new SocketTimeoutException("Write timed out");
          }
        }
      }
    };
  }

  private int writeMillis() {
    if (writeLimit > 0) {
      return writeLimit;
    }
    return millis == 0 ? 0 : Math.max(millis, watch.callMillis());
  }

  /** Limits all following operations together, and each of them. Zero means no limit. */
  public void limitSteps(long endNanos, int eachMillis) {
    stepsEnd = endNanos;
    stepMillis = eachMillis;
  }

  /** Returns whether a thread waits for a reply, other than to a blocking command. */
  public boolean awaitsReply() {
    return reading && millis > 0;
  }

  /** Returns whether a thread waits for a reply of which nothing has arrived. */
  public boolean isSilent() {
    return reading && !hasInput();
  }

  private void begin(SocketDeadline step, int configured) {
    int timeout =
        step == due && stepMillis > 0 && (configured == 0 || stepMillis < configured)
            ? stepMillis
            : configured;
    long limit = stepsEnd;
    EarlyTimeout sooner = step == due ? early : null;
    if (timeout > 0 || limit != 0 || sooner != null) {
      long now = MonotonicClock.SYSTEM.nanos();
      long nanos = timeout > 0 ? TimeUnit.MILLISECONDS.toNanos(timeout) : FOR_EVER_NANOS;
      long end =
          now + (limit == 0 ? nanos : Math.min(nanos, Math.max(SHORTEST_STEP_NANOS, limit - now)));
      if (sooner != null) {
        waitingSince = now;
      }
      step.begin(end);
      watch.expect(sooner == null ? end : now + Math.min(end - now, sooner.leftNanos(now, 0)));
    }
  }

  /**
   * Returns whether an operation has timed out. The socket is then unusable, even if a read still
   * returned bytes.
   */
  public boolean hasTimedOut() {
    return timedOut;
  }

  /**
   * Closes the socket if a deadline has passed.
   *
   * @param lateNanos how long after its planned time the watching thread woke
   * @return the nanoseconds until the next deadline; {@code Long.MAX_VALUE} if there is none
   */
  long closeIfDue(long now, long lateNanos) {
    long left =
        Math.min(
            due.check(now, lateNanos, () -> hasInput() || isExtended(now)),
            writeDue.check(now, lateNanos, () -> false));
    long operation = due.current(); // It comes first, so that a later operation cannot expire.
    EarlyTimeout sooner = early;
    if (left > 0 && sooner != null && operation != 0) {
      long earlyLeft = sooner.leftNanos(now, now - waitingSince);
      if (earlyLeft > 0) {
        left = Math.min(left, earlyLeft);
      } else {
        left =
            !hasInput() && due.expire(operation) ? 0 : Math.min(left, SocketDeadline.PICK_UP_NANOS);
      }
    }
    if (left > 0) {
      return left;
    }
    timedOut = true;
    closeQuietly();
    return Long.MAX_VALUE;
  }

  private boolean hasInput() {
    try {
      return isConnected() && super.getInputStream().available() > 0;
    } catch (IOException e) {
      return false;
    }
  }

  private void closeQuietly() {
    try {
      close();
    } catch (IOException e) {
      // The socket is unusable either way.
    }
  }

  @Override
  public void close() throws IOException {
    watch.remove(this);
    RetainedInput input = retained;
    if (input == null) {
      try (streams) { // Socket does not close an implementation that it has not used yet.
        super.close();
      }
    } else {
      input.close();
    }
  }

  private final class WatchedStream extends InputStream {
    private final InputStream in;

    WatchedStream(InputStream in) {
      this.in = in;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int wanted) throws IOException {
      int length = Math.min(wanted, PART_BYTES);
      if (usesSocketTimeout) {
        return readWithSocketTimeout(into, offset, length);
      }
      begin(due, overdue ? 1 : millis);
      int count;
      reading = true;
      try {
        count = receive(into, offset, length);
      } catch (IOException e) {
        overdue |=
            e instanceof SocketTimeoutException && due.hasPassed(MonotonicClock.SYSTEM.nanos());
        throw readTimedOut() ? new SocketTimeoutException("Read timed out") : e;
      } finally {
        reading = false;
      }
      if (overdue) {
        overdue = false;
      }
      if (count > 0) {
        onInput.run();
      }
      if (readTimedOut() && count <= 0) { // Bytes that were read count, as in Jedis.
        throw new SocketTimeoutException("Read timed out");
      }
      return count;
    }

    private int receive(byte[] into, int offset, int length) throws IOException {
      return uninterruptible
          ? UninterruptibleReads.read(in, into, offset, length)
          : in.read(into, offset, length);
    }

    private boolean readTimedOut() {
      boolean expired = due.end();
      if (expired) {
        timedOut = true;
      }
      return expired;
    }

    private int readWithSocketTimeout(byte[] into, int offset, int length) throws IOException {
      while (true) {
        Runnable action;
        try {
          RetainedInput input = retained;
          int count =
              input == null ? receive(into, offset, length) : input.read(into, offset, length);
          if (count > 0 && !isClosed()) { // Retained bytes do not show that the node responds.
            onInput.run();
          }
          return count;
        } catch (SocketTimeoutException e) {
          if (hasInput()) {
            continue;
          }
          action = onSilence;
          if (action == null) {
            throw e;
          }
        }
        try {
          action.run();
        } catch (RuntimeException e) {
          // TLS passes on only an IOException.
          throw new IOException(
              "the connection was abandoned because the server did not respond", e);
        }
      }
    }

    @Override
    public int available() throws IOException {
      RetainedInput input = retained;
      return input == null ? in.available() : input.available();
    }

    @Override
    public void close() throws IOException {
      WatchedSocket.this.close();
    }
  }
}
