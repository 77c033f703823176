package io.github.jedisfailover.internal.client.pool.multiplex;

import io.github.jedisfailover.internal.base.jedis.ReplyParser;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.RedisInputStream;

/**
 * Reads replies and push messages, and records when input arrives. Only one thread at a time may
 * read, but any thread may query the times.
 */
@NullMarked
public final class ReplyStream {
  private static final int BUFFER_BYTES = 16 << 10;

  private final MonotonicClock clock;
  private final Listener listener;
  private final ReplyParser.Pushes pushes;
  private final Buffer in;
  private volatile long waitingSince; // 0 unless a read of the socket is in progress.
  private volatile long heardAt;
  private long received;

  /** Is called by the reading thread. If it throws, the stream is unusable. */
  @FunctionalInterface
  public interface Listener {
    /** Receives a push message. */
    void pushed(List<@Nullable Object> parts);

    /** Is called before each read of the socket, which may block. */
    default void awaitsInput() {}

    /** Is called after each read of the socket. */
    default void receivedInput(long now) {}
  }

  public ReplyStream(InputStream socket, MonotonicClock clock, Listener listener) {
    this.clock = clock;
    this.listener = listener;
    pushes =
        push -> {
          listener.pushed(push);
          return true;
        };
    heardAt = clock.nanos();
    in = new Buffer(new TimedInput(socket));
  }

  /**
   * Waits for the next reply, and passes the push messages before it to the listener.
   *
   * @return the raw reply, or a {@link JedisDataException} for the server's error
   */
  public @Nullable Object next() {
    return ReplyParser.read(in, pushes);
  }

  /** Returns whether the buffer holds the beginning of another reply or push message. */
  public boolean hasMore() {
    return in.unread() > 0;
  }

  /** Returns how many bytes have been parsed. */
  public long position() {
    return received - in.unread();
  }

  /** Returns how long the current read of the socket has waited, or 0 if there is none. */
  public long silentNanos(long now) {
    long since = waitingSince;
    return since == 0 ? 0 : now - since;
  }

  /** Returns when the last bytes arrived, or when the stream was created if none have. */
  public long heardAt() {
    return heardAt;
  }

  private static final class Buffer extends RedisInputStream {
    Buffer(InputStream in) {
      super(in, BUFFER_BYTES);
    }

    int unread() {
      return limit - count;
    }
  }

  private final class TimedInput extends FilterInputStream {
    TimedInput(InputStream socket) {
      super(socket);
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      listener.awaitsInput();
      waitingSince = clock.nanos() | 1;
      int count = super.read(into, offset, length);
      waitingSince = 0;
      heardAt = clock.nanos();
      received += Math.max(0, count);
      listener.receivedInput(heardAt);
      return count;
    }
  }
}
