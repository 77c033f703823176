package io.github.jedisfailover.internal.client.subscription;

import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.client.pool.PubSubLink;
import io.github.jedisfailover.internal.client.routing.CommandNames;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.locks.ReentrantLock;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * What a listener said and was told, over all its connections, and the connection that it has now.
 * Thread-safe: one thread reads, any thread may send. The lock is held while something is sent and
 * never while somebody reads.
 */
final class Conversation {
  private static final Log log = Log.of(Conversation.class);

  private final ReentrantLock lock = new ReentrantLock();
  private final Channels channels = new Channels();
  private final Queue<Optional<Object>> dueReplies = new ArrayDeque<>();
  private final Queue<Object> ownReplies = new ArrayDeque<>();
  private PubSubLink link;
  private RedisProtocol protocol;
  private boolean ended;
  private boolean farewellsDue; // They wait for the backlog, which may hold the real replies.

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
      if (farewellsDue) {
        farewellsDue = false;
        ownReplies.addAll(channels.farewellsOfRenewal());
      }
      if (ownReplies.isEmpty()) {
        return null;
      }
      // A pong before the first confirmation would end the listener's loop.
      Object reply =
          ownReplies.stream()
              .filter(own -> !channels.believesNothing() || PubSubReplies.isEvent(own))
              .findFirst()
              .orElse(null);
      ownReplies.remove(reply);
      channels.told(reply);
      return reply;
    } finally {
      lock.unlock();
    }
  }

  /** What the listener is told of a reply or message that came; {@code null}: nothing. */
  Object heard(Object reply) {
    lock.lock();
    try {
      channels.told(reply);
      if (PubSubReplies.isAnswer(reply)) {
        return dueReplies.isEmpty() ? reply : dueReplies.remove().orElse(null);
      }
      return PubSubReplies.isEvent(reply) ? reply : null;
    } finally {
      lock.unlock();
    }
  }

  /** Records a message or confirmation of a closed connection. */
  void heardFromBacklog(Object reply) {
    lock.lock();
    try {
      channels.told(reply, false);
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
      farewellsDue = true;
      channels.renewal().forEach(made::send);
    } catch (JedisConnectionException e) {
      log.debug("a subscription was interrupted again", e); // its reader finds that out too
    } finally {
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
      farewellsDue = false;
      ownReplies.removeIf(PubSubReplies::isEvent); // Untold farewells are computed again.
      dueReplies.forEach(due -> due.ifPresent(ownReplies::add));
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
      return link != null && channels.isConfirmed();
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
      if (closed) {
        channels.wantNothing();
      }
      if (channels.wantsNothing()) {
        ownReplies.addAll(channels.farewells());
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
        Optional<Object> due = PubSubReplies.toldOf(command, protocol);
        if (link != null) {
          dueReplies.add(due);
        } else {
          due.ifPresent(ownReplies::add);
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
