package io.github.jedisfailover.internal.client.execution.durability;

import io.github.jedisfailover.internal.client.lag.Position;
import io.github.jedisfailover.internal.client.lag.Progress;
import io.github.jedisfailover.internal.client.routing.retry.ReplyEffect;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * The master's reply to the {@code INFO replication} that follows writes on their connection. Its
 * offset covers these writes, and all that their replies depend on. Pure.
 *
 * @param position null if the reply has none
 * @param failure why it has none
 * @param provisional whether a later reply on the same connection must replace this one. A busy
 *     master refuses the query, and one without a backlog changes its replication ID when its first
 *     replica connects.
 */
@NullMarked
record MasterOffset(
    @Nullable Position position, @Nullable RuntimeException failure, boolean provisional) {

  /**
   * @param reply an exception for an error, or null if the connection has failed
   */
  static MasterOffset of(@Nullable Object reply) {
    if (reply instanceof MasterOffset parsed) {
      return parsed;
    }
    if (reply instanceof byte[] bytes) {
      String text = new String(bytes, StandardCharsets.UTF_8);
      return of(Progress.parse(text).orElse(null), text.contains("repl_backlog_active:0"));
    }
    if (reply instanceof JedisDataException error) {
      return new MasterOffset(null, error, ReplyEffect.isRefusal(error.getMessage()));
    }
    return failed(
        reply instanceof RuntimeException e
            ? e
            : new JedisConnectionException("The master did not report its offset"));
  }

  static MasterOffset of(@Nullable Progress node, boolean provisional) {
    Position end = node == null ? null : end(node);
    return end == null
        ? failed(new JedisConnectionException("The master has become a replica"))
        : new MasterOffset(end, null, provisional);
  }

  private static MasterOffset failed(RuntimeException failure) {
    return new MasterOffset(null, failure, false);
  }

  /** Returns where the node's own writes end, even if it has been demoted since. */
  private static @Nullable Position end(Progress node) {
    if (node.kind() != Progress.Kind.IN_STEP) {
      // It has received nothing from the next master yet, but may have reset its offset.
      return node.hasPosition() ? node.position() : null;
    }
    // A full resynchronization has discarded its replication ID, and perhaps some of its writes.
    return node.former().isEmpty() ? null : new Position(node.former(), node.formerUntil() - 1);
  }
}
