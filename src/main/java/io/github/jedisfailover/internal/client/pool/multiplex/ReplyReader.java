package io.github.jedisfailover.internal.client.pool.multiplex;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.RedisInputStream;

/**
 * Reads replies with Jedis' parser, and measures their size. Only one thread at a time may use it.
 */
@NullMarked
final class ReplyReader {
  /** A longer reply should use a pooled connection. */
  static final int LARGE_BYTES = 16 << 10;

  /** This many bytes of large replies in quick succession count as blocking the connection. */
  static final int CLOG_BYTES = 256 << 10;

  private static final long SHORTLY_NANOS = 100_000_000;
  private static final int BUFFER_BYTES = 32 << 10;
  private static final byte PUSH = '>';

  private final MonotonicClock clock;
  private final Runnable onClog;
  private final Buffer in;
  private volatile long waitingSince; // 0 unless a read of the socket is in progress.
  private volatile long heardAt;
  private long received;
  private @Nullable SharedCall current;
  private long currentBegin;
  private long largeBytes;
  private long largeSince;

  /**
   * @param onClog is called before each further read within a blocking reply; it may throw
   */
  ReplyReader(InputStream socket, MonotonicClock clock, Runnable onClog) {
    this.clock = clock;
    this.onClog = onClog;
    this.heardAt = clock.nanos();
    this.in = new Buffer(new Counted(socket));
  }

  /** Reads the replies to a call and to the checks around it. */
  void read(SharedCall call) {
    current = call;
    currentBegin = received - in.unread();
    if (heardAt - largeSince > SHORTLY_NANOS) {
      largeBytes = 0;
      largeSince = heardAt;
    }
    if (call.before != null) {
      call.replyBefore = next();
    }
    call.replied(next());
    if (call.after != null) {
      call.replyAfter = next();
    }
    long bytes = received - in.unread() - currentBegin;
    if (bytes > LARGE_BYTES) {
      call.large = true;
      largeBytes += bytes;
    }
  }

  private Object next() {
    while (in.peek(PUSH)) { // Jedis before 8 would take a push message for a reply.
      in.readByte();
      for (int parts = in.readIntCrLf(); parts > 0; parts--) {
        value();
      }
    }
    return value();
  }

  @SuppressWarnings("deprecation") // Only this overload exists in all Jedis versions.
  private Object value() {
    try {
      return Protocol.read(in);
    } catch (JedisDataException e) {
      return e;
    }
  }

  /** Whether the next reply has begun to come. */
  boolean hasMore() {
    return in.unread() > 0;
  }

  /** Any thread may call this. */
  long silentNanos(long now) {
    long since = waitingSince;
    return since == 0 ? 0 : now - since;
  }

  /** Any thread may call this. */
  long heardAt() {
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

  private final class Counted extends FilterInputStream {
    Counted(InputStream socket) {
      super(socket);
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      long bytes = received - currentBegin;
      if (bytes > LARGE_BYTES && current != null) {
        current.large = true;
        if (largeBytes + bytes > CLOG_BYTES) {
          onClog.run();
        }
      }
      waitingSince = clock.nanos() | 1;
      int count = super.read(into, offset, length);
      waitingSince = 0;
      heardAt = clock.nanos();
      received += Math.max(0, count);
      return count;
    }
  }
}
