package io.github.jedisfailover.internal.client.execution.socketless;

import io.github.jedisfailover.internal.base.jedis.CallAbort;
import io.github.jedisfailover.internal.base.jedis.CommandHooks;
import io.github.jedisfailover.internal.client.pool.connection.Resp3PairReplies;
import io.github.jedisfailover.internal.client.routing.BlockingWait;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Runs the calls of a connection that a {@code RedisClient} or {@code JedisPooled} takes from its
 * provider. Such a connection stands for the master, so a single command runs as a batch of one,
 * which neither the read policy nor the cache applies to. Not thread-safe.
 */
@NullMarked
final class JedisClientCalls extends ConnectionCalls {
  JedisClientCalls(CallPaths paths) {
    super(paths);
  }

  @Override
  public <T> @Nullable T command(CommandObject<T> command, CallAbort abort) {
    CommandArguments arguments = command.getArguments();
    if (BlockingWait.blocks(arguments) || CommandHooks.mayBeIn(command)) {
      return super.command(command, abort);
    }
    Object reply = batch(List.of(arguments), false, abort).get(0);
    if (reply instanceof JedisDataException error) {
      throw error;
    }
    return Resp3PairReplies.of(command).getBuilder().build(reply);
  }
}
