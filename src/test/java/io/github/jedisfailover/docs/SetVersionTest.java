package io.github.jedisfailover.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code .ci/set-version} on a copy of the files that name the version. */
@Tag("slow")
class SetVersionTest {
  private static final String NEXT = "98.7.6-SNAPSHOT";
  private static final Pattern ARTIFACT_VERSION =
      Pattern.compile(
          "(?:jedis-failover[-:]|jedis-failover\\.version>|jedis-failover</artifactId>\\s*<version>)(\\d+\\.\\d+\\.\\d+(?:-SNAPSHOT)?)");

  @TempDir private Path copy;

  @BeforeEach
  void copyProject() throws IOException {
    for (String top :
        List.of("pom.xml", "README.md", "CHANGELOG.md", ".ci", "samples", "src/site/markdown")) {
      for (Path file : filesIn(Path.of(top))) {
        Files.createDirectories(copy.resolve(file).getParent());
        Files.copy(file, copy.resolve(file));
      }
    }
  }

  @Test
  void changesEveryVersionOfTheArtifactAndNothingElse() throws Exception {
    Map<Path, String> before = texts();
    String current =
        Pattern.compile("<revision>(.*)</revision>")
            .matcher(before.get(Path.of("pom.xml")))
            .results()
            .findFirst()
            .orElseThrow()
            .group(1);

    assertThat(setVersion(NEXT)).isZero();

    Map<Path, String> after = texts();
    assertThat(after.get(Path.of("pom.xml"))).contains("<revision>" + NEXT + "<");
    assertThat(after.get(Path.of("samples/kubernetes/redis/Chart.yaml")))
        .contains("\nversion: " + NEXT + "\n");
    assertThat(after.get(Path.of("CHANGELOG.md"))).isEqualTo(before.get(Path.of("CHANGELOG.md")));
    assertThat(
            after.values().stream()
                .flatMap(text -> ARTIFACT_VERSION.matcher(text).results())
                .map(found -> found.group(1)))
        .hasSizeGreaterThan(3)
        .containsOnly(NEXT);
    assertThat(setVersion(current)).isZero();
    assertThat(texts()).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "1.2", "v1.2.3", "1.2.3|x", "1.02.3"})
  void rejectsAnythingButAVersion(String argument) throws Exception {
    Map<Path, String> before = texts();

    assertThat(setVersion(argument)).isEqualTo(2);
    assertThat(texts()).isEqualTo(before);
  }

  private int setVersion(String version) throws IOException, InterruptedException {
    return new ProcessBuilder("bash", copy.resolve(".ci/set-version").toString(), version)
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .start()
        .waitFor();
  }

  private Map<Path, String> texts() throws IOException {
    Map<Path, String> texts = new TreeMap<>();
    for (Path file : filesIn(copy)) {
      texts.put(copy.relativize(file), Files.readString(file, StandardCharsets.ISO_8859_1));
    }
    return texts;
  }

  private static List<Path> filesIn(Path top) throws IOException {
    try (Stream<Path> all = Files.walk(top)) {
      return all.filter(Files::isRegularFile)
          .filter(file -> !top.relativize(file).toString().contains("/target/"))
          .toList();
    }
  }
}
