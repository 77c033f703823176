package io.github.jedisfailover.internal.program.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.testsupport.BuiltJars;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the build has put where. */
class PackagedJarsIT {
  private static final String CLIENT = "io/github/jedisfailover/internal/client/";
  private static final String PROGRAMS = "io/github/jedisfailover/internal/program/";
  private static final String PROCESS = PROGRAMS + "sentinel/";
  private static final String CLI = PROGRAMS + "cli/";
  private static final String PROVIDER = "META-INF/services/org.slf4j.spi.SLF4JServiceProvider";

  /** With this end of its name, and no longer classifier. */
  private static JarFile jar(String end) throws IOException {
    return new JarFile(BuiltJars.endingWith(end).toFile());
  }

  @Test
  void theProgramRunsWithoutItsLauncher() throws Exception {
    String file;
    try (JarFile jar = jar("-sentinel.jar")) {
      file = jar.getName();
    }
    Process version = new ProcessBuilder("java", "-jar", file, "-v").start();
    assertThat(version.inputReader().readLine()).startsWith("Redis server v=");
    assertThat(version.waitFor()).isZero();
  }

  private static List<String> names(JarFile jar) {
    return jar.stream().map(e -> e.getName()).toList();
  }

  @Test
  void theLibraryHasNeitherTheProcessNorALogProvider() throws IOException {
    try (JarFile jar = jar(".jar")) {
      assertThat(names(jar))
          .contains("io/github/jedisfailover/RedisFailoverClient.class")
          .anyMatch(n -> n.startsWith(CLIENT))
          .noneMatch(n -> n.startsWith(PROGRAMS) || n.startsWith("picocli/"))
          .doesNotContain(PROVIDER);
    }
  }

  @Test
  void theProgramHasWhatItNeedsAndNoMore() throws IOException {
    try (JarFile jar = jar("-sentinel.jar")) {
      assertThat(jar.getManifest().getMainAttributes().getValue("Main-Class"))
          .isEqualTo("io.github.jedisfailover.internal.program.sentinel.Main");
      assertThat(new String(jar.getInputStream(jar.getEntry(PROVIDER)).readAllBytes()).trim())
          .isEqualTo("io.github.jedisfailover.internal.program.sentinel.log.SentinelLogProvider");
      assertThat(names(jar))
          .contains(PROCESS + "Main.class", "redis/clients/jedis/Connection.class")
          .noneMatch(n -> n.startsWith("io/github/resilience4j/"))
          .noneMatch(n -> n.startsWith(CLIENT))
          .noneMatch(n -> n.startsWith("META-INF/versions/"));
    }
  }

  @Test
  void theCommandLineHasTheLibraryAndOnlyTheLogOfTheStandaloneMonitor() throws IOException {
    try (JarFile jar = jar("-cli.jar")) {
      assertThat(jar.getManifest().getMainAttributes().getValue("Main-Class"))
          .isEqualTo("io.github.jedisfailover.internal.program.cli.Main");
      assertThat(names(jar))
          .contains(CLI + "Main.class", "picocli/CommandLine.class")
          .contains("io/github/jedisfailover/RedisFailoverClient.class")
          .doesNotContain(PROVIDER)
          .noneMatch(n -> n.matches(PROCESS + "(?!log/).+"))
          .noneMatch(n -> n.matches("io/github/jedisfailover/integration/(?!micrometer/).+"));
    }
  }

  @Test
  void eachJarHasItsLicence() throws IOException {
    for (String end : List.of(".jar", "-sources.jar", "-sentinel.jar", "-cli.jar")) {
      try (JarFile jar = jar(end)) {
        assertThat(names(jar)).as(end).contains("META-INF/LICENSE");
      }
    }
  }

  /** What a jar carries of others is named in it, with whose it is. */
  @ParameterizedTest
  @ValueSource(strings = {"sentinel", "cli"})
  void theLibrariesInAProgramAreNamed(String program) throws IOException {
    String notices;
    try (JarFile jar = jar("-" + program + ".jar")) {
      JarEntry file = jar.getJarEntry("META-INF/THIRD-PARTY.txt");
      notices = new String(jar.getInputStream(file).readAllBytes(), StandardCharsets.UTF_8);
    }
    String assembly = Files.readString(Path.of("src", "assembly", program + ".xml"));
    Matcher library = Pattern.compile("<include>([\\w.]+):([\\w*-]+)</include>").matcher(assembly);
    while (library.find()) {
      String group = library.group(1);
      String name = library.group(2).replace("*", group.substring(group.lastIndexOf('.') + 1));
      assertThat(notices).containsPattern("(?m)^  " + name + " +\\w");
    }
  }
}
