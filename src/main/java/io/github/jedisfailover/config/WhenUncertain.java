package io.github.jedisfailover.config;

import org.jspecify.annotations.NullMarked;

/**
 * What the monitors do when every available master may lack data. That is the case if a persistent
 * group could only continue with a node that started empty. With {@code copies}, it is also the
 * case if too few replicas answer to prove that no acknowledged write is missing.
 */
@NullMarked
public enum WhenUncertain {
  /** Writes block until the nodes with the data are back, or an operator chooses the master. */
  WAIT,
  /**
   * The best node that answers becomes master, even if it is empty. Data that it lacks are lost.
   */
  PROMOTE
}
