package io.github.jedisfailover.internal.client.pool.multiplex;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Runs several calls together, followed by commands of its own such as {@code WAIT}. */
@NullMarked
public interface Batch {
  /**
   * Sends all calls, and stores each reply in its call.
   *
   * @throws redis.clients.jedis.exceptions.JedisConnectionException if the connection breaks
   */
  void run(List<SharedCall> calls);
}
