package io.github.jedisfailover.internal.client.pool.multiplex;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.RedisInputStream;

/** Reads replies with Jedis' parser, and notes how long they are. One thread at a time. */
@NullMarked
final class ReplyReader {
  /** A longer reply is better off on a connection of its own. */
  static final int LARGE_BYTES = 16 << 10;

  /** So much of large replies, one shortly after the other, is not waited for. */
  static final int CLOG_BYTES = 256 << 10;

  private static final long SHORTLY_NANOS = 100_000_000;
  private static final int BUFFER_BYTES = 32 << 10;
  private static final byte PUSH = '>';

  private final MonotonicClock clock;
  private final Runnable onClog;
  private final Buffer in;
  private volatile long waitingSince; // 0 unless in a read of the socket
  private volatile long heardAt;
  private long received;
  private SharedCall present;
  private long presentBegin;
  private long largeBytes;
  private long largeSince;

  /**
   * @param onClog told in the middle of a reply, before each further read; may throw
   */
  ReplyReader(InputStream socket, MonotonicClock clock, Runnable onClog) {
    this.clock = clock;
    this.onClog = onClog;
    this.heardAt = clock.nanos();
    this.in = new Buffer(new Counted(socket));
  }

  /** All replies of this call. */
  void read(SharedCall call) {
    present = call;
    presentBegin = received - in.unread();
    if (heardAt - largeSince > SHORTLY_NANOS) {
      largeBytes = 0;
      largeSince = heardAt;
    }
    if (call.before != null) {
      call.answer = next();
    }
    call.replied(next());
    if (call.after != null) {
      call.lastAnswer = next();
    }
    long bytes = received - in.unread() - presentBegin;
    if (bytes > LARGE_BYTES) {
      call.large = true;
      largeBytes += bytes;
    }
  }

  private Object next() {
    while (in.peek(PUSH)) { // nobody has asked for it, and Jedis before 8 would take it for a reply
      in.readByte();
      for (int parts = in.readIntCrLf(); parts > 0; parts--) {
        value();
      }
    }
    return value();
  }

  @SuppressWarnings("deprecation") // the one that all releases have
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

  /** From any thread. */
  long silentNanos(long now) {
    long since = waitingSince;
    return since == 0 ? 0 : now - since;
  }

  /** From any thread. */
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
      long bytes = received - presentBegin;
      if (bytes > LARGE_BYTES) {
        present.large = true;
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
