package io.github.jedisfailover.internal.base.jedis;

import org.jspecify.annotations.NullMarked;

/**
 * Defers the check of an upcast until it runs. The JVM verifies all methods of a class before it
 * runs the first one, and an upcast that an old Jedis does not support would fail there, before
 * {@link JedisVersion#check()} can name the remedy.
 */
@NullMarked
public final class LateCast {
  private LateCast() {}

  /** Returns the value. Name {@code T} at the call, so that the compiler casts to that type. */
  public static <T> T to(T value) {
    return value;
  }
}
