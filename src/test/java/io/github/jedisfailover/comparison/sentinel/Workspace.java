package io.github.jedisfailover.comparison.sentinel;

import io.github.jedisfailover.event.FailoverEvent;
import io.github.jedisfailover.event.FailoverListener;
import io.github.jedisfailover.internal.testkit.TempDirs;
import io.github.jedisfailover.testing.RedisServers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.stream.Stream;

/** The ports, temporary directories and log files of one run. Only the log files are kept. */
final class Workspace implements AutoCloseable {
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSS");

  private final RedisServers resources = RedisServers.open();
  private final Path logs;

  /** Replaces the contents of the log directory. */
  Workspace(Path logs) {
    this.logs = logs.toAbsolutePath();
    TempDirs.delete(logs);
    unchecked(() -> Files.createDirectories(logs));
  }

  int freePort() {
    return resources.ports().any(RedisServers.LOOPBACK);
  }

  Path directory(String name) {
    return resources.scratch(name);
  }

  Path logFile(String name) {
    return logs.resolve(name + ".log");
  }

  /** Appends a line to the run's timeline. */
  synchronized void log(String message) {
    List<String> line = List.of(LocalTime.now().format(TIME) + " " + message);
    Path file = logFile("timeline");
    unchecked(() -> Files.write(file, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND));
  }

  /** Returns a listener that appends a monitor's events to the timeline. */
  FailoverListener eventLogger(String name) {
    return new FailoverListener() {
      @Override
      public void onMonitorReported(FailoverEvent.MonitorReported event) {
        log("  " + name + ": " + event.name() + " " + event.payload());
      }
    };
  }

  static void write(Path file, List<String> lines) {
    unchecked(() -> Files.write(file, lines));
  }

  /** Copies the contents of a directory, with its subdirectories, into another directory. */
  static void copy(Path source, Path target) {
    unchecked(
        () -> {
          try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
              Path copy = target.resolve(source.relativize(file));
              Files.createDirectories(copy.getParent());
              Files.copy(file, copy);
            }
          }
        });
  }

  @FunctionalInterface
  private interface FileOperation {
    void run() throws IOException;
  }

  private static void unchecked(FileOperation operation) {
    try {
      operation.run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    resources.close();
  }
}
