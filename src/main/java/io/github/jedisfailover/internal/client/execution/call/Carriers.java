package io.github.jedisfailover.internal.client.execution.call;

import io.github.jedisfailover.config.SharedConnections;
import io.github.jedisfailover.internal.client.execution.call.Attempt.Lender;
import io.github.jedisfailover.internal.client.execution.route.Carrier;
import io.github.jedisfailover.internal.client.execution.route.Lane;
import io.github.jedisfailover.internal.client.execution.route.PoolUntilShared;
import io.github.jedisfailover.internal.client.pool.Multiplexing;
import io.github.jedisfailover.internal.client.pool.history.ReplySizes;
import io.github.jedisfailover.internal.client.pool.multiplex.SharedConnection;
import io.github.jedisfailover.internal.client.pool.multiplex.SharedUse;
import io.github.jedisfailover.internal.client.routing.CommandIntent;
import io.github.jedisfailover.internal.client.routing.SharedCommands;
import io.github.jedisfailover.internal.client.routing.SharedCommands.Kind;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;

/**
 * Decides whether an attempt of a command, a pipeline or a transaction uses a shared connection.
 */
@NullMarked
public final class Carriers {

  /**
   * A shared connection that can carry an attempt now.
   *
   * @param bytes the approximate size of the commands
   */
  public record Shared(
      Lane lane, AttemptPlan plan, SharedConnection connection, Kind kind, int bytes)
      implements Carrier {}

  private Carriers() {}

  /**
   * @param commands those that are sent together, without {@code MULTI} and {@code EXEC}
   * @return null if the attempt is not eligible for a shared connection
   */
  public static @Nullable Carrier choose(
      CallContext context, Lane lane, AttemptPlan plan, List<CommandArguments> commands, long now) {
    if (context.config().sharedConnections() == SharedConnections.OFF) {
      return null;
    }
    Kind kind = SharedCommands.kindOf(commands, plan.intent() == CommandIntent.MASTER_ONLY);
    if (kind == Kind.POOLED || plan.needsOwnConnection(lane)) {
      return null;
    }
    Multiplexing multiplexing = lane.pool().sharing();
    long bytes = 0;
    for (CommandArguments command : commands) {
      long own = SharedCommands.bytes(command);
      if (own > SharedCommands.LARGE_BYTES
          && command.getKeys().size() == 1
          && SharedCommands.contain(command)) {
        multiplexing.largeKeys().add(command, now); // A later read of this key will be large too.
      }
      bytes += own;
    }
    if (bytes > SharedCommands.MOST_BYTES) {
      return null;
    }
    if (multiplexing.largeKeys().concern(commands, now)) {
      multiplexing.bypassed(lane.pool().role());
      return null;
    }
    SharedUse use = useFor(kind);
    SharedConnection shared = lane.pool().shared(use, now);
    return shared == null
        ? new PoolUntilShared(use)
        : new Shared(lane, plan, shared, kind, (int) bytes);
  }

  private static SharedUse useFor(Kind kind) {
    return switch (kind) {
      case SCRIPT -> SharedUse.SCRIPTS;
      case COLLECTION_READ -> SharedUse.COLLECTIONS;
      default -> SharedUse.GENERAL;
    };
  }

  /** Returns the source of the connection for an attempt that is not multiplexed. */
  public static Lender lender(@Nullable Carrier carrier, Lender otherwise) {
    return carrier instanceof PoolUntilShared until ? until::borrow : otherwise;
  }

  /**
   * Records a large reply that came through the pool because the shared connection was closed.
   * Otherwise each large key would have to block that connection once.
   *
   * @param carrier what {@link #choose} has returned for the commands
   * @param replies one reply, or a list of them
   */
  public static void noteIfLarge(
      CallContext context,
      Lane lane,
      @Nullable Carrier carrier,
      List<CommandArguments> commands,
      @Nullable Object replies) {
    if (carrier instanceof PoolUntilShared && ReplySizes.of(replies) > SharedCommands.LARGE_BYTES) {
      lane.pool().sharing().largeKeys().add(commands, context.clock().nanos());
    }
  }
}
