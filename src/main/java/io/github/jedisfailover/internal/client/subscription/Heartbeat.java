package io.github.jedisfailover.internal.client.subscription;

import io.github.jedisfailover.internal.client.pool.PubSubLink;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongPredicate;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * Sends PING on a subscription. The reply shows that the node is still there, and that all messages
 * from before the PING have been read. An empty socket does not show that, because the node may
 * still buffer messages. Only the reading thread uses this class.
 */
final class Heartbeat {
  private static final byte[] WORD = "jedis-failover".getBytes(StandardCharsets.ISO_8859_1);

  private static final long CHECKPOINT_NANOS = 250_000_000;

  private long askedAt;
  private long answeredAt;
  private long completeUntil;
  private boolean asked;
  private boolean overdue;
  private long overdueSince;
  private boolean answeredElsewhere;

  /** Begins a new connection. */
  void reset(long now) {
    askedAt = now;
    answered(now);
  }

  private void answered(long now) {
    completeUntil = askedAt;
    answeredAt = now;
    asked = false;
    overdue = false;
  }

  /** Returns the time before which no message of this connection is unread. */
  long completeUntil() {
    return completeUntil;
  }

  /** Returns whether a subscription that is never silent should advance {@link #completeUntil}. */
  boolean isCheckpointDue(long now) {
    return !asked && now - answeredAt >= CHECKPOINT_NANOS;
  }

  /**
   * After each silence; throws if the connection is to be given up.
   *
   * @param outlastsStall whether to keep the connection while the whole node is silent
   * @param answeredSince checks whether the node has answered on another connection since a time
   */
  void silence(
      PubSubLink link,
      boolean routed,
      boolean outlastsStall,
      long now,
      LongPredicate answeredSince) {
    if (!routed) {
      throw new JedisConnectionException("the node is no longer eligible for subscriptions");
    }
    if (asked) {
      if (overdue && answeredElsewhere || !outlastsStall) {
        throw new JedisConnectionException("no answer to PING");
      }
      if (!overdue) {
        overdue = true;
        overdueSince = now; // Earlier input may have left the node before the stall.
      }
      // The stall may just have ended, so the reply gets one more timeout.
      answeredElsewhere = answeredSince.test(overdueSince);
      return;
    }
    ping(link, now);
  }

  void ping(PubSubLink link, long now) {
    asked = true;
    askedAt = now;
    wake(link);
  }

  /** Makes the reader receive a reply. Any thread may call it. */
  static void wake(PubSubLink link) {
    link.send(new CommandArguments(Protocol.Command.PING).add(WORD));
  }

  /** RESP2 answers a subscriber with a list, RESP3 with the word. */
  boolean isPong(Object reply, long now) {
    boolean pong =
        reply instanceof byte[] word && Arrays.equals(word, WORD)
            || reply instanceof List<?> parts
                && parts.size() == 2
                && parts.get(1) instanceof byte[] echo
                && Arrays.equals(echo, WORD);
    if (pong) { // After a stall, messages can precede the reply, which may be an error.
      answered(now);
    }
    overdue = false; // any word is a sign of life
    return pong;
  }

  /** An error may be the answer to our question: a user who may not PING. */
  boolean isRefused(long now) {
    boolean was = asked;
    answered(now);
    return was;
  }
}
