package io.github.jedisfailover.integration.spring;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.testsupport.ChildJvm;
import java.io.File;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Runs test classes in new JVMs, on a version of Spring Boot and the Jedis that it manages. */
final class BootTests {
  private static final String TEST_LIBRARIES =
      "(junit|opentest4j|apiguardian|assertj|awaitility|hamcrest|caffeine|embedded-redis).*";

  private static final List<String> STARTERS =
      List.of(
          "spring-boot-starter-data-redis",
          "spring-boot-starter-cache",
          "spring-boot-starter-actuator",
          "spring-boot-test");
  private static final Duration LIMIT = Duration.ofMinutes(10);

  private BootTests() {}

  static void run(Path directory, String version, Class<?>... classes) throws Exception {
    run(directory, version, List.of(), classes);
  }

  /**
   * @param more further dependencies
   */
  static void run(Path directory, String version, List<String> more, Class<?>... classes)
      throws Exception {
    assumeTrue(SampleBuild.missing().isEmpty(), SampleBuild.missing());
    BootBuild boot =
        BootBuild.resolve(
            version,
            directory,
            Stream.concat(STARTERS.stream(), more.stream()).toArray(String[]::new));
    String classPath =
        Stream.concat(
                Stream.of(
                    boot.classPath(),
                    Path.of("target", "test-classes").toAbsolutePath().toString()),
                Stream.of(ChildJvm.classPath().split(File.pathSeparator))
                    .filter(jar -> new File(jar).getName().matches(TEST_LIBRARIES)))
            .collect(Collectors.joining(File.pathSeparator));
    for (Class<?> tests : classes) {
      try (BootProcess process =
          new BootBuild(directory, classPath).start(Launcher.class.getName(), tests.getName())) {
        process.awaitExit(0, LIMIT);
      }
    }
  }

  /** Runs one test class, and exits with 0 if it passes. */
  static final class Launcher {
    public static void main(String[] arguments) {
      var listener = new SummaryGeneratingListener();
      LauncherFactory.create()
          .execute(
              LauncherDiscoveryRequestBuilder.request()
                  .selectors(DiscoverySelectors.selectClass(arguments[0]))
                  .build(),
              listener);
      var summary = listener.getSummary();
      summary.printFailuresTo(new PrintWriter(System.out, true, StandardCharsets.UTF_8));
      System.exit(
          summary.getTotalFailureCount() == 0 && summary.getTestsSucceededCount() > 0 ? 0 : 1);
    }
  }
}
