package io.github.jedisfailover.model;

import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.exceptions.NotAppliedException;
import io.github.jedisfailover.exceptions.ReplicaUnavailableException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * What the client reported about one command.
 *
 * @param text the reply, or the type and the message of the exception
 */
record Outcome(Kind kind, String text) {
  static final Outcome NOT_SENT = new Outcome(Kind.NOT_APPLIED, "the command was not sent");
  static final Outcome DISCARDED = new Outcome(Kind.NOT_APPLIED, "the transaction was discarded");

  /** The classes of outcomes that a caller can distinguish. */
  enum Kind {
    REPLY,
    /** The command ran and returned the error that it was written to produce. */
    OWN_ERROR,
    NOT_APPLIED,
    UNKNOWN
  }

  static Outcome reply(Object reply) {
    return new Outcome(Kind.REPLY, Replies.text(reply));
  }

  static Outcome of(Command command, RuntimeException failure) {
    String text = failure.getClass().getSimpleName() + ": " + failure.getMessage();
    if (failure instanceof JedisDataException) {
      return new Outcome(isOwnError(command, failure) ? Kind.OWN_ERROR : Kind.NOT_APPLIED, text);
    }
    return new Outcome(saysNotApplied(failure) ? Kind.NOT_APPLIED : Kind.UNKNOWN, text);
  }

  static Outcome unknown(RuntimeException failure) {
    return new Outcome(Kind.UNKNOWN, failure.toString());
  }

  static boolean isOwnError(Command command, RuntimeException error) {
    String message = String.valueOf(error.getMessage());
    if (command.verb().failsOnPurpose()) {
      return message.contains(command.errorText());
    }
    return command.family() == Family.SCRATCH
        && (message.startsWith("WRONGTYPE Operation") || message.startsWith("ERR value is not"));
  }

  /**
   * Whether the exception reports that the command had no effect. This includes a plain {@code
   * JedisException}, which reports an interrupt or an exhausted pool.
   */
  static boolean saysNotApplied(RuntimeException failure) {
    return failure instanceof NotAppliedException
        || failure instanceof MasterUnavailableException
        || failure instanceof ReplicaUnavailableException
        || failure instanceof AbortedTransaction
        || failure.getClass() == JedisException.class;
  }

  boolean isAcknowledged() {
    return kind == Kind.REPLY || kind == Kind.OWN_ERROR;
  }

  @Override
  public String toString() {
    String line = text.lines().findFirst().orElse("");
    return kind + " " + line.substring(0, Math.min(line.length(), 300));
  }
}
