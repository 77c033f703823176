package io.github.jedisfailover.internal.monitor.link;

import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.connection.LinkSocket;
import io.github.jedisfailover.internal.base.runtime.ClosableGate;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.wire.HelloCodec;
import java.util.List;
import java.util.function.Consumer;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/** The subscription of one node link: hears the hellos of the other voters. */
final class HelloListener implements Runnable {
  private static final Log log = Log.of(HelloListener.class);
  private static final long REFUSED_MILLIS = 1_000;

  private final String owner;
  private final String myId;
  private final LinkAccess access;
  private final LinkSocket socket;
  private final Consumer<CoreInput> core;
  private final long retryMillis;
  private final Runnable onLoss;
  private final ClosableGate gate = new ClosableGate();
  private boolean refusalLogged;

  /**
   * @param onLoss called when a working subscription breaks
   */
  HelloListener(
      String owner,
      String myId,
      LinkAccess access,
      LinkSocket socket,
      Consumer<CoreInput> core,
      long retryMillis,
      Runnable onLoss) {
    this.owner = owner;
    this.myId = myId;
    this.access = access;
    this.socket = socket;
    this.core = core;
    this.retryMillis = retryMillis;
    this.onLoss = onLoss;
  }

  @Override
  public void run() {
    try {
      long wait = 0;
      while (gate.pause(wait)) {
        wait = listen();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns how long to wait before the next attempt. */
  private long listen() {
    Connection connection;
    try {
      connection = socket.connect();
    } catch (JedisException e) {
      log.debug("[{}] Cannot subscribe on {}: {}", owner, socket, Connections.reason(e));
      return retryMillis;
    }
    boolean worked = false;
    try {
      connection.sendCommand(access.command(Command.SUBSCRIBE, ""), HelloCodec.CHANNEL);
      connection.getOne();
      refusalLogged = false;
      while (!gate.isClosed()) {
        heard(connection.getUnflushedObject());
        worked = true;
      }
      return 0;
    } catch (JedisDataException e) {
      refused(e);
      return REFUSED_MILLIS;
    } catch (JedisException e) {
      log.debug("[{}] subscription at {} lost: {}", owner, socket, Connections.reason(e));
      onLoss.run();
      return worked ? 0 : retryMillis; // a role change kills it: then again at once
    } finally {
      Connections.close(connection);
    }
  }

  private void refused(JedisDataException e) {
    if (!refusalLogged) {
      refusalLogged = true;
      log.warn(
          "[{}] Cannot subscribe to the monitors' channel on {}: {}. Grant +subscribe and"
              + " &__sentinel__:hello to the monitors' user",
          owner,
          socket,
          e.getMessage());
    }
  }

  private void heard(Object message) {
    boolean isMessage =
        message instanceof List<?> parts
            && parts.size() == 3
            && "message".equals(Connections.text(parts.get(0)));
    if (isMessage) {
      String text = Connections.text(((List<?>) message).get(2));
      if (!HelloCodec.isFrom(text, myId)) {
        HelloCodec.decode(text).ifPresent(h -> core.accept(new CoreInput.HelloHeard(h, false)));
      }
    }
  }

  void cut() {
    socket.drop();
  }

  void close() {
    gate.close();
    socket.cut();
  }
}
