package io.github.jedisfailover.config;

import org.jspecify.annotations.NullMarked;

/** Which failures an acknowledged write survives. */
@NullMarked
public enum Durability {
  /**
   * A write waits for no replica, as in plain Redis. A failover can lose the most recent writes.
   */
  ASYNC,
  /**
   * With voters or Sentinels, protects against split brain. A client that is partitioned with the
   * old master stops acknowledging writes before a new master can be promoted. Writes that were
   * acknowledged until then and not replicated can still be lost. With node election, this value
   * means {@link #REPLICATED}.
   */
  FENCED,
  /**
   * The default. A write returns once enough replicas report its replication offset, and blocks
   * while too few can receive it. The user needs {@code +info} on every node. With three or more
   * nodes and node election or voters, the monitors promote a replica that has the write, so it
   * survives any single failure. {@link WhenUncertain} decides after several failures.
   */
  REPLICATED
}
