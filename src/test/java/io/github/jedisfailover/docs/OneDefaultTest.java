package io.github.jedisfailover.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The manual, the samples and the generated files describe one product, which needs no preset. */
class OneDefaultTest {
  private static final Pattern PRESET = Pattern.compile("(?i)preset");
  private static final Pattern PRESET_IN_JAVADOC = Pattern.compile("^\\s*\\*.*\\.preset\\(Preset");
  private static final Path CONFIGURATION = Path.of("src/site/markdown/configuration.md");
  private static final String ITS_SECTION =
      "(?s)<a id=\"presets\"></a>\n\n## Presets\n.*?(?=\n## )";

  /** The templates of {@code init} are in {@code src/main/resources}. */
  @ParameterizedTest
  @ValueSource(strings = {"README.md", "src/site", "samples", "src/main/resources"})
  void onlyTheSectionOnPresetsNamesOne(String root) throws IOException {
    assertThat(linesWith(PRESET, root)).isEmpty();
  }

  @Test
  void noJavadocExampleSetsAPreset() throws IOException {
    assertThat(linesWith(PRESET_IN_JAVADOC, "src/main/java")).isEmpty();
  }

  private static List<String> linesWith(Pattern pattern, String root) throws IOException {
    List<String> found = new ArrayList<>();
    for (Path file : files(root)) {
      // This charset also reads the images.
      String text = Files.readString(file, StandardCharsets.ISO_8859_1).replace("\r\n", "\n");
      (file.equals(CONFIGURATION) ? text.replaceFirst(ITS_SECTION, "") : text)
          .lines()
          .filter(pattern.asPredicate())
          .forEach(line -> found.add(file + ": " + line));
    }
    return found;
  }

  private static List<Path> files(String root) throws IOException {
    try (Stream<Path> tree = Files.walk(Path.of(root))) {
      List<Path> files =
          tree.filter(Files::isRegularFile)
              .filter(file -> !file.startsWith("samples/spring-boot/target"))
              .toList();
      assertThat(files).isNotEmpty();
      return files;
    }
  }
}
