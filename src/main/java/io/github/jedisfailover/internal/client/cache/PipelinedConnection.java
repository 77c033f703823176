package io.github.jedisfailover.internal.client.cache;

import io.github.jedisfailover.internal.base.runtime.InterruptFlag;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.pool.RawConnection;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.args.Rawable;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.RedisInputStream;
import redis.clients.jedis.util.RedisOutputStream;

/**
 * A connection on which any thread sends requests without waiting, while one thread reads the
 * replies and push messages in order. Thread-safe.
 */
@NullMarked
final class PipelinedConnection implements AutoCloseable {
  /** The socket's buffer holds this much, so that a write never blocks. */
  private static final int MAX_UNANSWERED_BYTES = 96 << 10;

  private static final int ARGUMENT_FRAME_BYTES = 16;
  private static final int BUFFER_BYTES = 16 << 10;
  private static final byte PUSH = '>';

  private final RawConnection socket;
  private final MonotonicClock clock;
  private final Consumer<List<@Nullable Object>> onPush;
  private final RedisInputStream in;
  private final RedisOutputStream out;
  private final ReentrantLock sending = new ReentrantLock();
  private final Queue<Request> unanswered = new ConcurrentLinkedQueue<>();
  private final AtomicLong unansweredBytes = new AtomicLong();
  private volatile long heardAt;
  private volatile boolean closed;

  private record Request(long sentAt, int commands, long bytes, Receiver receiver) {}

  /** Takes the replies to one request. */
  interface Receiver {
    /**
     * If this throws, the connection ends, and it is called again without replies.
     *
     * @param replies with an exception for each error; empty if the request was not answered
     */
    void receive(List<@Nullable Object> replies);

    /** A part of the replies has arrived. */
    default void progress(long now) {}
  }

  PipelinedConnection(
      RawConnection socket, MonotonicClock clock, Consumer<List<@Nullable Object>> onPush)
      throws IOException {
    this.socket = socket;
    this.clock = clock;
    this.onPush = onPush;
    in = new RedisInputStream(new TimedInput(socket.input()), BUFFER_BYTES);
    out = new RedisOutputStream(socket.output(), BUFFER_BYTES);
  }

  /**
   * Runs a command within the socket timeout. It must only be called before {@link #read}.
   *
   * @return the reply, or the exception for an error
   */
  @Nullable Object call(CommandArguments command) {
    Protocol.sendCommand(out, command);
    flush();
    return reply();
  }

  /** Returns when the last bytes arrived. */
  long heardAt() {
    return heardAt;
  }

  /** Returns how long the oldest request has waited for its replies. */
  long waitingNanos(long now) {
    Request oldest = unanswered.peek();
    return oldest == null ? 0 : now - oldest.sentAt();
  }

  /** Returns how long a reply has been due without any byte arriving. */
  long silentNanos(long now) {
    return Math.min(waitingNanos(now), now - heardAt);
  }

  /**
   * Sends the commands. Returns false if the connection is closed or has too many unanswered
   * requests. The receiver is called in either case.
   */
  boolean send(List<CommandArguments> commands, Receiver receiver) {
    long bytes = 0;
    for (CommandArguments command : commands) {
      for (Rawable argument : command) {
        bytes += ARGUMENT_FRAME_BYTES + argument.getRaw().length;
      }
    }
    boolean queued;
    boolean interrupted = InterruptFlag.putAside(); // It would close a virtual thread's socket.
    sending.lock();
    try {
      queued = !closed && unansweredBytes.get() + bytes <= MAX_UNANSWERED_BYTES;
      if (queued) {
        unanswered.add(new Request(clock.nanos(), commands.size(), bytes, receiver));
        unansweredBytes.addAndGet(bytes);
      }
      write(queued ? commands : List.of());
    } finally {
      sending.unlock();
      InterruptFlag.restore(interrupted);
    }
    if (!queued) {
      receiver.receive(List.of());
    }
    return queued;
  }

  /** Only the last of several concurrent senders flushes, so that they share a packet. */
  private void write(List<CommandArguments> commands) {
    try {
      commands.forEach(command -> Protocol.sendCommand(out, command));
      if (!closed && !sending.hasQueuedThreads()) {
        flush();
      }
    } catch (RuntimeException | Error e) {
      close(); // The reading thread then fails the requests.
    }
  }

  private void flush() {
    try {
      out.flush();
    } catch (IOException e) {
      throw new JedisConnectionException(e);
    }
  }

  /**
   * Reads until the connection ends.
   *
   * @throws JedisException always, with the cause
   */
  void read() {
    try {
      socket.disableReadTimeout();
      while (true) {
        readReplies();
      }
    } finally {
      close();
      sending.lock(); // No request is queued after this lock has been held.
      sending.unlock();
      for (Request left = unanswered.poll(); left != null; left = unanswered.poll()) {
        left.receiver().receive(List.of());
      }
    }
  }

  private void readReplies() {
    List<@Nullable Object> replies = new ArrayList<>(2);
    replies.add(reply());
    Request request = unanswered.peek();
    if (request == null) {
      throw new JedisConnectionException("The server sent a reply without a request");
    }
    while (replies.size() < request.commands()) {
      replies.add(reply());
    }
    request.receiver().receive(replies);
    unanswered.remove();
    unansweredBytes.addAndGet(-request.bytes());
  }

  private @Nullable Object reply() {
    while (in.peek(PUSH)) {
      in.readByte();
      List<@Nullable Object> parts = new ArrayList<>(2);
      for (int left = in.readIntCrLf(); left > 0; left--) {
        parts.add(value());
      }
      onPush.accept(parts);
    }
    return value();
  }

  @SuppressWarnings("deprecation") // Only this overload exists in all Jedis versions.
  private @Nullable Object value() {
    try {
      return Protocol.read(in);
    } catch (JedisDataException e) {
      return e;
    }
  }

  boolean isUsable() {
    return !closed && !socket.hasNewToken();
  }

  @Override
  public void close() {
    closed = true;
    socket.close();
  }

  private final class TimedInput extends FilterInputStream {
    TimedInput(InputStream socket) {
      super(socket);
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      int count = super.read(into, offset, length);
      heardAt = clock.nanos();
      Request oldest = unanswered.peek();
      if (oldest != null) {
        oldest.receiver().progress(heardAt);
      }
      return count;
    }
  }
}
