package io.github.jedisfailover.topology;

import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/**
 * The durability guarantee that the monitors give for writes that replicas have acknowledged.
 *
 * @param copies the number of replicas that must acknowledge a write for it to survive a failover;
 *     0 if the monitors give no guarantee
 * @param obstacle why the guarantee does not hold at the moment, as text for messages; empty if it
 *     holds
 */
@NullMarked
public record WritePromise(int copies, String obstacle) {
  /**
   * No guarantee: the monitors promote a replica without regard to acknowledgements. A replicated
   * write fails at once. A source that does not know the setting yet returns another obstacle, and
   * the write then waits.
   */
  public static final WritePromise NONE =
      new WritePromise(0, "'copies' is not set on the monitors");

  /**
   * Creates a guarantee.
   *
   * @param copies the number of replicas that must acknowledge a write
   * @param obstacle why the guarantee does not hold at the moment; must not be {@code null}
   */
  public WritePromise {
    Objects.requireNonNull(obstacle, "obstacle");
  }

  /**
   * Returns whether a write that {@code copies} replicas acknowledge now survives a failover.
   *
   * @return {@code false} if {@code copies} is 0 or there is an obstacle
   */
  public boolean holds() {
    return copies > 0 && obstacle.isEmpty();
  }
}
