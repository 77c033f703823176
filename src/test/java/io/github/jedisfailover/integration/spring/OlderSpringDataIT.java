package io.github.jedisfailover.integration.spring;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.testsupport.ChildJvm;
import java.io.File;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/**
 * Repeats the tests of the connection factory and the reactive cache on Boot 3.5, where Spring Data
 * needs a {@code Jedis} object. {@code -Dboot.version} selects another version.
 */
@Tag("spring")
class OlderSpringDataIT {
  private static final String TEST_LIBRARIES =
      "(junit|opentest4j|apiguardian|assertj|awaitility|hamcrest|caffeine|embedded-redis).*";

  private static final String VERSION = System.getProperty("boot.version", BootBuild.BOOT_3);

  @TempDir private Path directory;

  @Test
  void theFactoryPassesTheSameTests() throws Exception {
    run(
        VERSION,
        SpringTransactionsIT.class,
        StreamListenerIT.class,
        FactorySettingsIT.class,
        SpringRecipesIT.class);
  }

  @Test
  void theReactiveCachePassesTheSameTests() throws Exception {
    run(VERSION, ReactiveCacheIT.class, ReactiveCacheBacklogIT.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {BootBuild.BOOT_3, "4.0.0", BootBuild.BOOT_4})
  void theCacheWriterHasNoUnknownMethod(String version) throws Exception {
    run(version, CacheWriterMethodTest.class);
  }

  private void run(String version, Class<?>... classes) throws Exception {
    assumeTrue(SampleBuild.missing().isEmpty(), SampleBuild.missing());
    BootBuild boot =
        BootBuild.resolve(
            version,
            directory,
            "spring-boot-starter-data-redis",
            "spring-boot-starter-cache",
            "spring-boot-test");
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
        process.awaitExit(0);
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
