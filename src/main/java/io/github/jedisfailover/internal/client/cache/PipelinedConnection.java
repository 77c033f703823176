package io.github.jedisfailover.internal.client.cache;

import io.github.jedisfailover.internal.base.runtime.InterruptFlag;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.pool.RawConnection;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.args.Rawable;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.util.RedisOutputStream;

/**
 * A connection on which any thread sends requests without waiting for earlier replies. Thread-safe.
 */
@NullMarked
final class PipelinedConnection implements AutoCloseable {
  /** The socket's buffer holds this much, so that a write never blocks. */
  private static final int MAX_UNANSWERED_BYTES = 96 << 10;

  private static final int ARGUMENT_FRAME_BYTES = 16;
  private static final int BUFFER_BYTES = 16 << 10;

  final ReplyQueue replies;

  private final RawConnection socket;
  private final MonotonicClock clock;
  private final RedisOutputStream out;
  private final ReentrantLock sending = new ReentrantLock();

  PipelinedConnection(
      RawConnection socket,
      MonotonicClock clock,
      long pauseNanos,
      Consumer<List<@Nullable Object>> onPush)
      throws IOException {
    this.socket = socket;
    this.clock = clock;
    replies = new ReplyQueue(socket, clock, pauseNanos, onPush);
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
    return replies.next();
  }

  /**
   * Sends the commands. Returns false if the connection is closed or has too many unanswered
   * requests. The receiver is called in either case. Call {@link ReplyQueue#readFor} or {@link
   * ReplyQueue#resume} afterwards.
   */
  <T> boolean send(
      List<CommandArguments> commands, PendingResult<T> result, ReplyQueue.Receiver<T> receiver) {
    long bytes = 0;
    for (CommandArguments command : commands) {
      for (Rawable argument : command) {
        bytes += ARGUMENT_FRAME_BYTES + argument.getRaw().length;
      }
    }
    ReplyQueue.Request<T> request =
        new ReplyQueue.Request<>(clock.nanos(), commands.size(), bytes, result, receiver);
    boolean queued;
    boolean interrupted = InterruptFlag.putAside(); // It would close a virtual thread's socket.
    sending.lock();
    try {
      queued = !replies.isClosed() && replies.unansweredBytes() + bytes <= MAX_UNANSWERED_BYTES;
      if (queued) {
        replies.add(request);
      }
      write(queued ? commands : List.of());
    } finally {
      sending.unlock();
      InterruptFlag.restore(interrupted);
    }
    if (!queued) {
      request.fail();
    }
    return queued;
  }

  /** Only the last of several concurrent senders flushes, so that they share a packet. */
  private void write(List<CommandArguments> commands) {
    try {
      commands.forEach(command -> Protocol.sendCommand(out, command));
      if (!replies.isClosed() && !sending.hasQueuedThreads()) {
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

  /** Reads until the connection ends, and returns the cause if it is known. */
  @Nullable Throwable read() {
    try {
      return replies.serve();
    } finally {
      close();
      sending.lock(); // No request is queued after this lock has been held.
      sending.unlock();
      replies.failAll();
    }
  }

  boolean isUsable() {
    return !replies.isClosed() && !socket.hasNewToken();
  }

  @Override
  public void close() {
    replies.close();
  }
}
