package io.github.jedisfailover.internal.base.jedis;

import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.BinaryJedisPubSub;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.commands.ProtocolCommand;

/**
 * A {@code Jedis} object over a client, for libraries that know no other type, as Spring Data up to
 * 4.0. Single commands and subscriptions are the client's; a pipeline, a transaction and what is
 * watched have one connection of the master until this object is closed. Not thread-safe.
 */
@NullMarked
public final class JedisOverClient extends Jedis {
  private final UnifiedJedis client;

  public JedisOverClient(UnifiedJedis client) {
    super(new ClientConnection(client));
    this.client = client;
  }

  /** As it comes; in the form of RESP2, which is all that those libraries know. */
  @Override
  public Object sendCommand(ProtocolCommand command, byte[]... arguments) {
    return Resp2Replies.of(command.getRaw(), super.sendCommand(command, arguments));
  }

  @Override
  public Pipeline pipelined() {
    ((ClientConnection) connection).held();
    return super.pipelined();
  }

  @Override
  public Transaction multi() {
    ((ClientConnection) connection).held();
    return super.multi();
  }

  @Override
  public void subscribe(JedisPubSub listener, String... channels) {
    client.subscribe(listener, channels);
  }

  @Override
  public void psubscribe(JedisPubSub listener, String... patterns) {
    client.psubscribe(listener, patterns);
  }

  @Override
  public void subscribe(BinaryJedisPubSub listener, byte[]... channels) {
    client.subscribe(listener, channels);
  }

  @Override
  public void psubscribe(BinaryJedisPubSub listener, byte[]... patterns) {
    client.psubscribe(listener, patterns);
  }
}
