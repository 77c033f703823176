package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testsupport.Waits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A JVM that runs an application of {@link BootBuild}. */
final class BootProcess implements AutoCloseable {
  /** Boot starts slowly beside other tests. */
  private static final Duration LIMIT = Waits.JVM_START;

  private final Process process;
  private final Path log;

  BootProcess(List<String> command, Path directory) throws IOException {
    log = Files.createTempFile(directory, "application", ".log");
    process =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
  }

  /** Writes a line to the application's standard input. */
  void send(String line) throws IOException {
    process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
    process.getOutputStream().flush();
  }

  void closeInput() throws IOException {
    process.getOutputStream().close();
  }

  /** Waits for the first complete line that starts with the prefix, and returns its remainder. */
  String awaitLine(String prefix) throws IOException {
    await()
        .atMost(LIMIT)
        .untilAsserted(
            () -> assertThat(process.isAlive() && lines(prefix).isEmpty()).as(log()).isFalse());
    List<String> lines = lines(prefix);
    assertThat(lines).as("lines with '%s' in%n%s", prefix, log()).isNotEmpty();
    return lines.get(0).substring(prefix.length()).strip();
  }

  private List<String> lines(String prefix) throws IOException {
    String text = log();
    return text.substring(0, text.lastIndexOf('\n') + 1)
        .lines()
        .filter(line -> line.startsWith(prefix))
        .toList();
  }

  /** Waits until the JVM has exited with this status, and returns its output. */
  String awaitExit(int status) throws IOException {
    return awaitExit(status, LIMIT);
  }

  String awaitExit(int status, Duration limit) throws IOException {
    await().atMost(limit).untilAsserted(() -> assertThat(process.isAlive()).as(log()).isFalse());
    assertThat(process.exitValue()).as(log()).isEqualTo(status);
    return log();
  }

  String log() throws IOException {
    return Files.readString(log, StandardCharsets.ISO_8859_1);
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
