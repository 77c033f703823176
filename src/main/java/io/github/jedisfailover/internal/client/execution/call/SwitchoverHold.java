package io.github.jedisfailover.internal.client.execution.call;

import io.github.jedisfailover.internal.base.runtime.SwitchoverNotice.Announcement;
import io.github.jedisfailover.internal.client.routing.retry.HoldRule;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Lets the commands that {@link HoldRule} names wait until an announced switchover has ended. A
 * call spends at most half of its timeout here, and never fails here. The commands of an open
 * transaction with {@code WATCH} must not wait.
 */
@NullMarked
public final class SwitchoverHold {
  private SwitchoverHold() {}

  /** Returns whether the command has waited. */
  public static boolean await(CallContext context, CommandArguments command) {
    return context.switchovers().get().recent() != null
        && await(context, List.of(command), Function.identity());
  }

  /** Returns whether the batch has waited. */
  public static <T> boolean await(
      CallContext context, List<T> batch, Function<T, CommandArguments> arguments) {
    Announcement announced = context.switchovers().get().recent();
    if (announced == null
        || context.topology().current().version().configEpoch() > announced.configEpoch()) {
      return false;
    }
    long now = context.clock().nanos();
    boolean held =
        batch.stream()
            .map(arguments.andThen(context.scripts()::withText))
            .anyMatch(command -> HoldRule.holds(command, now - announced.since()));
    if (held) {
      long limit = context.config().callTimeout().dividedBy(2).toNanos();
      awaitEnd(context, announced.configEpoch(), now + Math.min(limit, announced.until() - now));
    }
    return held;
  }

  private static void awaitEnd(CallContext context, long configEpoch, long end) {
    TopologySnapshot.Version seen = context.topology().current().version();
    long left = end - context.clock().nanos();
    try {
      while (seen.configEpoch() <= configEpoch && left > 0 && !context.closed().getAsBoolean()) {
        context.topology().awaitNewerThan(seen, Duration.ofNanos(left));
        seen = context.topology().current().version();
        left = end - context.clock().nanos();
      }
    } catch (JedisException interrupted) {
      Thread.currentThread().interrupt(); // The call itself reacts to the flag.
    }
  }
}
