package io.github.jedisfailover.comparison.sentinel;

import java.time.Duration;

/** The writes of an application. Each write is one command that changes one key. */
enum Workload {
  /** Deletes a key with each write. */
  DRAIN(8_000),
  /** Adds a key with each write. */
  GROW(100),
  /** Alternately adds a key and deletes the oldest one. Most keys survive a scenario. */
  CHURN(2_000),
  /** Like {@link #CHURN}, but so few keys exist that all are replaced within two seconds. */
  QUEUE(20),
  /** Adds a key that expires with each write. The few initial keys do not expire. */
  EXPIRY(20),
  /** Adds a large value with each write, so that a server with a memory limit evicts keys. */
  EVICTION(20),
  /** Overwrites each of the initial keys once. */
  OVERWRITE(2_000);

  /** The time to live of the keys that {@link #EXPIRY} adds. */
  static final Duration TIME_TO_LIVE = Duration.ofSeconds(5);

  private static final String LARGE_VALUE = "x".repeat(20_000);

  private final int initialKeys;

  Workload(int initialKeys) {
    this.initialKeys = initialKeys;
  }

  /** Returns the number of keys that exist before the first write. */
  int initialKeys() {
    return initialKeys;
  }

  /** Returns the write that creates one of the initial keys. */
  static Write initial(int index) {
    return Write.set(key(index), "initial");
  }

  /** Returns the write with the given sequence number, which starts at 0. */
  Write write(int number) {
    return switch (this) {
      case DRAIN -> Write.delete(key(number));
      case GROW -> Write.set(key(initialKeys + number), "added");
      case CHURN, QUEUE ->
          number % 2 == 0
              ? Write.set(key(initialKeys + number / 2), "added")
              : Write.delete(key(number / 2));
      case EXPIRY -> new Write(key(initialKeys + number), "session", true);
      case EVICTION -> Write.set(key(initialKeys + number), LARGE_VALUE);
      case OVERWRITE -> Write.set(key(number), "overwritten");
    };
  }

  private static String key(int index) {
    return "key:" + index;
  }

  /**
   * A change of one key.
   *
   * @param value the new value, or {@code null} if the key is deleted
   * @param expires whether the key expires after {@link #TIME_TO_LIVE}
   */
  record Write(String key, String value, boolean expires) {
    static Write set(String key, String value) {
      return new Write(key, value, false);
    }

    static Write delete(String key) {
      return new Write(key, null, false);
    }

    boolean deletes() {
      return value == null;
    }
  }
}
