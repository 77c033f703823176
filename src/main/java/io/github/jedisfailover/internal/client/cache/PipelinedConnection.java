package io.github.jedisfailover.internal.client.cache;

import io.github.jedisfailover.internal.base.runtime.InterruptFlag;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.client.pool.RawConnection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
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
  private static final List<CommandArguments> PING =
      List.of(new CommandArguments(Protocol.Command.PING));

  /** A server that sends one of these errors may have missed writes or lost its tracking state. */
  private static final Set<ServerError> UNFIT =
      EnumSet.of(ServerError.LOADING, ServerError.MASTERDOWN, ServerError.NOAUTH);

  private final RawConnection socket;
  private final MonotonicClock clock;
  private final Consumer<List<@Nullable Object>> onPush;
  private final RedisInputStream in;
  private final RedisOutputStream out;
  private final ReentrantLock sending = new ReentrantLock();
  private final Queue<Request> unanswered = new ConcurrentLinkedQueue<>();
  private final AtomicLong unansweredBytes = new AtomicLong();
  private volatile @Nullable Sent newest;
  private volatile long provenAt;
  private volatile boolean closed;

  /**
   * The part of a request that may be kept after its reply. Its receiver may refer to a large
   * value.
   *
   * @param done is completed after the receiver has run
   */
  private record Sent(long at, CompletableFuture<Void> done) {}

  private record Request(Sent sent, int commands, long bytes, Receiver receiver) {}

  /** Runs on the reading thread. */
  @FunctionalInterface
  interface Receiver {
    /**
     * @param replies with an exception for each error; empty if the request was not answered
     */
    void receive(List<@Nullable Object> replies);
  }

  PipelinedConnection(
      RawConnection socket, MonotonicClock clock, Consumer<List<@Nullable Object>> onPush)
      throws IOException {
    this.socket = socket;
    this.clock = clock;
    this.onPush = onPush;
    in = new RedisInputStream(socket.input(), BUFFER_BYTES);
    out = new RedisOutputStream(socket.output(), BUFFER_BYTES);
  }

  /**
   * Runs a command within the socket timeout. It must only be called before {@link #read}.
   *
   * @throws JedisDataException if the server rejects the command
   */
  @Nullable Object call(CommandArguments command) {
    long sentAt = clock.nanos();
    Protocol.sendCommand(out, command);
    flush();
    Object reply = reply();
    if (reply instanceof JedisDataException error) {
      throw error;
    }
    provenAt = sentAt;
    return reply;
  }

  /** Returns when the last request that has been answered was sent. */
  long provenAt() {
    return provenAt;
  }

  /** Returns how long the oldest request has waited for its reply. */
  long waitingNanos(long now) {
    Request oldest = unanswered.peek();
    return oldest == null ? 0 : now - oldest.sent().at();
  }

  /** Sends the commands. The receiver is called exactly once, also if they cannot be sent. */
  CompletableFuture<Void> send(List<CommandArguments> commands, Receiver receiver) {
    long bytes = 0;
    for (CommandArguments command : commands) {
      for (Rawable argument : command) {
        bytes += ARGUMENT_FRAME_BYTES + argument.getRaw().length;
      }
    }
    Request request;
    boolean queued = false;
    boolean interrupted = InterruptFlag.putAside(); // It would close a virtual thread's socket.
    sending.lock();
    try {
      request =
          new Request(
              new Sent(clock.nanos(), new CompletableFuture<>()), commands.size(), bytes, receiver);
      queued = !closed && unansweredBytes.get() + bytes <= MAX_UNANSWERED_BYTES;
      if (queued) {
        unansweredBytes.addAndGet(bytes);
        unanswered.add(request);
        newest = request.sent();
      }
      write(queued ? commands : List.of());
    } finally {
      sending.unlock();
      InterruptFlag.restore(interrupted);
    }
    if (!queued) {
      finish(request, List.of());
    }
    return request.sent().done();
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
   * Sends a {@code PING} unless a request has been sent since this time. The result is completed
   * when that request has been answered, or has failed.
   */
  CompletableFuture<Void> prove(long since) {
    Sent last = newest;
    return last != null && last.at() - since >= 0 ? last.done() : send(PING, replies -> {});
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
        finish(left, List.of());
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
    if (replies.get(0) instanceof JedisDataException e && UNFIT.contains(ServerError.of(e))) {
      throw e;
    }
    provenAt = request.sent().at();
    finish(request, replies); // If this fails, the request is finished again with the others.
    unanswered.remove();
    unansweredBytes.addAndGet(-request.bytes());
  }

  private static void finish(Request request, List<@Nullable Object> replies) {
    request.receiver().receive(replies);
    request.sent().done().complete(null);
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
}
