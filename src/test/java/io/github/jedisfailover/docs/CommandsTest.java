package io.github.jedisfailover.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every command that a reader may copy is run: by a test, or, if it is Maven's, by a script. */
class CommandsTest {
  private static final Pattern PROPERTY =
      Pattern.compile("(?<![\\w-])-D([\\w.-]+)=?(\"[^\"]*\"|'[^']*'|\\S*)");
  private static final Set<String> MAVENS_OWN =
      Set.of(
          "test",
          "it.test",
          "skipTests",
          "surefire.failIfNoSpecifiedTests",
          "maven.repo.local",
          "altDeploymentRepository");

  private final Set<String> commands = PageCommands.all();

  @Test
  void theyAreFound() {
    assertThat(commands).contains("mvn -q -Pdemo", "mvn verify").hasSizeGreaterThan(20);
  }

  /** Its profiles and tests exist, and some code reads each of its properties. */
  @Test
  void eachOfMavenNamesWhatExists() throws IOException {
    String pom = Files.readString(Path.of("pom.xml"));
    Set<String> read = ReadProperties.ofTestsAndPom();
    for (String command :
        commands.stream().filter(c -> c.contains("mvn ") || c.contains(".ci/")).toList()) {
      Matcher profile = Pattern.compile("-P(\\S+)").matcher(command);
      while (profile.find()) {
        assertThat(pom).as(command).contains("<id>" + profile.group(1) + "</id>");
      }
      Matcher property = PROPERTY.matcher(command);
      while (property.find()) {
        String value = property.group(2).replaceAll("[\"']", "");
        if (property.group(1).matches("(it\\.)?test")) {
          assertThat(testsNamed(value)).as(command).isTrue();
        } else if (!MAVENS_OWN.contains(property.group(1))) {
          assertThat(read)
              .as("properties that are read, for %s", command)
              .contains(property.group(1));
        }
      }
    }
  }

  /** {@code commands.txt} has a row for each; the test that it names runs those of its rows. */
  @Test
  void eachOtherIsRunByATest() throws IOException {
    List<DocumentedCommand> all = DocumentedCommand.all();
    assertThat(all).filteredOn(c -> c.test().isEmpty()).as("without a test").isEmpty();
    for (DocumentedCommand row : DocumentedCommand.rows()) {
      assertThat(all)
          .as("no page has it any more: %s", row)
          .anyMatch(c -> c.text().startsWith(row.text()));
    }
    String tests = sources(Path.of("src/test/java"));
    for (String test : all.stream().map(DocumentedCommand::test).distinct().toList()) {
      assertThat(tests).contains("DocumentedCommand.of(" + test + ".class)");
    }
  }

  private static boolean testsNamed(String names) throws IOException {
    for (String name : names.split(",")) {
      String file = name.equals("none") ? "*" : name.replaceAll("[#!].*", "");
      Pattern pattern = Pattern.compile(file.replace("*", ".*") + "\\.java");
      try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
        if (files.noneMatch(f -> pattern.matcher(f.getFileName().toString()).matches())) {
          return false;
        }
      }
    }
    return true;
  }

  private static String sources(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files
          .filter(f -> f.toString().endsWith(".java"))
          .map(CommandsTest::read)
          .collect(Collectors.joining("\n"));
    }
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
