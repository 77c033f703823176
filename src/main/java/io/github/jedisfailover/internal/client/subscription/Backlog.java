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

  private final Queue<PubSubLink> links = new ArrayDeque<>();

  /** Appends a link that has been cut, unless its input would exceed the limit. */
  void add(PubSubLink link) {
    if (links.stream().mapToInt(Backlog::size).sum() + size(link) <= MAX_BYTES) {
      links.add(link);
    }
  }

  private static int size(PubSubLink link) {
    return LINK_BYTES + link.unreadBytes();
  }

  boolean isEmpty() {
    return links.isEmpty();
  }

  void clear() {
    links.clear();
  }

  /**
   * Returns the next message or confirmation without blocking, or null at the end. Other replies
   * are skipped: {@link Conversation} answers each open PING, and repeats a rejected subscription.
   */
  @Nullable Object next() {
    while (!links.isEmpty()) {
      try {
        Object reply = links.element().read();
        if (PubSubReplies.isEvent(reply)) {
          return reply;
        }
      } catch (JedisConnectionException e) {
        links.remove(); // Its input has ended, possibly within a message.
      } catch (JedisDataException e) {
        log.debug("Skipped an error reply of a closed subscription connection", e);
      }
    }
    return null;
  }
}
