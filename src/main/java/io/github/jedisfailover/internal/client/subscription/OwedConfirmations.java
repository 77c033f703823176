package io.github.jedisfailover.internal.client.subscription;

import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.Queue;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The confirmations that a listener has yet to receive, in the order of its commands.
 *
 * <p>An <i>orphan</i> is one that the current connection will not send, because its command went to
 * an earlier connection or to none. Orphans precede all others. Not thread-safe.
 */
@NullMarked
final class OwedConfirmations {
  private final Queue<Owed> queue = new ArrayDeque<>();
  private long added;
  private long firstSent = Long.MAX_VALUE;

  /**
   * @param ofAll whether the command unsubscribes from all channels, which a server confirms in any
   *     order
   */
  private record Owed(long position, Confirmation confirmation, boolean ofAll) {
    boolean isAnsweredBy(Confirmation reply) {
      return confirmation.equals(reply)
          || ofAll
              && !reply.subscribes()
              && reply.channel().kind() == confirmation.channel().kind();
    }
  }

  void add(Confirmation confirmation, boolean ofAll) {
    queue.add(new Owed(added++, confirmation, ofAll));
  }

  /** Records that the commands from now on go to a new connection. */
  void connected() {
    firstSent = added;
  }

  /** Makes all confirmations orphans, also those that are added before the next connection. */
  void disconnected() {
    firstSent = Long.MAX_VALUE;
  }

  boolean isConnected() {
    return firstSent != Long.MAX_VALUE;
  }

  /** Returns the next confirmation if it is an orphan. */
  @Nullable Confirmation firstOrphan() {
    Owed first = queue.peek();
    return first != null && first.position() < firstSent ? first.confirmation() : null;
  }

  /** Returns whether a reply of a closed connection stands for the next confirmation. */
  boolean beginsWith(Confirmation reply) {
    return firstOrphan() != null && queue.element().isAnsweredBy(reply);
  }

  Confirmation removeFirst() {
    return queue.remove().confirmation();
  }

  /** Removes the confirmation for a reply of the current connection, or returns that reply. */
  Confirmation remove(Confirmation reply) {
    for (Iterator<Owed> all = queue.iterator(); all.hasNext(); ) {
      Owed owed = all.next();
      if (owed.isAnsweredBy(reply)) {
        all.remove();
        return owed.confirmation();
      }
    }
    return reply;
  }

  boolean isEmpty() {
    return queue.isEmpty();
  }

  boolean containsSubscribe() {
    return queue.stream().anyMatch(owed -> owed.confirmation().subscribes());
  }

  /** Returns the position that follows the listener's commands so far. */
  long end() {
    return added;
  }

  boolean containsAnyBefore(long position) {
    return !queue.isEmpty() && queue.element().position() < position;
  }
}
