package io.github.jedisfailover.integration.spring;

import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.Environment;

/**
 * Rejects properties files that begin with a byte-order mark or are in UTF-16, as some editors save
 * them. Spring Boot reads the mark as part of the first name, so that setting would be silently
 * ignored. In UTF-16 it finds the names, but values have a zero after each character.
 */
@NullMarked
final class MarkedProperties {
  /** The mark as Boot reads it, with one {@code char} per byte. */
  private static final String MARK = "\u00EF\u00BB\u00BF";

  private static final String ZERO = "\u0000";

  private MarkedProperties() {}

  /**
   * Checks all property sources.
   *
   * @throws IllegalStateException if a file's encoding hides one of this library's properties
   */
  static void refuseIn(Environment environment) {
    if (environment instanceof ConfigurableEnvironment known) {
      known.getPropertySources().stream()
          .filter(EnumerablePropertySource.class::isInstance)
          .map(EnumerablePropertySource.class::cast)
          .flatMap(source -> encodingProblem(source).stream())
          .findFirst()
          .ifPresent(
              text -> {
                throw new IllegalStateException(text);
              });
    }
  }

  private static Optional<String> encodingProblem(EnumerablePropertySource<?> source) {
    boolean utf16 =
        Stream.of(source.getPropertyNames())
            .filter(name -> name.indexOf(ZERO) >= 0)
            .anyMatch(name -> name.replace(ZERO, "").contains(JedisFailoverProperties.PREFIX));
    if (utf16) {
      return Optional.of(
          source.getName()
              + " is saved as UTF-16, which Spring Boot cannot read. Save it as UTF-8");
    }
    return Stream.of(source.getPropertyNames())
        .filter(name -> name.startsWith(MARK + JedisFailoverProperties.PREFIX))
        .findFirst()
        .map(
            name ->
                source.getName()
                    + " begins with a byte-order mark, so its first property, "
                    + name.substring(MARK.length())
                    + ", is not read. Save the file as UTF-8 without a byte-order mark");
  }
}
