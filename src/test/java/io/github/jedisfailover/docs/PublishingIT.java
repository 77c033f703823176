package io.github.jedisfailover.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.integration.spring.SampleBuild;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the manual's command that deploys a fixed version, with a directory as the repository. */
@Tag("programs")
class PublishingIT {
  private static final String VERSION = "1.2.3-team.4";
  private static final String PATH = "io/github/jedisfailover/jedis-failover/" + VERSION;
  private static final String JAVA =
      Path.of(System.getProperty("java.home"), "bin", "java").toString();

  @TempDir private static Path repository;
  private static Publication deployed;
  private static String changesBefore;

  @BeforeAll
  static void publish() throws IOException, InterruptedException {
    assumeTrue(SampleBuild.missing().isEmpty(), SampleBuild.missing());
    List<String> commands =
        PageCommands.all().stream().filter(c -> c.startsWith("mvn -Ppublish ")).toList();
    assertThat(commands).hasSize(1);
    List<String> arguments = new ArrayList<>();
    for (String word : commands.get(0).substring("mvn ".length()).split(" ")) {
      arguments.add(
          word.replace("VERSION", VERSION).replace("ID::URL", "team::" + repository.toUri()));
    }
    arguments.add("-Dmaven.repo.local=" + System.getProperty("build.repository"));
    changesBefore = changes();
    SampleBuild.maven(arguments.toArray(String[]::new));
    deployed = new Publication(repository.resolve(PATH), VERSION);
  }

  @Test
  void theRepositoryHasAllFilesOfThatVersion() throws IOException {
    for (String classifier : List.of("", "-sources", "-javadoc", "-cli", "-sentinel")) {
      assertThat(deployed.file(classifier + ".jar")).isNotEmptyFile();
    }
    deployed.assertDescribed();
  }

  @Test
  void theLibraryNamesThatVersion() throws IOException {
    String directory = "META-INF/maven/io.github.jedisfailover/jedis-failover/";
    try (JarFile jar = new JarFile(deployed.file(".jar").toFile())) {
      assertThat(jar.getInputStream(jar.getEntry(directory + "pom.properties")))
          .asString(StandardCharsets.UTF_8)
          .contains("version=" + VERSION);
      assertThat(jar.getInputStream(jar.getEntry(directory + "pom.xml")))
          .hasBinaryContent(Files.readAllBytes(deployed.file(".pom")));
    }
  }

  @Test
  void theProgramsPrintThatVersion() throws IOException, InterruptedException {
    assertThat(output(JAVA, "-jar", deployed.file("-cli.jar").toString(), "--version"))
        .startsWith("jedis-failover " + VERSION + " (commit ");
    assertThat(output(JAVA, "-jar", deployed.file("-sentinel.jar").toString(), "--version"))
        .contains(VERSION);
    assertThat(output("target/publish/jedis-failover-sentinel", "--version")).contains(VERSION);
  }

  @Test
  void theCheckoutAndItsOtherBuildsAreUnchanged() throws IOException, InterruptedException {
    assertThat(changes()).isEqualTo(changesBefore);
    try (Stream<Path> files = Files.list(Path.of("target"))) {
      assertThat(files).noneMatch(f -> f.getFileName().toString().contains(VERSION));
    }
  }

  private static String changes() throws IOException, InterruptedException {
    return Files.exists(Path.of(".git")) ? output("git", "status", "--porcelain") : "";
  }

  private static String output(String... command) throws IOException, InterruptedException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    try {
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(process.waitFor()).as(output).isZero();
      return output;
    } finally {
      process.destroyForcibly();
    }
  }
}
