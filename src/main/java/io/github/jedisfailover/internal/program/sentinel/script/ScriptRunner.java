package io.github.jedisfailover.internal.program.sentinel.script;

import io.github.jedisfailover.internal.base.runtime.ClosableGate;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.runtime.SupervisedThread;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.PendingScript;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the scripts of a {@link ScriptQueue} on one thread, which looks at them as often as
 * Sentinel's timer does. Starting one never holds up the core. Thread-safe.
 *
 * <p>Scripts that still run when this closes go on running, as those of a Sentinel that ends.
 */
public final class ScriptRunner implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(ScriptRunner.class);
  private static final long PERIOD_MILLIS = 50;

  private final ScriptQueue queue;
  private final ScriptStarter starter;
  private final Consumer<CoreAction.Report> reports;
  private final MonotonicClock clock;
  private final ClosableGate gate = new ClosableGate();

  /** Only the runner's thread touches it. */
  private final Map<Long, Process> children = new HashMap<>();

  /**
   * @param queue from now on used under this object's lock only
   * @param reports called on the runner's thread
   */
  public ScriptRunner(
      ScriptQueue queue,
      ScriptStarter starter,
      Consumer<CoreAction.Report> reports,
      MonotonicClock clock) {
    this.queue = queue;
    this.starter = starter;
    this.reports = reports;
    this.clock = clock;
  }

  public void start(DaemonThreads threads) {
    threads.startLasting("scripts", this::run);
  }

  /** Never blocks for long. */
  public void schedule(List<String> argv) {
    gate.change(() -> queue.add(argv));
  }

  public void times(long maxRuntimeMillis, long retryDelayMillis) {
    gate.change(() -> queue.times(maxRuntimeMillis, retryDelayMillis));
  }

  public List<PendingScript> pending() {
    return gate.call(() -> queue.pending(clock.millis()));
  }

  private void run() {
    gate.change(queue::requeueUnstarted);
    try {
      while (gate.take(() -> !queue.isEmpty(), () -> true).isPresent()) {
        runOnce();
        gate.pause(PERIOD_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** In Sentinel's order: start, collect, kill. */
  private void runOnce() {
    try {
      gate.call(() -> queue.due(clock.millis())).forEach(this::start);
      collect();
      gate.call(() -> queue.overdue(clock.millis())).forEach(this::kill);
      gate.call(queue::takeEvents).forEach(reports);
    } catch (RuntimeException e) {
      log.error("Internal error while running scripts. Please report this bug", e);
    }
  }

  private void start(ScriptQueue.Start start) {
    try {
      keep(start.id(), starter.start(start.argv()));
    } catch (ScriptStarter.NotExecutableException e) {
      log.debug("script {}: {}", start.argv().get(0), e.getMessage());
      gate.change(() -> queue.notExecutable(start.id()));
    } catch (ScriptStarter.NoProcessException e) {
      log.debug("script {}: {}", start.argv().get(0), e.getMessage());
      gate.change(() -> queue.noProcess(start.id(), clock.millis()));
    }
  }

  private void keep(long id, Process child) {
    while (true) {
      try {
        children.put(id, child);
        gate.change(() -> queue.started(id, child.pid()));
        return;
      } catch (OutOfMemoryError e) {
        SupervisedThread.awaitMemory(e);
      }
    }
  }

  private void collect() {
    for (Map.Entry<Long, Process> child : Map.copyOf(children).entrySet()) {
      if (!child.getValue().isAlive()) {

        ScriptStarter.End end = ScriptStarter.End.of(child.getValue().exitValue());
        gate.change(
            () -> queue.ended(child.getKey(), end.signal(), end.exitStatus(), clock.millis()));
        children.remove(child.getKey());
      }
    }
  }

  private void kill(long id) {
    children.get(id).destroyForcibly();
  }

  @Override
  public void close() {
    gate.close();
  }
}
