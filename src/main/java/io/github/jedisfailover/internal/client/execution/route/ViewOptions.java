package io.github.jedisfailover.internal.client.execution.route;

import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.config.RetryPolicy;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The settings that a view overrides. A component is null if the client's setting applies.
 *
 * @param within how long a call may take
 * @param failsFast whether a call fails at once while no node is known that could serve it
 * @param durability which failures an acknowledged write must survive
 * @param cached whether reads may use the client's cache
 */
@NullMarked
public record ViewOptions(
    @Nullable ReadFrom reads,
    @Nullable RetryPolicy repeats,
    @Nullable Duration within,
    boolean failsFast,
    @Nullable Durability durability,
    boolean cached) {
  /** Overrides nothing. */
  public static final ViewOptions SAME = new ViewOptions(null, null, null, false, null, true);

  public ViewOptions reading(ReadFrom policy) {
    return new ViewOptions(policy, repeats, within, failsFast, durability, cached);
  }

  public ViewOptions retrying(RetryPolicy policy) {
    return new ViewOptions(reads, policy, within, failsFast, durability, cached);
  }

  public ViewOptions within(Duration limit) {
    return new ViewOptions(reads, repeats, limit, failsFast, durability, cached);
  }

  public ViewOptions failingFast() {
    return new ViewOptions(reads, repeats, within, true, durability, cached);
  }

  public ViewOptions durable(Durability level) {
    return new ViewOptions(reads, repeats, within, failsFast, level, cached);
  }

  public ViewOptions uncached() {
    return new ViewOptions(reads, repeats, within, failsFast, durability, false);
  }
}
