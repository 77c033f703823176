package io.github.jedisfailover.config;

import org.jspecify.annotations.NullMarked;

/**
 * What the monitors do when every available master may lack data. That is the case if a persistent
 * group could only continue with a node that started empty. With {@code copies}, it is also the
 * case if no replica is known to have all acknowledged writes.
 */
@NullMarked
public enum WhenUncertain {
  /**
   * Writes block until the nodes that may have the data answer again, or an operator chooses the
   * master. The node with the best data then becomes master. If several nodes have restarted, it
   * may lack acknowledged writes.
   */
  WAIT,
  /**
   * The best node that answers becomes master, even if it is empty. Data that it lacks are lost.
   */
  PROMOTE,
  /**
   * As {@link #WAIT}, but with {@code copies} only a replica that is known to have all acknowledged
   * writes becomes master. If there is none, as after a restart of all nodes, writes block until an
   * operator chooses the master.
   */
  STRICT
}
