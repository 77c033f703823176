package io.github.jedisfailover.internal.client.pool;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.client.pool.connection.LiveConnections;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Detects that a firewall or NAT gateway drops the packets of a pool's open connections, each of
 * which would otherwise fail one call. After a full socket timeout, a connection gets a {@code
 * PING} before its next use. If it stays silent while a new connection gets a reply, all open
 * connections are discarded. A slow server answers neither, and a full one rejects the new
 * connection, so both keep theirs. Thread-safe.
 */
@NullMarked
final class ForgottenConnections {
  private static final Log log = Log.of(ForgottenConnections.class);
  private static final CommandArguments PING = new CommandArguments(Protocol.Command.PING);

  /** A healthy connection replies within this time and a round trip, so no new one is opened. */
  private static final int REPLY_MILLIS = 20;

  /** Redis replies to the earlier request first, but that reply may be delayed on its way. */
  private static final int GRACE_MILLIS = 30;

  private static final int RETRY_MILLIS = 250;

  private final HostAndPort node;
  private final LiveConnections live;
  private final Runnable pingAnew;
  private final AtomicBoolean comparing = new AtomicBoolean();

  /** Holds a different object for each check. Its lock keeps a lent connection from being cut. */
  private final Map<NodeConnection, Object> checks = new ConcurrentHashMap<>();

  /**
   * @param pingAnew sends {@code PING} on a new connection, and throws if that fails
   */
  ForgottenConnections(HostAndPort node, LiveConnections live, Runnable pingAnew) {
    this.node = node;
    this.live = live;
    this.pingAnew = pingAnew;
  }

  /** Returns whether a timeout has occurred since the connection was last known to work. */
  boolean suspects(NodeConnection connection) {
    return connection.socket().timeoutsKnown() != live.timeouts();
  }

  /** Returns false if the connection needed a check, and has broken during it. */
  boolean passes(NodeConnection connection) {
    if (!suspects(connection)) {
      return true;
    }
    int timeouts = live.timeouts();
    try {
      checks.put(connection, new Object());
      startComparing();
      connection.timeouts().beginCheck();
      connection.ask(PING);
      connection.questions().replyWithin(0); // An error is a reply too.
      connection.socket().outlivedTimeouts(timeouts);
    } catch (JedisException e) {
      connection.setBroken();
    } finally {
      checks.remove(connection);
      connection.timeouts().endCheck();
    }
    return !connection.isBroken();
  }

  private void startComparing() {
    if (comparing.compareAndSet(false, true) && !live.tryStart("compare-" + node, this::run)) {
      comparing.set(false);
    }
  }

  private void run() {
    try {
      boolean open = true;
      while (open && !checks.isEmpty()) {
        open = compare();
      }
    } finally {
      comparing.set(false);
    }
    if (!checks.isEmpty() && !Thread.currentThread().isInterrupted()) {
      startComparing();
    }
  }

  /** Returns false if the client is closing. */
  private boolean compare() {
    Map<NodeConnection, Object> earlier = Map.copyOf(checks);
    if (!DaemonThreads.pause(live.evidence().plusRoundTrip(REPLY_MILLIS, REPLY_MILLIS))) {
      return false;
    }
    List<NodeConnection> silent =
        earlier.keySet().stream().filter(old -> isSilent(old, earlier)).toList();
    if (silent.isEmpty()) {
      return true;
    }
    try {
      pingAnew.run();
    } catch (RuntimeException e) {
      log.debug("a new connection to {} gets no reply either", node, e);
      return DaemonThreads.pause(RETRY_MILLIS);
    }
    if (!DaemonThreads.pause(GRACE_MILLIS)) {
      return false;
    }
    silent.stream().filter(old -> isSilent(old, earlier)).findAny().ifPresent(this::discardAsOldAs);
    return true;
  }

  private boolean isSilent(NodeConnection old, Map<NodeConnection, Object> earlier) {
    return checks.get(old) == earlier.get(old) && old.socket().isSilent();
  }

  private void discardAsOldAs(NodeConnection silent) {
    log.debug("discarding the connections to {}, because only a new one gets replies", node);
    live.distrust(silent.era());
    for (NodeConnection checked : checks.keySet()) {
      if (checked.era() != live.era()) {
        checks.computeIfPresent(
            checked,
            (waiting, check) -> {
              waiting.cut();
              return null;
            });
      }
    }
  }
}
