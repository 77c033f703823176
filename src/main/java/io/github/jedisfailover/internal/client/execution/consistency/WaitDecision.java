package io.github.jedisfailover.internal.client.execution.consistency;

import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Whether a read should still wait for a connection to the master. A negative answer is final. The
 * master may respond again a moment later, and the abandoned wait must not then count as an
 * exhausted pool. Not thread-safe.
 */
@NullMarked
public final class WaitDecision implements BooleanSupplier {
  private final BooleanSupplier isWorthWaiting;
  private boolean waits = true;

  public WaitDecision(BooleanSupplier isWorthWaiting) {
    this.isWorthWaiting = isWorthWaiting;
  }

  @Override
  public boolean getAsBoolean() {
    waits = waits && isWorthWaiting.getAsBoolean();
    return waits;
  }
}
