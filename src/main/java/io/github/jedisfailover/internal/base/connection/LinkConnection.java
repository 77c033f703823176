package io.github.jedisfailover.internal.base.connection;

import io.github.jedisfailover.internal.base.jedis.LoginEcho;
import io.github.jedisfailover.internal.base.text.ServerError;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Connection;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.JedisSocketFactory;
import redis.clients.jedis.exceptions.JedisDataException;

/** A connection for the library's own commands, which reports each {@code BUSY} reply at once. */
@NullMarked
class LinkConnection extends Connection {
  /** This is {@code null} during Jedis' handshake, which runs in the superclass' constructor. */
  private final @Nullable Consumer<String> onBusy;

  LinkConnection(JedisSocketFactory socket, JedisClientConfig config, Consumer<String> onBusy) {
    super(socket, config);
    this.onBusy = onBusy;
  }

  @Override
  protected @Nullable Object readProtocolWithCheckingBroken() {
    try {
      return super.readProtocolWithCheckingBroken();
    } catch (JedisDataException e) {
      if (onBusy != null && ServerError.of(e) == ServerError.BUSY) {
        onBusy.accept(String.valueOf(e.getMessage()));
      }
      throw LoginEcho.removedFrom(e);
    }
  }
}
