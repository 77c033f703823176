package io.github.jedisfailover.internal.monitor.link;

import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.connection.LinkSocket;
import io.github.jedisfailover.internal.base.connection.SubscriptionLoop;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.text.CommandAdvice;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.wire.HelloCodec;
import java.util.List;
import java.util.function.Consumer;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/** The subscription of one node link: hears the hellos of the other voters. */
final class HelloListener extends SubscriptionLoop {
  private static final Log log = Log.of(HelloListener.class);

  private final String myId;
  private final LinkAccess access;
  private final Consumer<CoreInput> core;
  private final long retryMillis;
  private final Runnable onLoss;
  private boolean refusalLogged;
  private boolean worked;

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
    super(owner, socket);
    this.myId = myId;
    this.access = access;
    this.core = core;
    this.retryMillis = retryMillis;
    this.onLoss = onLoss;
  }

  @Override
  protected void subscribe(Connection connection) {
    worked = false;
    Connections.reply(connection, access.command(Command.SUBSCRIBE, ""), HelloCodec.CHANNEL);
    refusalLogged = false;
  }

  @Override
  protected long failed(JedisException failure, boolean connected) {
    if (!connected) {
      return retryMillis;
    } else if (failure instanceof JedisDataException e) {
      refused(e);
      return REJECTED_MILLIS;
    }
    onLoss.run();
    return worked ? 0 : retryMillis; // a role change kills it: then again at once
  }

  private void refused(JedisDataException e) {
    if (!refusalLogged) {
      refusalLogged = true;
      log.warn(
          "[{}] Cannot subscribe to the monitors' channel on {}: {}. {}",
          owner,
          socket,
          e.getMessage(),
          CommandAdvice.forError(
              e.getMessage(),
              "Grant +subscribe to the monitors' user. Unless it has all channels (&*), add &__sentinel__:hello"));
    }
  }

  @Override
  protected void received(List<String> parts) {
    worked = true;
    if (parts.size() == 3
        && "message".equals(parts.get(0))
        && !HelloCodec.isFrom(parts.get(2), myId)) {
      HelloCodec.decode(parts.get(2))
          .ifPresent(h -> core.accept(new CoreInput.HelloHeard(h, false)));
    }
  }
}
