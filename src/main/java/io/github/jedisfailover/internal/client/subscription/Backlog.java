package io.github.jedisfailover.internal.client.subscription;

import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.client.pool.PubSubLink;
import io.github.jedisfailover.internal.client.pool.socket.RetainedInput;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/** The unread input of a subscription's closed connections, oldest first. Not thread-safe. */
@NullMarked
final class Backlog {
  private static final Log log = Log.of(Backlog.class);
  private static final int MAX_BYTES = 2 * RetainedInput.MAX_BYTES;

  /** An estimate of a link's stream and TLS buffers. It bounds the number of links. */
  private static final int LINK_BYTES = 128 << 10;

  private final Queue<Input> inputs = new ArrayDeque<>();
  private boolean complete = true;

  /** The events of one connection. */
  interface Input {
    /** Returns the next message or confirmation without blocking, or null at the end. */
    @Nullable Object next();

    long bytes();
  }

  /** Appends a link that has been cut. A gap follows its input. */
  void add(PubSubLink link) {
    add(new Unread(link), false);
  }

  /**
   * Appends an input, unless it would exceed the limit.
   *
   * @param gapless whether no message is missing next to it
   */
  void add(Input input, boolean gapless) {
    complete |= inputs.isEmpty();
    boolean fits = inputs.stream().mapToLong(Input::bytes).sum() + input.bytes() <= MAX_BYTES;
    if (fits) {
      inputs.add(input);
    }
    complete &= fits && gapless;
  }

  boolean isEmpty() {
    return inputs.isEmpty();
  }

  /** Returns whether the listener misses no message before the current connection. */
  boolean isComplete() {
    return complete;
  }

  void clear() {
    inputs.clear();
  }

  /** Returns the next message or confirmation without blocking, or null at the end. */
  @Nullable Object next() {
    while (!inputs.isEmpty()) {
      Object event = inputs.element().next();
      if (event != null) {
        return event;
      }
      inputs.remove();
    }
    return null;
  }

  /**
   * Skips other replies: {@link Conversation} answers each open PING, and repeats a rejected
   * subscription.
   */
  private record Unread(PubSubLink link) implements Input {
    @Override
    public @Nullable Object next() {
      while (true) {
        try {
          Object reply = link.read();
          if (PubSubReplies.isEvent(reply)) {
            return reply;
          }
        } catch (JedisConnectionException e) {
          return null; // Its input has ended, possibly within a message.
        } catch (JedisDataException e) {
          log.debug("Skipped an error reply of a closed subscription connection", e);
        }
      }
    }

    @Override
    public long bytes() {
      return LINK_BYTES + link.unreadBytes();
    }
  }
}
