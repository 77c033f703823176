package io.github.jedisfailover.internal.client.execution.failure;

import org.jspecify.annotations.NullMarked;

/** Classifies what a failed attempt says about its node. */
@NullMarked
public enum NodeFault {
  /** The connection broke or could not be opened, or the node has lost its role. */
  GONE(true, true),
  /** The node timed out, or replied that it is busy or loading its data. */
  SLOW(true, true),
  /** The client's pool is exhausted, which says nothing about the node. */
  FULL(false, false),
  /** The command or the caller's code failed, or the caller was interrupted. */
  OWN(false, false);

  /** Whether the failure counts for the circuit breaker of a replica. */
  public final boolean trips;

  /** Whether the topology source should check the node. */
  public final boolean hints;

  NodeFault(boolean trips, boolean hints) {
    this.trips = trips;
    this.hints = hints;
  }
}
