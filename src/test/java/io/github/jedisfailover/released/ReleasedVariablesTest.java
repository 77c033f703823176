package io.github.jedisfailover.released;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Builds can still configure the test kit with the released environment variables and system
 * properties.
 */
class ReleasedVariablesTest {
  private static final Pattern ASKED =
      Pattern.compile("System\\.get(?:env|Property)\\(\\s*\"([^\"]+)\"");
  private static final Pattern TEXT = Pattern.compile("\"([^\"\\s]+)\"");

  /** Names that belong to the JVM or the operating system. */
  private static final Pattern OTHERS = Pattern.compile("(java|os|user)\\..*|PATH");

  @Test
  void releasedNamesStillOccurInTheSource() throws IOException {
    Facts facts = new Facts();
    try (Stream<Path> files = Files.walk(Path.of("src", "main", "java"))) {
      for (String source :
          files.filter(Files::isRegularFile).map(ReleasedVariablesTest::text).toList()) {
        found(ASKED, source).filter(n -> !OTHERS.matcher(n).matches()).forEach(facts::add);
        found(TEXT, source).forEach(facts::imply); // the name may be in a constant
      }
    }
    ReleasedList.of("variables").check(facts);
  }

  private static Stream<String> found(Pattern pattern, String source) {
    return pattern.matcher(source).results().map(m -> m.group(1));
  }

  private static String text(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
