package io.github.jedisfailover.internal.monitor.link;

import io.github.jedisfailover.internal.base.connection.LinkSocket;
import io.github.jedisfailover.internal.base.connection.SubscriptionLoop;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.election.message.ElectionAction;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import io.github.jedisfailover.internal.monitor.election.register.ElectionChannels;
import io.github.jedisfailover.internal.monitor.election.register.Heartbeat;
import io.github.jedisfailover.internal.monitor.wire.HelloCodec;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/** Receives the leader's heartbeats and the Sentinels' hello messages from one node. */
@NullMarked
final class ElectionSubscription extends SubscriptionLoop {
  private static final Log log = Log.of(ElectionSubscription.class);

  private static final long RETRY_MILLIS = Heartbeat.PERIOD_MILLIS;
  private static final long RECENT_MILLIS = 2 * Heartbeat.PERIOD_MILLIS;

  private final MonotonicClock clock = MonotonicClock.SYSTEM;
  private final NodeAddress node;
  private final LinkAccess access;
  private final List<String> channels;
  private final Supplier<ElectionAction.Ask> asked;
  private final boolean keepAlive;
  private final Consumer<ElectionInput> participant;
  private boolean subscribed;
  private long heardAt;

  ElectionSubscription(
      String owner,
      NodeAddress node,
      LinkSocket socket,
      LinkAccess access,
      List<String> channels,
      Supplier<ElectionAction.Ask> asked,
      boolean keepAlive,
      Consumer<ElectionInput> participant) {
    super(owner, socket);
    this.node = node;
    this.access = access;
    this.channels = channels;
    this.asked = asked;
    this.participant = participant;
    this.keepAlive = keepAlive;
  }

  @Override
  protected void subscribe(Connection connection) {
    subscribed = false;
    heardAt = clock.millis() - RECENT_MILLIS;
    ElectionAction.Ask ask = asked.get();
    if (channels.isEmpty()) {
      askIfPermitted(connection, ask);
      // A leader counts the plain subscribers as its possible successors.
      connection.sendCommand(access.command(Command.PSUBSCRIBE, ""), ElectionChannels.HEARTBEAT);
      return;
    }
    connection.sendCommand(
        access.command(Command.SUBSCRIBE, ""),
        Stream.concat(channels.stream(), ElectionChannels.of(ask.wish()).stream())
            .toArray(String[]::new));
    // A plain subscriber of this channel would count as a Sentinel.
    connection.sendCommand(access.command(Command.PSUBSCRIBE, ""), HelloCodec.CHANNEL);
  }

  /** The user of a client that never leads needs no permission but that for the heartbeats. */
  private void askIfPermitted(Connection connection, ElectionAction.Ask ask) {
    if (ask.wish().least() == 0) {
      return;
    }
    connection.sendCommand(
        access.command(Command.CLIENT, ""), "SETNAME", ElectionChannels.name(ask.wish()));
    ignoreDenial(connection);
    if (!ask.byName()) {
      connection.sendCommand(
          access.command(Command.SUBSCRIBE, ""),
          ElectionChannels.of(ask.wish()).toArray(String[]::new));
      ignoreDenial(connection);
    }
  }

  private void ignoreDenial(Connection connection) {
    try {
      connection.getOne();
    } catch (JedisDataException denied) {
      log.debug(
          "[{}] Cannot ask for 'copies' on {}: {}",
          owner,
          node,
          String.valueOf(denied.getMessage()));
    }
  }

  @Override
  protected void received(List<String> parts) {
    if (parts.size() >= 3 && parts.get(0).endsWith("message")) {
      heardAt = clock.millis();
      participant.accept(
          new ElectionInput.Message(node, parts.get(1), parts.get(parts.size() - 1)));
    } else if (parts.indexOf("psubscribe") == 0) {
      socket.disableReadTimeout(); // The master publishes no heartbeats.
      if (keepAlive) {
        socket.enableRapidKeepAlive();
      }
      subscribed = true;
      participant.accept(new ElectionInput.Subscribed(node, ""));
    }
  }

  @Override
  protected long failed(JedisException failure, boolean connected) {
    if (failure instanceof JedisDataException) {
      participant.accept(new ElectionInput.Subscribed(node, String.valueOf(failure.getMessage())));
      return REJECTED_MILLIS;
    }
    if (connected && subscribed && !socket.isDropped()) {
      boolean closed = DisconnectCause.isEndOrReset(failure);
      participant.accept(new ElectionInput.SubscriptionLost(node, closed));
      if (!closed) {
        return 0; // A new subscription shows that the host is still there.
      }
    }
    // A change of roles closes the subscriptions that carry its announcement. The master's
    // subscription carries none, and all clients' attempts would delay its failover.
    return connected && clock.millis() - heardAt < RECENT_MILLIS
        ? CoreInput.LinkDown.SOON_MILLIS
        : RETRY_MILLIS;
  }
}
