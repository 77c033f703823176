package io.github.jedisfailover.internal.monitor.link;

import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.connection.LinkSocket;
import io.github.jedisfailover.internal.base.connection.LocalConnectException;
import io.github.jedisfailover.internal.base.runtime.ClosableGate;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.runtime.WarnPace;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.election.ElectionInput;
import io.github.jedisfailover.internal.monitor.election.register.Heartbeat;
import io.github.jedisfailover.internal.monitor.wire.HelloCodec;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/** Receives the leader's heartbeats and the Sentinels' hello messages from one node. */
@NullMarked
final class ElectionSubscription implements Runnable {
  private static final Log log = Log.of(ElectionSubscription.class);
  private static final long RETRY_MILLIS = Heartbeat.PERIOD_MILLIS;
  private static final long RECENT_MILLIS = 2 * Heartbeat.PERIOD_MILLIS;
  private static final long REJECTED_MILLIS = 1_000;

  private final MonotonicClock clock = MonotonicClock.SYSTEM;
  private final NodeAddress node;
  private final LinkSocket socket;
  private final LinkAccess access;
  private final List<String> channels;
  private final boolean keepAlive;
  private final Consumer<ElectionInput> participant;
  private final ClosableGate gate = new ClosableGate();
  private final WarnPace warnings = new WarnPace();

  ElectionSubscription(
      NodeAddress node,
      LinkSocket socket,
      LinkAccess access,
      List<String> channels,
      boolean keepAlive,
      Consumer<ElectionInput> participant) {
    this.node = node;
    this.socket = socket;
    this.access = access;
    this.channels = channels;
    this.participant = participant;
    this.keepAlive = keepAlive;
  }

  @Override
  public void run() {
    try {
      long pause = 0;
      while (gate.pause(pause)) {
        pause = listen();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns the pause before the next attempt. */
  private long listen() {
    boolean subscribed = false;
    long heardAt = clock.millis() - RECENT_MILLIS;
    try {
      Connection connection = socket.connect();
      connection.sendCommand(
          access.command(Command.SUBSCRIBE, ""), channels.toArray(String[]::new));
      connection.sendCommand(access.command(Command.PSUBSCRIBE, ""), HelloCodec.CHANNEL);
      while (!gate.isClosed()) {
        List<String> parts = Connections.texts(connection.getOne());
        if (parts.size() >= 3 && parts.get(0).endsWith("message")) {
          heardAt = clock.millis();
          participant.accept(
              new ElectionInput.Message(node, parts.get(1), parts.get(parts.size() - 1)));
        } else if (parts.indexOf("psubscribe") == 0) {
          subscribed = true;
          socket.disableReadTimeout(); // The master publishes no heartbeats.
          if (keepAlive) {
            socket.enableRapidKeepAlive();
          }
          participant.accept(new ElectionInput.Subscribed(node, ""));
        }
      }
      return 0;
    } catch (JedisDataException e) {
      participant.accept(new ElectionInput.Subscribed(node, String.valueOf(e.getMessage())));
      return REJECTED_MILLIS;
    } catch (LocalConnectException e) {
      if (warnings.due()) {
        log.warn("Cannot subscribe to node election on {}. The client retries", node, e);
      }
      return REJECTED_MILLIS;
    } catch (JedisException e) {
      log.debug("No subscription on {}: {}", node, Connections.reason(e));
      if (subscribed && !socket.isDropped()) {
        boolean closed = DisconnectCause.isEndOrReset(e);
        participant.accept(new ElectionInput.SubscriptionLost(node, closed));
        if (!closed) {
          return 0;
        }
      }
      // A change of roles closes the subscriptions that carry its announcement. The master's
      // subscription carries none, and all clients' attempts would delay its failover.
      return clock.millis() - heardAt < RECENT_MILLIS
          ? CoreInput.LinkDown.SOON_MILLIS
          : RETRY_MILLIS;
    } finally {
      socket.drop();
    }
  }

  void reconnect() {
    socket.drop();
  }

  void close() {
    gate.close();
    socket.cut();
  }
}
