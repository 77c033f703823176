package io.github.jedisfailover.internal.client.pool.multiplex;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Runs calls together, with something of its own behind them. */
@NullMarked
public interface Batch {
  /**
   * Sends all, and gives each its reply.
   *
   * @throws redis.clients.jedis.exceptions.JedisConnectionException if the connection breaks
   */
  void run(List<SharedCall> calls);
}
