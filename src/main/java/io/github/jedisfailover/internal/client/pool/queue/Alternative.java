package io.github.jedisfailover.internal.client.pool.queue;

import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Lets a caller leave the queue for another connection that becomes ready. As the caller's test
 * whether to keep waiting, it is repeated more often than others. Not thread-safe.
 */
@NullMarked
public final class Alternative implements BooleanSupplier {
  private final BooleanSupplier isReady;
  private final @Nullable BooleanSupplier worth;
  private boolean taken;

  /**
   * @param worth the caller's own test whether to keep waiting, which takes precedence
   */
  public Alternative(BooleanSupplier isReady, @Nullable BooleanSupplier worth) {
    this.isReady = isReady;
    this.worth = worth;
  }

  /** Returns whether the caller keeps waiting. */
  @Override
  public boolean getAsBoolean() {
    if (taken || worth != null && !worth.getAsBoolean()) {
      return false;
    }
    taken = isReady.getAsBoolean();
    return !taken;
  }

  public boolean isTaken() {
    return taken;
  }
}
