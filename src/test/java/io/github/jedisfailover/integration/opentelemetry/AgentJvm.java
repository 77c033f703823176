package io.github.jedisfailover.integration.opentelemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testsupport.ChildJvm;
import io.github.jedisfailover.testsupport.Waits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.awaitility.core.ConditionTimeoutException;

/** A JVM with OpenTelemetry's agent. */
final class AgentJvm implements AutoCloseable {
  private static final Path AGENT =
      Path.of("target", "opentelemetry-agent", "opentelemetry-javaagent.jar");

  /** The agent inspects each loaded class, which triples the CPU time of a start. */
  private static final Duration LIMIT = Waits.JVM_START.multipliedBy(2);

  private final Process process;
  private final Path log;

  /** In one file, a line of the program could land within a long line of spans. */
  private final Path errors;

  /** The arguments are further options of the JVM, the main class and its arguments. */
  AgentJvm(Path directory, String classPath, List<String> arguments) throws IOException {
    assertThat(AGENT).as("copied by the build").exists();
    List<String> command =
        ChildJvm.commandWith(
            classPath,
            "-javaagent:" + AGENT,
            "-XX:MetaspaceSize=256m", // Each growth of the metaspace would cost a full collection.
            "-Dotel.metrics.exporter=none",
            "-Dotel.logs.exporter=none");
    command.addAll(arguments);
    log = directory.resolve("output");
    errors = directory.resolve("errors");
    ProcessBuilder builder = new ProcessBuilder(command);
    process = builder.redirectOutput(log.toFile()).redirectError(errors.toFile()).start();
  }

  /** Also returns if the JVM exits, whose status {@link #finish} checks. */
  void awaitThat(String description, Callable<Boolean> condition) throws IOException {
    try {
      await(description)
          .pollInterval(Duration.ofMillis(200))
          .atMost(LIMIT)
          .until(() -> !process.isAlive() || condition.call());
    } catch (ConditionTimeoutException e) {
      throw new AssertionError(
          "%s The JVM has used %s of CPU time, and printed:%n%s"
              .formatted(e.getMessage(), process.info().totalCpuDuration().orElse(null), output()),
          e);
    }
  }

  /** Closes the program's input, and returns its output after a successful exit. */
  String finish() throws IOException {
    process.getOutputStream().close();
    awaitThat("the JVM exits", () -> false);
    assertThat(process.exitValue()).as(output()).isZero();
    return output();
  }

  String output() throws IOException {
    return Files.readString(log, StandardCharsets.ISO_8859_1)
        + Files.readString(errors, StandardCharsets.ISO_8859_1);
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
