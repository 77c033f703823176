package io.github.jedisfailover.simulation;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** The JVM of {@link SimulationsProcess}. The arguments name the test classes. */
public final class SimulationsMain {
  private static final int STACK_LINES = 30;

  private SimulationsMain() {}

  /** Exits with 0 only if every class has run tests and none has failed. */
  public static void main(String[] classes) {
    Thread watch = new Thread(SimulationsMain::endWithParent, "end-with-parent");
    watch.setDaemon(true);
    watch.start();
    boolean passed = true;
    for (String name : classes) {
      passed &= passes(name);
    }
    System.exit(passed ? 0 : 1);
  }

  private static boolean passes(String name) {
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request().selectors(selectClass(name)).build(),
            listener);
    TestExecutionSummary summary = listener.getSummary();
    System.out.printf(
        "%s: %d of %d tests passed in %d s%n",
        name,
        summary.getTestsSucceededCount(),
        summary.getTestsFoundCount(),
        (summary.getTimeFinished() - summary.getTimeStarted()) / 1_000);
    summary.printFailuresTo(new PrintWriter(System.out, true, StandardCharsets.UTF_8), STACK_LINES);
    return summary.getTotalFailureCount() == 0 && summary.getTestsSucceededCount() > 0;
  }

  /** The parent holds the other end of the standard input until it ends. */
  private static void endWithParent() {
    try {
      System.in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      System.out.println("The standard input failed: " + e);
    }
    System.exit(2);
  }
}
