package io.github.jedisfailover.internal.client.execution.call;

import io.github.jedisfailover.internal.base.runtime.SwitchoverNotice.Announcement;
import io.github.jedisfailover.internal.client.routing.retry.HoldRule;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Lets the commands that {@link HoldRule} names wait until an announced switchover has ended. A
 * call never fails here. The commands of an open transaction with {@code WATCH} must not wait.
 */
@NullMarked
public final class SwitchoverHold {
  private SwitchoverHold() {}

  public static void await(CallContext context, CommandArguments command) {
    if (context.switchovers().get().recent() != null) {
      await(context, List.of(command), Function.identity());
    }
  }

  /** Returns the nanoseconds that the batch has waited, which count towards its deadline. */
  public static <T> long await(
      CallContext context, List<T> batch, Function<T, CommandArguments> arguments) {
    Announcement announced = pending(context);
    if (announced == null) {
      return 0;
    }
    long now = context.clock().nanos();
    boolean held =
        batch.stream()
            .map(arguments.andThen(context.scripts()::withText))
            .anyMatch(command -> HoldRule.holds(command, now - announced.since()));
    if (held) {
      awaitEnd(context, now + HoldRule.limitNanos(context.config().callTimeout().toNanos()));
    }
    return held ? context.clock().nanos() - now : 0;
  }

  private static @Nullable Announcement pending(CallContext context) {
    Announcement announced = context.switchovers().get().recent();
    return announced == null
            || context.topology().current().version().configEpoch() > announced.configEpoch()
            || context.clock().nanos() - announced.until() >= 0
        ? null
        : announced;
  }

  private static void awaitEnd(CallContext context, long end) {
    try {
      while (!context.closed().getAsBoolean()) {
        TopologySnapshot.Version seen = context.topology().current().version();
        Announcement announced = pending(context);
        long now = context.clock().nanos();
        long left = announced == null ? 0 : Math.min(end - now, announced.until() - now);
        if (left <= 0) {
          return;
        }
        context.topology().awaitNewerThan(seen, Duration.ofNanos(left));
      }
    } catch (JedisException interrupted) {
      Thread.currentThread().interrupt(); // The call itself reacts to the flag.
    }
  }
}
