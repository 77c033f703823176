package io.github.jedisfailover.internal.client.touch;

import io.github.jedisfailover.internal.base.text.NodeInfo;
import org.jspecify.annotations.NullMarked;

/** How a master's eviction depends on reads. */
@NullMarked
enum Eviction {
  /** The master evicts nothing, or chooses keys by chance, TTL or time of modification. */
  IGNORES_READS(0),
  /** Only the time of the last read counts. */
  LRU(1),
  /** Each read may raise a logarithmic counter. */
  LFU(PendingKeys.MAX_READS);

  /** How often one batch names a key at most. */
  final int touchesPerKey;

  Eviction(int touchesPerKey) {
    this.touchesPerKey = touchesPerKey;
  }

  /** Reads the reply to {@code INFO memory}. */
  static Eviction of(NodeInfo memory) {
    String policy = memory.field("maxmemory_policy");
    if (memory.number("maxmemory").orElse(0) == 0) {
      return IGNORES_READS;
    } else if (policy.endsWith("-lru")) {
      return LRU;
    }
    return policy.endsWith("-lfu") ? LFU : IGNORES_READS;
  }
}
