package io.github.jedisfailover.internal.client.execution.socketless;

import io.github.jedisfailover.internal.base.jedis.SpringCalls;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.UnifiedJedis;

/**
 * Runs the calls of one of Spring's connections up to Boot 4.0. Its single commands behave as on
 * later versions, where Spring calls the client itself. Not thread-safe.
 */
@NullMarked
final class SpringConnectionCalls extends ConnectionCalls {
  private final UnifiedJedis client;

  SpringConnectionCalls(CallPaths paths, UnifiedJedis client) {
    super(paths);
    this.client = client;
  }

  @Override
  @SuppressWarnings("NullAway") // The reply is null only if that of the client is.
  <T> T execute(CommandObject<T> command) {
    byte[] name = command.getArguments().getCommand().getRaw();
    boolean streamCommand = name.length > 0 && Character.toUpperCase(name[0]) == 'X';
    return streamCommand
        ? SpringCalls.STREAM.marked(() -> client.executeCommand(command))
        : client.executeCommand(command);
  }

  /** The cursor keeps its tag, because it may outlive this connection. */
  @Override
  <T> @Nullable T scan(CommandObject<T> step, Function<CommandObject<Object>, Object> tagging) {
    return step.getBuilder().build(tagging.apply(raw(step.getArguments())));
  }

  @Override
  boolean isWrite(CommandArguments command) {
    return false;
  }
}
