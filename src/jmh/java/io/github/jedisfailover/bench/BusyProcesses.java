package io.github.jedisfailover.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * CPU-bound processes that compete with this JVM, but do not add to its CPU time. If the JVM is
 * killed, they end with the process namespace of the {@link DelayedNetwork}.
 */
final class BusyProcesses implements AutoCloseable {
  private final List<Process> processes = new ArrayList<>();

  /** Starts or ends processes until {@code count} of them run. */
  void resize(int count) throws IOException {
    endAllBut(count);
    while (processes.size() < count) {
      processes.add(new ProcessBuilder("bash", "-c", "until false; do true; done").start());
    }
  }

  private void endAllBut(int count) {
    while (processes.size() > count) {
      processes.remove(processes.size() - 1).destroyForcibly().onExit().join();
    }
  }

  @Override
  public void close() {
    endAllBut(0);
  }
}
