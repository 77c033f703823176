package io.github.jedisfailover.internal.client.execution.stats;

import org.jspecify.annotations.NullMarked;

/** Why the master has served a read whose policy prefers or permits replicas. */
@NullMarked
public enum MasterReadCause {
  NO_PROOF("no-proof"),
  NO_REPLICA("no-replica"),
  NO_WITNESS("no-witness"),
  SLOW_WITNESS("slow-witness");

  private final String tag;

  MasterReadCause(String tag) {
    this.tag = tag;
  }

  String tag() {
    return tag;
  }
}
