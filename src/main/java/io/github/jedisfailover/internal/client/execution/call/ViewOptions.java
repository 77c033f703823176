package io.github.jedisfailover.internal.client.execution.call;

import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.config.RetryPolicy;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/**
 * What a view does in another way than its client; {@code null} where it does the same.
 *
 * @param within how long a call may take
 * @param failsFast whether a call ends at once while no node is known that could serve it
 * @param durability what a confirmed write is sure to survive
 */
@NullMarked
public record ViewOptions(
    ReadFrom reads,
    RetryPolicy repeats,
    Duration within,
    boolean failsFast,
    Durability durability) {
  /** The client's own. */
  public static final ViewOptions SAME = new ViewOptions(null, null, null, false, null);

  public ViewOptions reading(ReadFrom policy) {
    return new ViewOptions(policy, repeats, within, failsFast, durability);
  }

  public ViewOptions retrying(RetryPolicy policy) {
    return new ViewOptions(reads, policy, within, failsFast, durability);
  }

  public ViewOptions within(Duration limit) {
    return new ViewOptions(reads, repeats, limit, failsFast, durability);
  }

  public ViewOptions failingFast() {
    return new ViewOptions(reads, repeats, within, true, durability);
  }

  public ViewOptions durable(Durability promise) {
    return new ViewOptions(reads, repeats, within, failsFast, promise);
  }
}
