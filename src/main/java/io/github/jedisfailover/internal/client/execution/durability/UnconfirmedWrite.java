package io.github.jedisfailover.internal.client.execution.durability;

import io.github.jedisfailover.exceptions.NotReplicatedException;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Why what the master has answered may not last.
 *
 * @param why for people
 * @param copies how many replicas have it; negative if that is not the reason
 * @param cause {@code null} if nothing broke
 */
@NullMarked
public record UnconfirmedWrite(String why, int copies, RuntimeException cause) {
  public UnconfirmedWrite(String why, RuntimeException cause) {
    this(why, -1, cause);
  }

  /** The master has answered, but has not said how many replicas have the write. */
  static UnconfirmedWrite unacknowledged(RuntimeException cause) {
    return new UnconfirmedWrite(
        "the master replied, but it is unknown whether any replica acknowledged the write", cause);
  }

  /**
   * @param what command and node
   * @param reply what its caller would have got; an error of the server is one too
   */
  public OutcomeUnknownException about(String what, Object reply) {
    RuntimeException reason = reply instanceof JedisDataException error ? error : cause;
    Object value = reply instanceof JedisDataException ? null : reply;
    return saying(what + ": " + why, reason, value);
  }

  /** The same of several, as one. */
  public OutcomeUnknownException saying(String text) {
    return saying(text, cause, null);
  }

  private OutcomeUnknownException saying(String text, RuntimeException reason, Object value) {
    return copies < 0
        ? new OutcomeUnknownException(text, reason, value)
        : new NotReplicatedException(text, reason, copies, value);
  }
}
