package io.github.jedisfailover.integration.spring;

import java.nio.ByteBuffer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A write to a cache whose caller must not block.
 *
 * @param target the key, or the pattern of a clear
 * @param eviction replaces a put that is late, and is null for the other kinds
 */
@NullMarked
record CacheWrite(
    Kind kind, String cache, ByteBuffer target, Runnable command, @Nullable Runnable eviction) {
  /** A later kind succeeds in more situations than an earlier one. */
  enum Kind {
    /** A put that {@code cacheable-fallback} skips during an outage. */
    OPTIONAL_PUT,
    /** A put that waits for a master. Unlike an eviction, it fails if the memory is full. */
    PUT,
    EVICTION,
    CLEAR
  }

  /** Returns null if the write can affect any key of the cache. */
  @Nullable ByteBuffer key() {
    return kind == Kind.CLEAR ? null : target;
  }

  /** A write that could fail where the earlier one succeeds would leave a stale entry. */
  boolean replaces(CacheWrite earlier) {
    return target.equals(earlier.target) && kind.compareTo(earlier.kind) >= 0;
  }
}
