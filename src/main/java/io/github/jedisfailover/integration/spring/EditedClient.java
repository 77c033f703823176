package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.internal.base.jedis.CommandBuilders;
import io.github.jedisfailover.internal.base.jedis.CommandEdit;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Connection;
import redis.clients.jedis.UnifiedJedis;

/** Edits each single command, and forwards it to another client. It needs no closing. */
@NullMarked
final class EditedClient extends UnifiedJedis {
  EditedClient(UnifiedJedis client, CommandEdit edit) {
    super(
        new Connection(
            () -> {
              throw new IllegalStateException("This connection only forwards whole commands");
            }) {
          @Override
          public <T> T executeCommand(CommandObject<T> command) {
            return client.executeCommand(edit.apply(command));
          }
        });
    setKeyArgumentPreProcessor(CommandBuilders.keyProcessorOf(client));
  }
}
