package io.github.jedisfailover.released;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Builds that tell the test kit something by variables and system properties go on doing so. */
class ReleasedVariablesTest {
  private static final Pattern ASKED =
      Pattern.compile("System\\.get(?:env|Property)\\(\\s*\"([^\"]+)\"");
  private static final Pattern TEXT = Pattern.compile("\"([^\"\\s]+)\"");

  /** Those of the JVM and of the system. */
  private static final Pattern OTHERS = Pattern.compile("(java|os|user)\\..*|PATH");

  @Test
  void areAskedFor() throws IOException {
    Facts facts = new Facts();
    try (Stream<Path> files = Files.walk(Path.of("src", "main", "java"))) {
      for (String source :
          files.filter(Files::isRegularFile).map(ReleasedVariablesTest::text).toList()) {
        found(ASKED, source).filter(n -> !OTHERS.matcher(n).matches()).forEach(facts::add);
        found(TEXT, source).forEach(facts::imply); // it may be asked for by way of a constant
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
