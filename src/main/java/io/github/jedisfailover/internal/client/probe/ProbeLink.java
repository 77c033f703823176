package io.github.jedisfailover.internal.client.probe;

import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.connection.KeptConnection;
import io.github.jedisfailover.internal.base.connection.LocalConnectException;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.runtime.WarnPace;
import io.github.jedisfailover.internal.client.lag.Progress;
import io.github.jedisfailover.internal.client.lag.Proofs;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.Connection;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/** Asks one node on a connection of its own, on a thread of its own. */
final class ProbeLink implements Runnable {
  private static final Logger log = LoggerFactory.getLogger(ProbeLink.class);
  private static final long REST_NANOS = 200_000_000L;
  private static final int MOST_RESTS = 5;

  private final Probes probes;
  private final NodeAddress node;
  private final MonotonicClock clock;
  private final String client;
  private final WarnPace warnings = new WarnPace();
  private boolean asked;
  private long askedNanos;
  private int failures;
  private final KeptConnection connection;
  private volatile boolean closed;

  ProbeLink(
      Probes probes,
      NodeAddress node,
      JedisClientConfig config,
      MonotonicClock clock,
      String client) {
    this.probes = probes;
    this.node = node;
    this.connection = new KeptConnection(node, config);
    this.clock = clock;
    this.client = client;
  }

  @Override
  public void run() {
    try {
      while (probes.awaitDue(this)) {
        ask();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      connection.release();
    }
  }

  /** A node that fails is asked seldom, so that a dead one costs little. */
  long nanosUntilDue(long paceNanos, long nowNanos) {
    if (!asked) {
      return 0;
    }
    long pace = Math.max(paceNanos, REST_NANOS * failures);
    return pace - (nowNanos - askedNanos);
  }

  private void ask() {
    Proofs.Reign reign = probes.proofs().reign(); // before the question, or it would vouch too much
    asked = true;
    askedNanos = clock.nanos();
    try {
      Optional<Progress> progress = connection.ask(this::query);
      probes.took(node, clock.nanos() - askedNanos);
      failures = 0;
      progress.ifPresentOrElse(
          said -> probes.told(reign, node, askedNanos, said),
          () -> warn("the reply has no replication ID"));
    } catch (JedisDataException | LocalConnectException e) {
      failed();
      warn(Connections.reason(e));
    } catch (JedisException e) {
      failed();
      log.debug("[{}] cannot read the replication offset of {}", client, node, e);
    }
  }

  private void failed() {
    failures = Math.min(failures + 1, MOST_RESTS);
    probes.silent(node);
    connection.release();
  }

  private Optional<Progress> query(Connection open) {
    askedNanos = clock.nanos(); // The time for connecting is not part of the node's latency.
    return ReplicationInfo.ask(open);
  }

  private void warn(String why) {
    if (warnings.due(clock.millis())) {
      log.warn(
          "[{}] sessions and reads with a maximum lag skip {} (INFO replication: {})",
          client,
          node,
          why);
    }
  }

  NodeAddress node() {
    return node;
  }

  boolean isClosed() {
    return closed;
  }

  /** Ends the thread after its question, which takes a second at most. No I/O. */
  void retire() {
    closed = true;
  }

  /** From any thread: ends a question under way. */
  void close() {
    closed = true;
    connection.cut();
  }
}
