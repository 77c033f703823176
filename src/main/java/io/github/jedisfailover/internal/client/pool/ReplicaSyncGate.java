package io.github.jedisfailover.internal.client.pool;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.pool.history.MasterHistory;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * Keeps reads away from a replica that has not completed its initial sync. A restarted server
 * receives reads before the monitors notice the restart, and would return nil for keys that exist.
 * A promoted replica continues to serve reads until its pool is retired, because it is the process
 * that had synchronized before, or because its history shows the promotion. Thread-safe.
 */
@NullMarked
final class ReplicaSyncGate {
  /**
   * The run ID of the last admitted process; empty before the first, or if the user may not run
   * {@code INFO}.
   */
  private volatile String admittedRunId = "";

  private final MasterHistory history;
  private final MonotonicClock clock;

  ReplicaSyncGate(MasterHistory history, MonotonicClock clock) {
    this.history = history;
    this.clock = clock;
  }

  /**
   * Opens a connection and checks its server.
   *
   * @throws JedisConnectionException if the node must not serve reads
   */
  void admit(NodeConnection connection, Runnable connect) {
    connection.server().queryInHandshake(true);
    connect.run();
    String runId = connection.server().process("");
    boolean hadSynchronized =
        admittedRunId.isEmpty()
            ? history.isContinuedBy(
                connection.server().replication(),
                connection.server().uptimeSeconds(),
                clock.nanos())
            : runId.equals(admittedRunId);
    if (!connection.server().hasSynchronized(hadSynchronized)) {
      throw new JedisConnectionException(
          "The node is not a replica that has synchronized with its master");
    }
    admittedRunId = runId;
  }
}
