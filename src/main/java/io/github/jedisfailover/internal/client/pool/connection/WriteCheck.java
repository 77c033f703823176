package io.github.jedisfailover.internal.client.pool.connection;

import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;

/**
 * Looks after the writes of whoever has borrowed a connection: what it asks travels in their
 * packet, and is answered before the replies to them count. Of the borrower.
 */
@NullMarked
public interface WriteCheck {
  /**
   * A command is about to be sent.
   *
   * @return whether its reply needs a word of this check
   * @throws RuntimeException to keep it from being sent
   */
  boolean concerns(CommandArguments command);

  /** What was sent is about to leave, with one of those commands in it: the place for questions. */
  void ask(NodeConnection connection);

  /** A reply to a command ahead of those questions has come. An error is a reply too. */
  void replied(Object reply);

  /**
   * The answers to those questions are next, and no other reply is outstanding. Throws nothing:
   * what it finds out is asked for later.
   */
  void answered(NodeConnection connection);

  /**
   * For a holder that does not know of this check: whether he may have the reply.
   *
   * @param reply what the call returns, or an error of the server
   * @throws RuntimeException if not
   */
  void confirm(Object reply);
}
