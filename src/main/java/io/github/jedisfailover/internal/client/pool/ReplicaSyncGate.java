package io.github.jedisfailover.internal.client.pool;

import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * Keeps reads away from a server that has no copy of its master's data: one that was just started
 * anew is asked sooner than the monitors notice, and would answer nil for keys that exist. A
 * replica that was promoted goes on serving until its pool is retired: it is the process that had a
 * copy before. Thread-safe.
 */
@NullMarked
final class ReplicaSyncGate {
  /** Run id; empty before the first, or if the user may not ask. */
  private volatile String holder = "";

  /**
   * @throws JedisConnectionException if the node is not to be read from
   */
  void admit(NodeConnection made, Runnable connect) {
    made.server().askProcessAtOnce(true);
    connect.run();
    String process = made.server().process("");
    boolean hadCopy = !process.isEmpty() && process.equals(holder);
    if (!made.server().hasCopy(hadCopy)) {
      throw new JedisConnectionException(
          "The node is not a replica that has synchronized with its master");
    }
    holder = process;
  }
}
