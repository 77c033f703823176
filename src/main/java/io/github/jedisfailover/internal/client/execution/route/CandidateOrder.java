package io.github.jedisfailover.internal.client.execution.route;

import io.github.jedisfailover.internal.client.routing.CommandIntent;
import io.github.jedisfailover.internal.client.routing.RouteTable;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The candidates of one call in order of preference, with their tiers. Not thread-safe. */
@NullMarked
public final class CandidateOrder {
  private final RouteTable<Lane> table;
  private final CommandIntent intent;
  private final int turn;
  private @Nullable List<Lane> copy; // Null while the order of the table suffices.
  private List<Lane> avoided;
  private boolean masterFirst;

  /**
   * Takes the order of the table.
   *
   * @param turn moves the start among nodes that take turns
   */
  public CandidateOrder(RouteTable<Lane> table, CommandIntent intent, int turn) {
    this.table = table;
    this.intent = intent;
    this.turn = turn;
    // A write must not wait for the order of the reads.
    avoided = intent == CommandIntent.ANY_NODE ? table.avoided() : List.of();
  }

  private List<Lane> lanes() {
    if (copy == null) {
      List<Lane> lanes = new ArrayList<>();
      for (int i = 0; i < size(); i++) {
        lanes.add(get(i));
      }
      copy = lanes;
    }
    return copy;
  }

  /** Whether one of the avoided replicas has stalled because of this client's slow read. */
  public static boolean hasBusyReplica(RouteTable<Lane> table) {
    return !table.avoided().isEmpty() && table.avoided().stream().anyMatch(CandidateOrder::isBusy);
  }

  private static boolean isBusy(Lane replica) {
    return replica.pool().longReads().explainStall();
  }

  /**
   * Returns those replicas to their place ahead of the master, which the next slow read would
   * otherwise occupy too.
   */
  public void keepBusyReplicas() {
    List<Lane> busy = avoided.stream().filter(CandidateOrder::isBusy).toList();
    avoided = avoided.stream().filter(lane -> !busy.contains(lane)).toList();
    lanes().removeAll(busy);
    int ahead =
        (int) lanes().stream().takeWhile(lane -> lane.isReplica() && !isAvoided(lane)).count();
    lanes().addAll(ahead, busy);
  }

  /** Puts a master that only the read's consistency permits ahead of the avoided replicas. */
  public void addFallback(Lane master) {
    if (!avoided.isEmpty() && !lanes().contains(master) && master.pool().isReachable()) {
      lanes().add(lanes().size() - avoided.size(), master);
    }
  }

  /** Makes all replicas a later tier than the master. An unreachable master stays the last. */
  public void preferMaster(Lane master) {
    masterFirst = true;
    if (master.pool().isReachable() && lanes().remove(master)) {
      lanes().add(0, master);
    }
  }

  public int size() {
    return copy == null ? table.candidates(intent) : copy.size();
  }

  public Lane get(int index) {
    return copy == null ? table.candidate(intent, turn, index) : copy.get(index);
  }

  /** A candidate serves the call only if none of a lower tier can. */
  public int tier(int index) {
    Lane lane = get(index);
    if (isAvoided(lane)) {
      return 2;
    }
    return masterFirst && lane.isReplica() ? 1 : 0;
  }

  public boolean isAvoided(Lane lane) {
    return avoided.contains(lane);
  }

  public boolean hasLaterTier() {
    return !avoided.isEmpty() || masterFirst && replicas() > 0;
  }

  public int replicas() {
    return (int) lanes().stream().filter(Lane::isReplica).count();
  }
}
