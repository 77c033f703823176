package io.github.jedisfailover.internal.base.jedis;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.BinaryJedisPubSub;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.commands.ProtocolCommand;

/**
 * Adapts a failover client to the type {@code Jedis}, for libraries that accept no other, such as
 * Spring Data up to 4.0. The client runs single commands, transactions and subscriptions. A
 * pipeline, {@code WATCH} or {@code EXEC} holds one connection to the master until this object is
 * closed. Not thread-safe.
 */
@NullMarked
public final class JedisOverClient extends Jedis {
  private final UnifiedJedis client;

  public JedisOverClient(UnifiedJedis client) {
    super(new ClientConnection(client));
    this.client = client;
  }

  /**
   * Edits the following commands, until this method is called with null. In a pipeline or
   * transaction, a command keeps its builder.
   */
  public void edit(@Nullable CommandEdit edit) {
    ((ClientConnection) connection).edit(edit);
  }

  /** Returns the raw reply in its RESP2 form, which is the only one that those libraries know. */
  @Override
  public @Nullable Object sendCommand(ProtocolCommand command, byte[]... arguments) {
    return Resp2Replies.of(command.getRaw(), super.sendCommand(command, arguments));
  }

  @Override
  public Pipeline pipelined() {
    ((ClientConnection) connection).borrowed();
    Pipeline opened = super.pipelined();
    ((ClientConnection) connection).syncAtClose(opened::sync);
    return opened;
  }

  @Override
  public Transaction multi() {
    ((ClientConnection) connection).beginTransaction();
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
