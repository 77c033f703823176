package io.github.jedisfailover.internal.base.replication;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The replicas that must have a write before a client acknowledges it. The addresses are those of
 * the client's topology.
 *
 * <p>A process that has started since a failover can follow the former master, so only a known
 * process counts by itself. Others count if each replica has the write or refuses connections,
 * because no other node can then be the master.
 *
 * @param master the master whose writes this applies to; empty if it applies to any master
 * @param copies how many replicas must have a write; 0 if no promotion relies on any
 * @param replicas all nodes that can replace the master
 * @param attached those of them that may acknowledge writes
 * @param runIds the known processes; empty if every process counts as known
 * @param proven what reads can rely on
 */
@NullMarked
public record Acknowledgers(
    Optional<NodeAddress> master,
    int copies,
    Set<NodeAddress> replicas,
    Set<NodeAddress> attached,
    Optional<Set<String>> runIds,
    Proven proven) {

  /**
   * What the monitors have recorded about the writes that are already acknowledged.
   *
   * @param copies how many replicas have each of them. It follows a raised value with a delay
   * @param caughtUp the run IDs of the replicas that have caught up since they started
   */
  public record Proven(int copies, Set<String> caughtUp) {
    private static final Proven NOTHING = new Proven(1, Set.of());
  }

  /** Creates a rule without a record. */
  public Acknowledgers(
      Optional<NodeAddress> master,
      int copies,
      Set<NodeAddress> replicas,
      Set<NodeAddress> attached,
      Optional<Set<String>> runIds) {
    this(master, copies, replicas, attached, runIds, Proven.NOTHING);
  }

  /** What a client has learned from the replicas about one write. */
  public interface Reports {
    /** Returns the run ID of the replica if it has reported the write, and otherwise null. */
    @Nullable String holder(NodeAddress replica);

    /** Returns whether the replica has just refused a connection. */
    boolean refuses(NodeAddress replica);
  }

  /** Returns the same replicas with another number of copies. */
  public Acknowledgers withCopies(int changed) {
    return new Acknowledgers(master, changed, replicas, attached, runIds, proven);
  }

  /** Returns how many replicas count as having the write. */
  public int count(Reports reports) {
    int holders = 0;
    int known = 0;
    boolean complete = true;
    for (NodeAddress replica : replicas) {
      String runId = reports.holder(replica);
      if (runId == null) {
        complete = complete && reports.refuses(replica);
      } else if (attached.contains(replica)) {
        holders++;
        known += runIds.isEmpty() || runIds.get().contains(runId) ? 1 : 0;
      }
    }
    return complete ? holders : known;
  }
}
