package io.github.jedisfailover.config;

import org.jspecify.annotations.NullMarked;

/** Which failures an acknowledged write survives. */
@NullMarked
public enum Durability {
  /** Replication is asynchronous, as in plain Redis. A failover can lose the most recent writes. */
  ASYNC,
  /**
   * Protects against split brain. A client that is partitioned with the old master stops
   * acknowledging writes before a new master can be promoted. Writes that were acknowledged until
   * then and not replicated can still be lost.
   */
  FENCED,
  /**
   * A write survives any single failure. It is acknowledged only when enough replicas have it, and
   * the monitors promote a replica that has it. If more nodes fail at once, writes block by default
   * so that no acknowledged write is lost; see {@link WhenUncertain}.
   */
  REPLICATED
}
