package io.github.jedisfailover.testsupport;

/** An adapter that provides the Redis operations of {@link Programs} through one client type. */
public interface Door {
  void set(String key, String value);

  String get(String key);

  void push(String queue, String job);

  /**
   * @return the next job, or {@code null} if the queue is empty
   */
  String pop(String queue);

  /** Tries to acquire a lock with {@code SET key value NX}. */
  boolean take(String lock);

  void delete(String key);

  /**
   * Decrements a counter in a transaction that uses {@code WATCH}.
   *
   * @return whether the transaction was executed
   */
  boolean countDown(String key);
}
