package io.github.jedisfailover.integration.spring;

import org.jspecify.annotations.NullMarked;

/**
 * Selects which of Spring Data's drivers a {@link FailoverConnectionFactory} imitates where they
 * differ.
 */
@NullMarked
public enum Compatibility {
  /** Results and exceptions are those of Spring's Jedis driver. This is the default. */
  JEDIS,

  /** Results and exceptions are those of Spring's Lettuce driver, which is Boot's default. */
  LETTUCE
}
