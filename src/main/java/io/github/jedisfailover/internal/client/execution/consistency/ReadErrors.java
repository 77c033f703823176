package io.github.jedisfailover.internal.client.execution.consistency;

import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.client.execution.failure.FailureClassifier;
import io.github.jedisfailover.internal.client.execution.failure.ReplyBuilderException;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.exceptions.JedisDataException;

/** Decides which failures of a read must pass the same consistency checks as a value. */
@NullMarked
final class ReadErrors {
  private ReadErrors() {}

  /**
   * Returns whether the failure may result from the node's data. If the node refused to run the
   * read, the retry rules must see that refusal instead.
   *
   * @param script whether the read runs a script, whose own errors can have any text
   */
  static boolean mayDependOnData(RuntimeException failure, boolean script) {
    if (failure instanceof JedisDataException error) {
      return script || !preventedTheRead(error);
    }
    return failure instanceof ReplyBuilderException;
  }

  private static boolean preventedTheRead(JedisDataException error) {
    return FailureClassifier.isRefusal(String.valueOf(error.getMessage()))
        || FailureClassifier.isDenial(error)
        || ServerError.of(error) == ServerError.NOAUTH;
  }
}
