package io.github.jedisfailover.comparison.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.DynamicContainer.dynamicContainer;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.jedisfailover.comparison.sentinel.Testbed.Side;
import io.github.jedisfailover.testing.RedisBinary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Fails if voters do worse than Redis Sentinel in a scenario, or node election does worse than
 * voters: if they lose more acknowledged writes, need an operator where the other side does not, or
 * cause a clearly longer outage.
 *
 * <ul>
 *   <li>By default a few scenarios of both comparisons run.
 *   <li>{@code -Dscenarios=all} or {@code -Dscenarios=1,9,27b} selects scenarios of the comparison
 *       with Sentinel, or of the other one with {@code -Dscenarios.election=nodes}.
 *   <li>{@code -Dscenarios.parallel=N} runs N scenarios at a time instead of three.
 *   <li>The server is the one that {@link RedisBinary} finds, unless {@code -Dscenarios.server} is
 *       6.2, 7.0, 8.0 or 8.1 (Valkey).
 * </ul>
 *
 * <p>The tables are printed, and written to {@code target/sentinel-comparison.md} and {@code
 * target/election-comparison.md}. The logs of each run are in {@code target/sentinel-comparison}.
 */
@Tag("alone") // The load of other tests would be measured as time without writes.
@Tag("deploy")
class SentinelComparisonIT {
  private static final String DEFAULT_SELECTION = "1,9,17";

  /** These scenarios share the voters' runs with the default selection. */
  private static final String DEFAULT_ELECTION_SELECTION = "9,17";

  private static final int CONCURRENT_SCENARIOS = Integer.getInteger("scenarios.parallel", 3);
  private static final Path LOGS = Path.of("target", "sentinel-comparison");

  /** Each side has its own threads and takes the scenarios in the same order. */
  private static final Map<Side, ExecutorService> THREADS = new EnumMap<>(Side.class);

  private static final Map<String, CompletableFuture<Outcome>> RUNS = new HashMap<>();
  private static final Map<Pairing, Table> TABLES = new LinkedHashMap<>();

  private static Testbed testbed;
  private static String server;

  @BeforeAll
  static void findServers(@TempDir Path matrixFiles, @TempDir Path defaultFiles) {
    Map<Release, Path> releases = Release.available(matrixFiles);
    String version = System.getProperty("scenarios.server", "");
    if (version.isEmpty()) {
      RedisBinary binary = RedisBinary.find(defaultFiles);
      testbed = new Testbed(binary.path(), releases, LOGS);
      server = binary.serverName() + " " + binary.version();
    } else {
      Release release = Release.withVersion(version);
      assertThat(releases).as("the available releases").containsKey(release);
      testbed = new Testbed(releases.get(release), releases, LOGS);
      server = release.toString();
    }
  }

  @TestFactory
  List<DynamicNode> isNoWorseThanTheReference() {
    String selection = System.getProperty("scenarios");
    String election = System.getProperty("scenarios.election");
    if (election != null) {
      assertThat(election).as("scenarios.election").isEqualTo("nodes");
      return List.of(
          schedule(
              Pairing.ELECTION_AND_VOTERS,
              selection == null ? DEFAULT_ELECTION_SELECTION : selection));
    }
    return selection != null
        ? List.of(schedule(Pairing.VOTERS_AND_SENTINEL, selection))
        : List.of(
            schedule(Pairing.VOTERS_AND_SENTINEL, DEFAULT_SELECTION),
            schedule(Pairing.ELECTION_AND_VOTERS, DEFAULT_ELECTION_SELECTION));
  }

  private static DynamicNode schedule(Pairing pairing, String selection) {
    TABLES.put(pairing, new Table(pairing, server));
    return dynamicContainer(
        pairing.name(),
        Scenarios.select(selection).stream().map(scenario -> schedule(pairing, scenario)).toList());
  }

  private static DynamicTest schedule(Pairing pairing, Scenario scenario) {
    Table table = TABLES.get(pairing);
    List<Release> missing = testbed.missingReleases(scenario);
    if (!missing.isEmpty()) {
      return dynamicTest(scenario.toString(), () -> skip(table, scenario, missing));
    }
    CompletableFuture<Comparison> result =
        submit(scenario, pairing.subject(), pairing.fewestNodes())
            .thenCombine(
                submit(scenario, pairing.reference(), pairing.fewestNodes()),
                (subject, reference) -> new Comparison(pairing, scenario.id(), subject, reference));
    return dynamicTest(scenario.toString(), () -> check(table, scenario, result));
  }

  private static CompletableFuture<Outcome> submit(Scenario scenario, Side side, int fewestNodes) {
    ExecutorService threads =
        THREADS.computeIfAbsent(side, any -> Executors.newFixedThreadPool(CONCURRENT_SCENARIOS));
    return RUNS.computeIfAbsent(
        Testbed.runName(scenario, side, fewestNodes),
        name ->
            CompletableFuture.supplyAsync(() -> testbed.run(scenario, side, fewestNodes), threads));
  }

  private static void skip(Table table, Scenario scenario, List<Release> missing) {
    String reason = "skipped: " + missing + " not available";
    table.addWithoutResult(scenario, reason);
    abort(reason);
  }

  private static void check(Table table, Scenario scenario, CompletableFuture<Comparison> result) {
    Comparison comparison;
    try {
      comparison = result.join();
    } catch (CompletionException e) {
      table.addWithoutResult(scenario, "ERROR: " + e.getCause());
      throw e;
    }
    table.add(scenario, comparison);
    assertThat(comparison.fails())
        .withFailMessage(
            "%s in scenario %s, with %s against %s; the logs are in %s",
            comparison.verdict(), scenario.id(), comparison.subject(), comparison.reference(), LOGS)
        .isFalse();
  }

  @AfterAll
  static void report() throws IOException {
    THREADS.values().forEach(ExecutorService::shutdownNow);
    for (Map.Entry<Pairing, Table> entry : TABLES.entrySet()) {
      String markdown = entry.getValue().toMarkdown();
      System.out.println("\n" + markdown);
      Files.createDirectories(LOGS.getParent());
      Files.writeString(LOGS.resolveSibling(entry.getKey().name() + ".md"), markdown);
    }
  }
}
