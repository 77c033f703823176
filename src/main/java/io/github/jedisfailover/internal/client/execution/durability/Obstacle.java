package io.github.jedisfailover.internal.client.execution.durability;

import org.jspecify.annotations.NullMarked;

/**
 * Why a write would not be durable now.
 *
 * @param text the reason, for messages only
 */
@NullMarked
public record Obstacle(Kind kind, String text) {
  /** What ends an obstacle. */
  public enum Kind {
    /** It may end at any moment, so a write waits. */
    TEMPORARY,
    /** It may end at any moment, but {@code copyTimeout} or a lasting refusal ends the wait. */
    TIMED_OUT,
    /** A setting of the client or the monitors must change. */
    CONFIGURATION,
    /** The client's user needs another ACL permission. */
    PERMISSION
  }

  static Obstacle temporary(String text) {
    return new Obstacle(Kind.TEMPORARY, text);
  }

  /** Whether waiting cannot help. */
  public boolean isPermanent() {
    return kind != Kind.TEMPORARY;
  }
}
