package io.github.jedisfailover.internal.client.routing;

import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The candidates for each intent under one snapshot, worked out once so that a call allocates
 * nothing. The order of the reads is worked out by the first of them: a test of the application's
 * own may take part in it, and neither a write nor who makes the table waits for that. Thread-safe.
 *
 * @param <N> what stands for a node
 */
public final class RouteTable<N> {
  private final TopologySnapshot.Version version;
  private final N master;
  private final Supplier<Reads<N>> plan;
  private volatile Reads<N> reads; // null before the first one

  /**
   * Who serves reads.
   *
   * @param inTurn share them
   * @param turnsByAddress the indexes of those, in the order of their addresses
   * @param afterwards are asked when all of those failed
   * @param avoided the replicas among them that are the last choice
   */
  record Reads<N>(
      List<N> inTurn, List<Integer> turnsByAddress, List<N> afterwards, List<N> avoided) {}

  /**
   * @param master the writable node, or {@code null}
   * @param plan gives the same each time; two threads may ask at once
   */
  RouteTable(TopologySnapshot.Version version, N master, Supplier<Reads<N>> plan) {
    this.version = version;
    this.master = master;
    this.plan = plan;
  }

  /** The table before anything is known. */
  public static <N> RouteTable<N> empty() {
    return new RouteTable<>(
        TopologySnapshot.UNKNOWN.version(),
        null,
        () -> new Reads<>(List.of(), List.of(), List.of(), List.of()));
  }

  private Reads<N> reads() {
    Reads<N> known = reads;
    if (known == null) {
      known = plan.get();
      reads = known;
    }
    return known;
  }

  /** The snapshot this table was made from; what a caller waits to be superseded. */
  public TopologySnapshot.Version version() {
    return version;
  }

  /** The writable node, or {@code null} while there is none. */
  public N master() {
    return master;
  }

  /** How many nodes a command of this intent may try. */
  public int candidates(CommandIntent intent) {
    if (intent == CommandIntent.MASTER_ONLY) {
      return master == null ? 0 : 1;
    }
    Reads<N> nodes = reads();
    return nodes.inTurn().size() + nodes.afterwards().size();
  }

  /**
   * The candidate at {@code index} in order of preference, {@code null} past the last.
   *
   * @param turn the caller's counter: moves the start of the round robin; may overflow
   */
  public N candidate(CommandIntent intent, int turn, int index) {
    if (index >= candidates(intent)) {
      return null;
    }
    if (intent == CommandIntent.MASTER_ONLY) {
      return master;
    }
    List<N> inTurn = reads().inTurn();
    int sharing = inTurn.size();
    if (index >= sharing) {
      return reads().afterwards().get(index - sharing);
    }
    return sharing == 1 ? inTurn.get(0) : inTurn.get(Math.floorMod(turn + index, sharing));
  }

  /** Whether reads go to such a node first: it shares them, or stands in because nobody does. */
  public boolean isFirstChoice(Predicate<N> node) {
    return reads().inTurn().stream().anyMatch(node);
  }

  /** Returns the nodes that share the reads. The index of each is a turn that selects it. */
  public List<N> inTurn() {
    return reads().inTurn();
  }

  /** Returns the candidates for reads that serve one only if no other candidate can. */
  public List<N> avoided() {
    return reads().avoided();
  }

  /**
   * Returns the turn of a read with this {@link KeyAffinity}. It selects the same node in every
   * client, whatever the order of its snapshot. Call it only if the table {@link #takesTurns}.
   */
  public int turnOf(int affinity) {
    List<Integer> turns = reads().turnsByAddress();
    return turns.get(affinity % turns.size());
  }

  /** Whether the order of reads depends on the turn. */
  public boolean takesTurns() {
    return reads().inTurn().size() > 1;
  }
}
