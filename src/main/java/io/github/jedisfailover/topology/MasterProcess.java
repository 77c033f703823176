package io.github.jedisfailover.topology;

import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * The server processes that clients may use as the master. A server that restarts at the master's
 * address may be empty or have outdated data. Writes to it can be lost until the monitors have
 * checked it for data loss.
 *
 * @param judged whether restarted masters are checked; if not, clients use any process that
 *     responds at the master's address
 * @param runIds the {@code run_id} from {@code INFO server} of each accepted process; if processes
 *     are checked and the set is empty, clients send nothing and wait for a newer snapshot
 */
@NullMarked
public record MasterProcess(boolean judged, Set<String> runIds) {
  /** Processes are not checked: clients use any process at the master's address. */
  public static final MasterProcess ANY = new MasterProcess(false, Set.of());

  /** The current process has not been accepted yet, so clients wait. */
  public static final MasterProcess HELD = new MasterProcess(true, Set.of());

  /**
   * Creates an instance with an immutable copy of the run IDs.
   *
   * @param judged whether restarted masters are checked
   * @param runIds the run IDs of the accepted processes
   */
  public MasterProcess {
    runIds = Set.copyOf(runIds);
  }

  /**
   * Returns an instance that accepts one process.
   *
   * @param runId the run ID of the process, or an empty string if it is unknown
   * @return an instance for that process, or {@link #ANY} if the run ID is empty
   */
  public static MasterProcess of(String runId) {
    return runId.isEmpty() ? ANY : new MasterProcess(true, Set.of(runId));
  }

  /**
   * Returns whether clients have to wait for a process to be accepted.
   *
   * @return {@code true} if no process may be used
   */
  public boolean held() {
    return judged && runIds.isEmpty();
  }

  /**
   * Returns whether clients may use a process as the master.
   *
   * @param runId the run ID of the process
   * @return {@code true} if the process is accepted, or if processes are not checked
   */
  public boolean admits(String runId) {
    return !judged || runIds.contains(runId);
  }
}
