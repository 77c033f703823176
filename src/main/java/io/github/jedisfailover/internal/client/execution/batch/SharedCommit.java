package io.github.jedisfailover.internal.client.execution.batch;

import io.github.jedisfailover.config.SharedConnections;
import io.github.jedisfailover.internal.client.execution.call.CallContext;
import io.github.jedisfailover.internal.client.execution.call.Carriers;
import io.github.jedisfailover.internal.client.execution.call.SharedExchange;
import io.github.jedisfailover.internal.client.execution.durability.DurableWrite;
import io.github.jedisfailover.internal.client.execution.marking.WriteProtection;
import io.github.jedisfailover.internal.client.execution.route.Lane;
import io.github.jedisfailover.internal.client.lag.Progress;
import io.github.jedisfailover.internal.client.pool.multiplex.SharedUse;
import io.github.jedisfailover.internal.client.probe.ReplicationInfo;
import io.github.jedisfailover.internal.client.routing.limits.StallWait;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Sends a whole transaction in one packet on a shared connection.
 *
 * <p>On a pooled connection, {@code EXEC} waits for the replies to the commands, so a master that
 * hangs has certainly not run it. Here only a marker can prove that, so a transaction that writes
 * without a marker uses the pool. Not thread-safe.
 */
@NullMarked
final class SharedCommit {

  private final SharedExchange exchange;

  private SharedCommit(SharedExchange exchange) {
    this.exchange = exchange;
  }

  /** Returns whether the master has an open shared connection. */
  static boolean isOpen(CallContext context) {
    Lane master = context.routes().table().master();
    return context.config().sharedConnections() != SharedConnections.OFF
        && master != null
        && master.pool().isReachable()
        && master.pool().shared(SharedUse.GENERAL, context.clock().nanos()) != null;
  }

  /**
   * Prepares the attempt. If it throws, nothing was sent.
   *
   * @param protection has the scope of the commands
   * @return null if the transaction needs a pooled connection
   */
  static @Nullable SharedCommit prepare(
      CallContext context,
      Transactions.Route route,
      List<CommandArguments> commands,
      @Nullable DurableWrite write,
      WriteProtection protection) {
    long now = context.clock().nanos();
    List<CommandArguments> spelt = context.scripts().spell(commands, Function.identity());
    if (!(Carriers.choose(context, route.lane(), route.plan(), spelt, now)
            instanceof Carriers.Shared carrier)
        || write != null && write.obstacle() != null) {
      return null;
    }
    SharedExchange exchange =
        new SharedExchange(context, null, carrier, SharedExchange.Form.TRANSACTION, spelt, write);
    exchange.prepare(protection, now);
    return !protection.isActive() || protection.stallWait() == StallWait.VERDICT
        ? new SharedCommit(exchange)
        : null;
  }

  SharedExchange exchange() {
    return exchange;
  }

  /** Sends the transaction, and returns the reply to {@code EXEC}, which may be an error. */
  @Nullable Object run() {
    exchange.run(
        null,
        () -> {
          exchange.send();
          return this;
        });
    List<@Nullable Object> replies = exchange.replies();
    return replies.get(replies.size() - 1);
  }

  /** Returns the errors among the replies to {@code MULTI} and to this number of commands. */
  List<JedisDataException> queueErrors(int commands) {
    List<@Nullable Object> replies = exchange.replies();
    List<JedisDataException> errors = new ArrayList<>(0);
    for (int i = 0; i <= commands && i < replies.size(); i++) {
      if (replies.get(i) instanceof JedisDataException error) {
        errors.add(error);
      }
    }
    return errors;
  }

  /** Returns the node's role, unless it does not report it. */
  Optional<Progress> role() {
    return ReplicationInfo.read(exchange.query(ReplicationInfo.QUESTION));
  }
}
