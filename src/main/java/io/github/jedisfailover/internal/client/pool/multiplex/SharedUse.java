package io.github.jedisfailover.internal.client.pool.multiplex;

import org.jspecify.annotations.NullMarked;

/** What a shared connection carries. A node has at most one connection for each use. */
@NullMarked
public enum SharedUse {
  /** Short reads, and short writes that do not wait for replicas. */
  GENERAL(""),

  /** Short writes that wait for replicas. Their {@code WAIT} would block other calls. */
  REPLICATED(" of replicated writes"),

  /**
   * Scripts that do not wait for replicas. Redis does not serve the connection of a slow script, so
   * other commands there would time out instead of getting {@code BUSY}.
   */
  SCRIPTS(" of scripts"),

  /** Scripts that wait for replicas. */
  REPLICATED_SCRIPTS(" of replicated scripts"),

  /**
   * Reads whose cost depends on the size of a collection. They must not run twice, whereas a quick
   * read abandons its connection at a silent replica or behind a large reply.
   */
  COLLECTIONS(" of collection reads");

  private final String suffix;

  SharedUse(String suffix) {
    this.suffix = suffix;
  }

  /** Returns whether each batch ends with {@code WAIT}. */
  public boolean waitsForReplicas() {
    return this == REPLICATED || this == REPLICATED_SCRIPTS;
  }

  /** Returns the connection's name in the dump. */
  public String label() {
    return "shared connection" + suffix;
  }
}
