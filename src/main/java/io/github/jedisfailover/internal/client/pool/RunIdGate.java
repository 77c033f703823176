package io.github.jedisfailover.internal.client.pool;

import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.topology.MasterProcess;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Connection;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * Keeps callers away from a restarted master until the monitors have checked it for data loss. A
 * supervisor restarts a crashed master within milliseconds, so callers connect before any monitor
 * notices. After one connection has seen an unchecked run ID, further ones fail without connecting
 * until the monitors report again. Thread-safe.
 */
@NullMarked
final class RunIdGate {
  private volatile MasterProcess usable = MasterProcess.ANY;
  // The report under which a process was refused.
  private volatile @Nullable MasterProcess refusing;

  // The first process that this pool is known to have used.
  private final AtomicReference<@Nullable String> first = new AtomicReference<>();

  private volatile Consumer<Connection> check = connection -> {};

  /** Sets the topology source's own check of each new connection. */
  void checkWith(Consumer<Connection> sourceCheck) {
    check = sourceCheck;
  }

  /**
   * Returns the gate for the next master's pool, which a late connection to the former master must
   * not shut.
   */
  RunIdGate next() {
    RunIdGate next = new RunIdGate();
    next.update(usable);
    next.checkWith(check);
    return next;
  }

  void update(MasterProcess report) {
    if (!report.equals(usable)) { // An equal report must not reopen the gate.
      usable = report;
    }
    if (report.runIds().size() == 1) {
      noteProcess(report.runIds().iterator().next());
    }
  }

  /** Whether the monitors have accepted another process than that of the open connections. */
  boolean isOutdated() {
    MasterProcess report = usable;
    String runId = first.get();
    return runId != null && !report.held() && !report.admits(runId);
  }

  private void noteProcess(String runId) {
    if (!runId.isEmpty()) {
      first.compareAndSet(null, runId);
    }
  }

  /** Whether a connection that was admitted with this run ID may still be used. */
  boolean admits(String runId) {
    MasterProcess report = usable;
    return !isShut(report) && (runId.isEmpty() || report.admits(runId));
  }

  boolean isShut() {
    return isShut(usable);
  }

  private boolean isShut(MasterProcess report) {
    return report.held() || report == refusing;
  }

  /**
   * Opens a connection and checks its server's run ID.
   *
   * @throws JedisConnectionException if that process must not be used
   */
  void admit(NodeConnection connection, Runnable connect) {
    MasterProcess report = usable;
    if (!isShut(report)) {
      connection.server().queryInHandshake(report.judged());
      connect.run();
      check.accept(connection);
      String runId = report.judged() ? connection.server().process("") : "";
      if (runId.isEmpty() || report.admits(runId)) { // It is empty if INFO is denied.
        noteProcess(runId);
        return;
      }
      refusing = report; // A report that has arrived meanwhile keeps the gate open.
    }
    throw new JedisConnectionException(
        report.held() // The monitors also withhold a master that they cannot reach.
            ? "The monitors have not confirmed the master yet. It is down, or they are still checking it"
            : "The master has restarted, and the monitors have not checked it for data loss yet");
  }
}
