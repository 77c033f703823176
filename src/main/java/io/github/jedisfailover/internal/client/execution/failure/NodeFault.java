package io.github.jedisfailover.internal.client.execution.failure;

import org.jspecify.annotations.NullMarked;

/** Why an attempt failed, as far as the node is concerned: four failures, kept apart. */
@NullMarked
public enum NodeFault {
  /** The connection broke, none could be made, or the node has lost its role. */
  GONE(true, true),
  /** No answer in time, or one that there is no time: it runs something long, or loads its data. */
  SLOW(true, true),
  /** All our own connections are in use; of the node that says nothing. */
  FULL(false, false),
  /** The node has answered, or was not asked: what failed is the command, or the caller's code. */
  OWN(false, false);

  /** Whether reads are kept away from a replica for a while. */
  public final boolean trips;

  /** Whether the topology is to look at the node. */
  public final boolean hints;

  NodeFault(boolean trips, boolean hints) {
    this.trips = trips;
    this.hints = hints;
  }
}
