package io.github.jedisfailover.comparison.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.jedisfailover.comparison.sentinel.Testbed.Side;
import io.github.jedisfailover.testing.RedisBinary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Fails if the embedded monitors do worse than Redis Sentinel in a scenario: if they lose more
 * acknowledged writes, need an operator where Sentinel does not, or cause a clearly longer outage.
 *
 * <p>{@code -Dscenarios=all} or {@code -Dscenarios=1,9,27b} selects the scenarios. The server is
 * the one that {@link RedisBinary} finds, unless {@code -Dscenarios.server} is 6.2, 7.0, 8.0 or 8.1
 * (Valkey). The table is printed and written to {@code target/sentinel-comparison.md}. The logs of
 * each run are in {@code target/sentinel-comparison}.
 */
@Tag("alone") // The load of other tests would be measured as time without writes.
class SentinelComparisonIT {
  private static final String DEFAULT_SELECTION = "1,9,17";
  private static final int CONCURRENT_SCENARIOS = 3;
  private static final Path REPORT = Path.of("target", "sentinel-comparison.md");
  private static final Path LOGS = Path.of("target", "sentinel-comparison");

  /** Each side has its own threads and takes the scenarios in the same order. */
  private static final Map<Side, ExecutorService> THREADS =
      Map.of(
          Side.EMBEDDED, Executors.newFixedThreadPool(CONCURRENT_SCENARIOS),
          Side.SENTINEL, Executors.newFixedThreadPool(CONCURRENT_SCENARIOS));

  private static Testbed testbed;
  private static Table table;

  @BeforeAll
  static void findServers(@TempDir Path matrixFiles, @TempDir Path defaultFiles) {
    Map<Release, Path> releases = Release.available(matrixFiles);
    String version = System.getProperty("scenarios.server", "");
    if (version.isEmpty()) {
      RedisBinary server = RedisBinary.find(defaultFiles);
      testbed = new Testbed(server.path(), releases, LOGS);
      table = new Table(server.serverName() + " " + server.version());
    } else {
      Release release = Release.withVersion(version);
      assertThat(releases).as("the available releases").containsKey(release);
      testbed = new Testbed(releases.get(release), releases, LOGS);
      table = new Table(release.toString());
    }
  }

  @TestFactory
  List<DynamicTest> isNoWorseThanSentinel() {
    return Scenarios.select(System.getProperty("scenarios", DEFAULT_SELECTION)).stream()
        .map(SentinelComparisonIT::schedule)
        .toList();
  }

  private static DynamicTest schedule(Scenario scenario) {
    List<Release> missing = testbed.missingReleases(scenario);
    if (!missing.isEmpty()) {
      return dynamicTest(scenario.toString(), () -> skip(scenario, missing));
    }
    CompletableFuture<Comparison> result =
        submit(scenario, Side.EMBEDDED)
            .thenCombine(
                submit(scenario, Side.SENTINEL),
                (embedded, sentinel) -> new Comparison(scenario.id(), embedded, sentinel));
    return dynamicTest(scenario.toString(), () -> check(scenario, result));
  }

  private static CompletableFuture<Outcome> submit(Scenario scenario, Side side) {
    return CompletableFuture.supplyAsync(() -> testbed.run(scenario, side), THREADS.get(side));
  }

  private static void skip(Scenario scenario, List<Release> missing) {
    String reason = "skipped: " + missing + " not available";
    table.addWithoutResult(scenario, reason);
    abort(reason);
  }

  private static void check(Scenario scenario, CompletableFuture<Comparison> result) {
    Comparison comparison;
    try {
      comparison = result.join();
    } catch (CompletionException e) {
      table.addWithoutResult(scenario, "ERROR: " + e.getCause());
      throw e;
    }
    table.add(scenario, comparison);
    assertThat(comparison.fails())
        .withFailMessage("%s in %s; the logs are in %s", comparison.verdict(), comparison, LOGS)
        .isFalse();
  }

  @AfterAll
  static void report() throws IOException {
    THREADS.values().forEach(ExecutorService::shutdownNow);
    if (table != null) {
      String markdown = table.toMarkdown();
      System.out.println("\n" + markdown);
      Files.createDirectories(REPORT.getParent());
      Files.writeString(REPORT, markdown);
    }
  }
}
