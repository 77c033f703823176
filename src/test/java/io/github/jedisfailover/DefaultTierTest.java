package io.github.jedisfailover;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Integration tests of the default tier must not depend on the machine's speed or setup. */
class DefaultTierTest {
  private static final Pattern FORBIDDEN =
      Pattern.compile(
          "\\b(Partition|partitions\\(|DurableStage|ChildJvm|VoterJvms|ProcessBuilder|RealSentinel"
              + "|nanoTime|currentTimeMillis|longestMillis|sleep\\(|127\\.(?!0\\.0\\.1\\b))|\"/proc");

  @Test
  void classesWithQuickTestsNeedNoClockFirewallProgramOrSecondAddress() throws IOException {
    List<Path> quick = new ArrayList<>();
    try (Stream<Path> files = Files.walk(Path.of("src", "test", "java"))) {
      for (Path file : files.filter(f -> f.toString().endsWith("IT.java")).toList()) {
        String source = Files.readString(file);
        if (source.contains("@Tag(\"quick\")")) {
          quick.add(file);
          assertThat(source.lines().filter(FORBIDDEN.asPredicate())).as("%s", file).isEmpty();
        }
      }
    }
    assertThat(quick).isNotEmpty();
  }
}
