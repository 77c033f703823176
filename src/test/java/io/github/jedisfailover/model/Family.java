package io.github.jedisfailover.model;

import java.util.List;
import java.util.Locale;

/** The kinds of keys. The family of a key decides which model checks it. */
enum Family {
  COUNTER,
  HASH_COUNTER,
  SCORE,
  LIST,
  REGISTER,
  /** A key of any type that has no model. Only the comparison with plain Jedis checks its value. */
  SCRATCH,
  /** The one counter that all threads use. */
  SHARED_COUNTER,
  /** The one queue that all threads use. */
  SHARED_QUEUE,
  /** The command does not use its key. */
  NONE;

  /** The families whose keys belong to one thread. */
  static final List<Family> PRIVATE =
      List.of(COUNTER, HASH_COUNTER, SCORE, LIST, REGISTER, SCRATCH);

  static boolean isSharedKey(String key) {
    return key.startsWith("shared_");
  }

  /** Returns the beginning of this family's keys, which is the whole key if it is shared. */
  String keyPrefix(int phase) {
    return name().toLowerCase(Locale.ROOT) + ":p" + phase;
  }

  boolean isShared() {
    return this == SHARED_COUNTER || this == SHARED_QUEUE;
  }
}
