package io.github.jedisfailover.internal.client.execution.call;

import io.github.jedisfailover.internal.client.execution.consistency.Exchange;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.pool.multiplex.SharedCall;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;

/**
 * Transports the checks of a guarded read on a shared connection.
 *
 * @param receiver sends the call, and returns its result
 * @param <T> the result of the read
 */
@NullMarked
record SharedRead<T>(SharedCall call, NodeConnection connection, Supplier<T> receiver)
    implements Exchange<T> {

  @Override
  public void submit(
      @Nullable CommandArguments before, int timeoutMillis, @Nullable CommandArguments after) {
    call.between(before, timeoutMillis, after);
  }

  @Override
  public T receive() {
    return receiver.get();
  }

  @Override
  public @Nullable Object replyBefore() {
    return call.replyBefore();
  }

  @Override
  public @Nullable Object replyAfter() {
    return call.replyAfter();
  }
}
