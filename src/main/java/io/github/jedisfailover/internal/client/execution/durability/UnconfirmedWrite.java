package io.github.jedisfailover.internal.client.execution.durability;

import io.github.jedisfailover.exceptions.NotReplicatedException;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Explains why a write that the master has replied to may still be lost.
 *
 * @param why the reason, for the exception message
 * @param acknowledged how many replicas have the write; negative if that is not the reason
 * @param cause null if nothing failed
 */
@NullMarked
public record UnconfirmedWrite(String why, int acknowledged, @Nullable RuntimeException cause) {
  public UnconfirmedWrite(String why, @Nullable RuntimeException cause) {
    this(why, -1, cause);
  }

  /** Describes a write whose offset is unknown, or missing on the current master. */
  static UnconfirmedWrite unacknowledged(@Nullable RuntimeException cause) {
    return new UnconfirmedWrite(
        "the master replied, but it is unknown whether any replica acknowledged the write", cause);
  }

  /**
   * Creates the exception for one command.
   *
   * @param subject the command and its node
   * @param reply the result or the server's error that the caller would have received
   */
  public OutcomeUnknownException about(String subject, @Nullable Object reply) {
    RuntimeException reason = reply instanceof JedisDataException error ? error : cause;
    Object value = reply instanceof JedisDataException ? null : reply;
    return toException(subject + ": " + why, reason, value);
  }

  /** Creates one exception for several commands. */
  public OutcomeUnknownException toException(String text) {
    return toException(text, cause, null);
  }

  private OutcomeUnknownException toException(
      String text, @Nullable RuntimeException reason, @Nullable Object value) {
    return acknowledged < 0
        ? new OutcomeUnknownException(text, reason, value)
        : new NotReplicatedException(text, reason, acknowledged, value);
  }
}
