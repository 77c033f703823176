package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.exceptions.CursorLostException;
import io.github.jedisfailover.exceptions.NotAppliedException;
import io.github.jedisfailover.internal.base.jedis.ClientAccess;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.text.ServerError;
import java.net.SocketTimeoutException;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.data.redis.RedisConnectionFailureException;
import org.springframework.data.redis.RedisSystemException;
import org.springframework.data.redis.connection.RedisPipelineException;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Chooses Spring's exception for a failure of one connection. The client's exception stays the
 * cause, because it shows whether the command was applied.
 *
 * @param isLate whether the connection has been in use for the client's {@code callTimeout}
 */
@NullMarked
record Translation(Compatibility compatibility, BooleanSupplier isLate) {
  private static final Translation OF_JEDIS = untimed(Compatibility.JEDIS);

  /**
   * The client throws the same types after its deadline and for a rejected password, so only the
   * time distinguishes them. A template opens a connection for each call.
   */
  static Translation of(Compatibility compatibility, UnifiedJedis client) {
    if (compatibility == Compatibility.JEDIS) {
      return OF_JEDIS;
    }
    long opened = MonotonicClock.SYSTEM.nanos();
    return new Translation(
        compatibility,
        () ->
            ClientAccess.of(client)
                .filter(
                    access ->
                        MonotonicClock.SYSTEM.nanos() - opened >= access.callTimeout().toNanos())
                .isPresent());
  }

  /** Recognizes only a socket's timeout. */
  static Translation untimed(Compatibility compatibility) {
    return new Translation(compatibility, () -> false);
  }

  boolean imitatesLettuce() {
    return compatibility == Compatibility.LETTUCE;
  }

  /** Jedis' own transactions report a demotion as an error that Spring takes for a wrong call. */
  static Exception explain(Exception failure) {
    boolean demoted =
        failure instanceof JedisDataException
            && String.valueOf(failure.getMessage()).startsWith("EXECABORT")
            && Stream.concat(Stream.of(failure), Arrays.stream(failure.getSuppressed()))
                .anyMatch(error -> ServerError.mentionsDemotion(error.getMessage()));
    return demoted
        ? new NotAppliedException(
            "The transaction was not applied, because its node is no longer the master", failure)
        : failure;
  }

  /**
   * Replaces the exception of Spring's Jedis driver where the Lettuce driver has another.
   *
   * @param resumable whether a timeout must stay a connection failure
   */
  DataAccessException revise(DataAccessException ofJedis, boolean resumable) {
    if (!imitatesLettuce() || !(ofJedis.getCause() instanceof JedisException cause)) {
      return ofJedis;
    }
    String message = String.valueOf(cause.getMessage());
    if (ofJedis instanceof InvalidDataAccessApiUsageException) {
      return new RedisSystemException(message, cause);
    }
    return ofJedis instanceof RedisConnectionFailureException && !resumable && isTimeout(cause)
        ? new QueryTimeoutException(message, cause)
        : ofJedis;
  }

  /** The Lettuce driver wraps every failure of {@code closePipeline()}. */
  DataAccessException ofPipeline(DataAccessException failure) {
    return imitatesLettuce() ? new RedisPipelineException(failure) : failure;
  }

  private boolean isTimeout(JedisException failure) {
    return Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
            .anyMatch(SocketTimeoutException.class::isInstance)
        || !(failure instanceof CursorLostException) && isLate.getAsBoolean();
  }
}
