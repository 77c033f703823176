package io.github.jedisfailover.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.docs.PageCommands.Block;
import io.github.jedisfailover.testing.RedisBinary;
import io.github.jedisfailover.testsupport.BuiltJars;
import java.io.File;
import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The packaged jar as a module, with the examples of the manual. */
@Tag("programs")
class ModulePathIT {
  private static final String MODULE = "io.github.jedisfailover";
  private static final String REQUIRED =
      "(jedis|redis-authx-core|commons-pool2|resilience4j-\\w+|slf4j-api|gson|json)-\\d.*\\.jar";

  /** Runs the test class that its argument names, as a build tool does. */
  private static final String RUNNER =
      """
      import org.junit.platform.engine.discovery.DiscoverySelectors;
      import org.junit.platform.launcher.core.*;
      import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
      public class Runner {
        public static void main(String[] arguments) {
          var listener = new SummaryGeneratingListener();
          var request = LauncherDiscoveryRequestBuilder.request()
              .selectors(DiscoverySelectors.selectClass(arguments[0]));
          LauncherFactory.create().execute(request.build(), listener);
          listener.getSummary().getFailures().forEach(f -> f.getException().printStackTrace());
          System.out.println("passed: " + listener.getSummary().getTestsSucceededCount());
        }
      }
      """;

  @TempDir private Path directory;

  @Test
  void itExportsTheApiAndNothingElse() throws IOException {
    ModuleDescriptor module = ModuleFinder.of(jar()).find(MODULE).orElseThrow().descriptor();

    assertThat(module.isAutomatic()).isFalse();
    assertThat(module.exports().stream().map(ModuleDescriptor.Exports::source))
        .containsExactlyInAnyOrderElementsOf(
            module.packages().stream().filter(p -> !p.contains(".internal")).toList());
  }

  @Test
  void helloRunsWithoutFurtherOptions() throws Exception {
    Path descriptor = write("module-info.java", example("module app {").text());
    Path hello = write("Hello.java", "package app;" + example("class Hello").text());
    String classes = directory.resolve("classes").toString();

    run("javac", "-p", modulePath(), "-d", classes, descriptor.toString(), hello.toString());

    assertThat(
            run("java", "-p", modulePath() + File.pathSeparator + classes, "-m", "app/app.Hello"))
        .contains("still here");
  }

  /**
   * Surefire puts JUnit on the class path, and the modules that the application needs on the module
   * path.
   */
  @Test
  void theAnnotationOfTheTestKitFindsJUnitOnTheClassPath() throws Exception {
    Block block = example("@WithReplicatedRedis(");
    assertThat(PageJava.compile(List.of(block), directory).errors()).isEmpty();
    String junit =
        join(classPath().filter(p -> p.toString().matches(".*(junit|opentest4j).*\\.jar")));
    String classPath = junit + File.pathSeparator + directory;
    Path runner = write("Runner.java", RUNNER);
    run("javac", "-cp", classPath, runner.toString());

    assertThat(
            run(
                "java",
                "-p",
                modulePath(),
                "--add-modules",
                MODULE,
                "-cp",
                classPath,
                "Runner",
                PageJava.classOf(block)))
        .contains("passed: 1");
  }

  private static Block example(String text) {
    return PageCommands.blocks().stream()
        .filter(b -> b.text().contains(text))
        .findFirst()
        .orElseThrow();
  }

  private Path write(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text);
  }

  private static Path jar() {
    return BuiltJars.endingWith(".jar");
  }

  private static String modulePath() throws IOException {
    Stream<Path> required = classPath().filter(p -> p.getFileName().toString().matches(REQUIRED));
    return join(Stream.concat(Stream.of(jar()), required));
  }

  private static Stream<Path> classPath() {
    return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
        .map(Path::of);
  }

  private static String join(Stream<Path> paths) {
    return paths.map(Path::toString).collect(Collectors.joining(File.pathSeparator));
  }

  private String run(String tool, String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(arguments));
    String forJvm = tool.equals("java") ? "" : "-J";
    command.addAll(0, List.of(forJvm + "-XX:TieredStopAtLevel=1", forJvm + "-XX:+UseSerialGC"));
    command.add(0, Path.of(System.getProperty("java.home"), "bin", tool).toString());
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    // The child lacks optional libraries such as embedded-redis.
    builder
        .environment()
        .put(
            "REDIS_SERVER",
            RedisBinary.find(Files.createTempDirectory(directory, "server")).path().toString());
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }
}
