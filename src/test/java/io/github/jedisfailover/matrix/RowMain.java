package io.github.jedisfailover.matrix;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import io.github.jedisfailover.internal.testkit.TempDirs;
import io.github.jedisfailover.testing.RedisBinary;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/**
 * The main class of a {@link Row}. Its arguments are the {@link Outcome} file, a tag expression and
 * the tests.
 */
public final class RowMain {
  private static final int MOST_LINES = 20;

  private RowMain() {}

  /** Exits with status 0 even if tests fail, because the outcome file reports the failures. */
  public static void main(String[] arguments) throws IOException {
    Path scratch = TempDirs.create();
    RedisBinary server = RedisBinary.find(scratch);
    TempDirs.delete(scratch);

    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    List<String> tests = List.of(arguments).subList(2, arguments.length);
    LauncherFactory.create().execute(request(arguments[1], tests), listener);
    outcome(server, listener.getSummary()).write(Path.of(arguments[0]));
    System.exit(0); // A failed test may have left threads running.
  }

  static LauncherDiscoveryRequest request(String tags, List<String> tests) {
    return LauncherDiscoveryRequestBuilder.request()
        .selectors(tests.stream().map(RowMain::selector).toList())
        .filters(TagFilter.includeTags(tags))
        .build();
  }

  private static DiscoverySelector selector(String test) {
    return test.contains("#") ? selectMethod(test) : selectClass(test);
  }

  private static Outcome outcome(RedisBinary server, TestExecutionSummary summary) {
    long passed = summary.getTestsSucceededCount();
    long skipped = summary.getTestsSkippedCount() + summary.getTestsAbortedCount();
    int failed = summary.getFailures().size();
    StringWriter failures = new StringWriter();
    if (failed > 0) {
      summary.printFailuresTo(new PrintWriter(failures, true), MOST_LINES);
    }
    return new Outcome(
        server.serverName() + " " + server.version(),
        Outcome.jedis(System.getProperty("java.class.path")),
        summary.getTestsFoundCount() + " tests",
        (failed == 0 && passed > 0 ? "passed" : failed + " FAILED")
            + (skipped > 0 ? ", " + skipped + " skipped" : "")
            + " in "
            + (summary.getTimeFinished() - summary.getTimeStarted()) / 1_000
            + " s",
        failed == 0 && passed == 0 ? "no test ran" : failures.toString());
  }
}
