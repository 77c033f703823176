package io.github.jedisfailover.model;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Measures when this JVM did not run and when the master did not respond, independently of the
 * client. The checks allow for both, so they can be strict on a loaded machine.
 */
final class Stalls implements AutoCloseable {
  private static final int TICK_MILLIS = 10;
  private static final long TOLERANCE_NANOS = TimeUnit.MILLISECONDS.toNanos(2 * TICK_MILLIS);

  /** The client gives up on the master after 100 ms. Half of that allows for the probe's phase. */
  private static final long UNRESPONSIVE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** The client needs some time to notice that the master responds again. */
  private static final long RECOVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final List<Probe> probes = new ArrayList<>();
  private volatile boolean closed;
  private long lastTick = System.nanoTime();
  private long stalledNanos;

  Stalls(List<NodeAddress> nodes) {
    Waiting.startDaemon("ticker", this::tick);
    for (NodeAddress node : nodes) {
      Probe probe = new Probe(node);
      probes.add(probe);
      Waiting.startDaemon("probe", probe::run);
    }
  }

  private void tick() {
    while (!closed) {
      Waiting.hold(TICK_MILLIS);
      synchronized (this) {
        stalledNanos = jvmStalledNanos();
        lastTick = System.nanoTime();
      }
    }
  }

  /** Returns the total time for which this JVM was paused or starved, up to this moment. */
  synchronized long jvmStalledNanos() {
    return stalledNanos + Math.max(0, System.nanoTime() - lastTick - TOLERANCE_NANOS);
  }

  boolean masterWasUnresponsiveSince(long startNanos) {
    return probes.stream().anyMatch(p -> p.wasUnresponsiveSince(startNanos - RECOVERY_NANOS));
  }

  @Override
  public void close() {
    closed = true;
  }

  /** Asks one node for its role all the time. */
  private final class Probe {
    private final NodeAddress node;
    private boolean isMaster;
    private long lastReply = System.nanoTime();
    private long lastLateReply = lastReply - 2 * RECOVERY_NANOS;

    Probe(NodeAddress node) {
      this.node = node;
    }

    void run() {
      while (!closed) {
        try (Jedis jedis = Endpoints.connect(node)) {
          while (!closed) {
            replied("master".equals(Replies.text(jedis.role().get(0))));
            Waiting.hold(TICK_MILLIS);
          }
        } catch (JedisException e) {
          Waiting.hold(
              TICK_MILLIS); // The node is down, or a role change has closed the connection.
        }
      }
    }

    private synchronized void replied(boolean asMaster) {
      long now = System.nanoTime();
      if ((isMaster || asMaster) && now - lastReply > UNRESPONSIVE_NANOS) {
        lastLateReply = now;
      }
      lastReply = now;
      isMaster = asMaster;
    }

    synchronized boolean wasUnresponsiveSince(long nanos) {
      return lastLateReply - nanos > 0
          || isMaster && System.nanoTime() - lastReply > UNRESPONSIVE_NANOS;
    }
  }
}
