package io.github.jedisfailover.testsupport;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/** Finds the programs that are installed on the PATH. */
public final class SearchPath {
  private SearchPath() {}

  public static Optional<Path> find(String program) {
    return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
        .filter(directory -> !directory.isEmpty())
        .map(directory -> Path.of(directory, program))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /** Skips the test if the program is not installed. */
  public static void assumeInstalled(String program) {
    assumeTrue(find(program).isPresent(), "skipped: " + program + " is not on the PATH");
  }
}
