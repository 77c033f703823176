package io.github.jedisfailover.testsupport;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Appends a line {@code Class: reason} for each skipped test or class to the file that the
 * environment variable {@code SKIPPED_TESTS} names. Unlike Maven's reports, the file includes the
 * tests of child JVMs. JUnit loads this class as a service, and {@code .ci/check-skips} checks the
 * file.
 */
public final class SkippedTests implements TestExecutionListener {
  private static final String FILE = System.getenv("SKIPPED_TESTS");

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
      executionSkipped(test, result.getThrowable().map(Throwable::getMessage).orElse("no reason"));
    }
  }

  @Override
  public void executionSkipped(TestIdentifier test, String reason) {
    if (FILE == null) {
      return;
    }
    String name = test.getUniqueId().replaceFirst(".*?:[\\w.]+\\.([\\w$]+)].*", "$1");
    String cause = reason.replaceFirst("^(Assumption failed: )?(skipped: )?", "");
    try {
      Files.writeString(
          Path.of(FILE), name + ": " + cause.replaceAll("\\R", " ") + "\n", CREATE, APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
