package io.github.jedisfailover.docs;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/** A program that runs on a {@link TinyHost}, and the file that collects its output. */
record TinyProgram(Process process, Path output) {
  private static final Duration PATIENCE = Duration.ofSeconds(90);

  String printed() {
    try {
      return Files.readString(output);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Waits until the output contains a match. Fails at once if the program exits without one. */
  void awaitPrinted(String pattern) {
    Pattern wanted = Pattern.compile(pattern);
    await("'" + pattern + "' printed")
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(100))
        .until(
            () -> {
              boolean ended = !process.isAlive();
              if (wanted.matcher(printed()).find()) {
                return true;
              }
              if (ended) {
                throw new IllegalStateException("it has ended:\n" + printed());
              }
              return false;
            });
  }

  /** Kills the program and its descendants with SIGKILL. */
  void kill() {
    List<ProcessHandle> all = process.descendants().toList();
    all.forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly().onExit().join();
  }
}
