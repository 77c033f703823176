package io.github.jedisfailover.internal.client.subscription;

import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.client.pool.PubSubLink;
import io.github.jedisfailover.internal.client.routing.CommandNames;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.locks.ReentrantLock;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * What a listener said and was told, over all its connections, and the connection that it has now.
 * Thread-safe: one thread reads, any thread may send. The lock is held while something is sent, and
 * while a {@link Splice} begins. No other read holds it.
 */
final class Conversation {
  private static final Log log = Log.of(Conversation.class);

  private final ReentrantLock lock = new ReentrantLock();
  private final Channels channels = new Channels();
  private final Queue<Due> dueReplies = new ArrayDeque<>();
  private final Queue<Due> ownReplies = new ArrayDeque<>();
  private PubSubLink link;
  private RedisProtocol protocol;
  private boolean ended;

  /** The reply to a PING or AUTH, and the position of that command among the listener's others. */
  private record Due(Optional<Object> reply, long position) {}

  /** {@code null} while there is none. */
  PubSubLink link() {
    lock.lock();
    try {
      return link;
    } finally {
      lock.unlock();
    }
  }

  /** A reply that no node gives any more, {@code null} if there is none. */
  Object ownReply() {
    lock.lock();
    try {
      Due pong = ownReplies.peek();
      // A pong before the first confirmation would end the listener's loop.
      if (pong == null || channels.believesNothing()) {
        return channels.ownReply();
      }
      if (channels.owesReplyBefore(pong.position())) {
        Object earlier = channels.ownReply();
        if (earlier != null || link != null) { // During an outage, a pong waits for no node.
          return earlier;
        }
      }
      return ownReplies.remove().reply().orElseThrow();
    } finally {
      lock.unlock();
    }
  }

  /** What the listener is told of a reply or message that came; {@code null}: nothing. */
  Object heard(Object reply) {
    lock.lock();
    try {
      if (PubSubReplies.isAnswer(reply)) {
        return dueReplies.isEmpty() ? reply : dueReplies.remove().reply().orElse(null);
      }
      return PubSubReplies.isEvent(reply) ? channels.told(reply) : null;
    } finally {
      lock.unlock();
    }
  }

  /** Works like {@link #heard} for a message or confirmation of a closed connection. */
  Object heardFromBacklog(Object reply) {
    lock.lock();
    try {
      return channels.toldFromBacklog(reply);
    } finally {
      lock.unlock();
    }
  }

  /** Runs the sender only if no reply is outstanding, so that the next error reply is its own. */
  void sendIfSettled(Runnable sender) {
    lock.lock();
    try {
      if (dueReplies.isEmpty() && channels.isSettled()) {
        sender.run();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Goes on over this connection: asks for all that is wanted. */
  void continueOn(PubSubLink made) {
    lock.lock();
    try {
      link = made;
      protocol = made.protocol();
      channels.renewal().forEach(made::send);
    } catch (JedisConnectionException e) {
      log.debug("a subscription was interrupted again", e); // its reader finds that out too
    } finally {
      lock.unlock();
    }
  }

  /**
   * Continues on a connection that the splice prepares. The listener's other threads must wait,
   * because the mark's channel would change the counts in their confirmations.
   */
  void continueOn(PubSubLink made, Splice splice, Connection master) {
    lock.lock();
    try {
      if (channels.wants(Splice.CHANNEL)) {
        throw new JedisConnectionException("the listener subscribes to " + Splice.CHANNEL.name());
      }
      channels.renewal().forEach(made::send);
      splice.begin(made, master, channels::told);
      link = made;
      protocol = made.protocol();
    } finally {
      if (link == null) {
        channels.interrupted();
      }
      lock.unlock();
    }
  }

  /**
   * The connection is lost; what was asked there is answered here.
   *
   * @return whether the listener may miss something
   */
  boolean interrupted() {
    lock.lock();
    try {
      link = null;
      channels.interrupted();
      dueReplies.stream().filter(due -> due.reply().isPresent()).forEach(ownReplies::add);
      dueReplies.clear();
      return !channels.believesNothing();
    } finally {
      lock.unlock();
    }
  }

  /** Whether all is in force again. */
  boolean isConfirmed() {
    lock.lock();
    try {
      return link != null && channels.isConfirmed() && !channels.owesOwnReply();
    } finally {
      lock.unlock();
    }
  }

  /** Returns whether the listener has unsubscribed from everything. */
  boolean wantsNothing() {
    lock.lock();
    try {
      return channels.wantsNothing();
    } finally {
      lock.unlock();
    }
  }

  /** Without a connection: prepares the end if there is nothing to listen to any more. */
  boolean endsHere(boolean closed) {
    lock.lock();
    try {
      ended |= closed; // Otherwise a listener that subscribes in onUnsubscribe would never end.
      if (closed || channels.wantsNothing()) {
        channels.wantNothing();
      }
      return channels.wantsNothing();
    } finally {
      lock.unlock();
    }
  }

  /** The listener says this. */
  void say(CommandArguments command) {
    lock.lock();
    try {
      if (ended) {
        return; // a token that is renewed later has nothing to renew here
      }
      channels.asked(command);
      if (PubSubReplies.isAwaited(command)) {
        Due due = new Due(PubSubReplies.toldOf(command, protocol), channels.position());
        if (link != null) {
          dueReplies.add(due);
        } else if (due.reply().isPresent()) {
          ownReplies.add(due);
        }
      }
      if (link != null) {
        link.send(command);
      }
    } catch (JedisConnectionException e) {
      // the reader finds out, and asks the next node for all that is wanted
      log.debug("{} was not sent", CommandNames.name(command), e);
    } finally {
      lock.unlock();
    }
  }

  void end() {
    PubSubLink last;
    lock.lock();
    try {
      ended = true;
      last = link;
      link = null;
    } finally {
      lock.unlock();
    }
    if (last != null) {
      last.close();
    }
  }
}
