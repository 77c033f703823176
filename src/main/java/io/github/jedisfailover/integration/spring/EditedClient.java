package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.internal.base.jedis.CommandBuilders;
import io.github.jedisfailover.internal.base.jedis.CommandEdit;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Connection;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.providers.ConnectionProvider;

/** Edits each single command, and forwards it to another client. It needs no closing. */
@NullMarked
final class EditedClient extends UnifiedJedis {
  /** The edited commands have the same builders in both protocols. */
  EditedClient(UnifiedJedis client, CommandEdit edit) {
    super(new Forwarding(client, edit), RedisProtocol.RESP2);
    setKeyArgumentPreProcessor(CommandBuilders.keyProcessorOf(client));
  }

  private static final class Forwarding extends Connection implements ConnectionProvider {
    private final UnifiedJedis client;
    private final CommandEdit edit;

    Forwarding(UnifiedJedis client, CommandEdit edit) {
      super(
          () -> {
            throw new IllegalStateException("This connection only forwards whole commands");
          });
      this.client = client;
      this.edit = edit;
    }

    @Override
    public <T> T executeCommand(CommandObject<T> command) {
      return client.executeCommand(edit.apply(command));
    }

    @Override
    public Connection getConnection() {
      return this;
    }

    @Override
    public Connection getConnection(CommandArguments command) {
      return this;
    }

    @Override
    public void close() {}
  }
}
