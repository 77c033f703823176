package io.github.jedisfailover.internal.client.routing;

import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** Orders the nodes of a snapshot by the read policy. */
public final class RoutePlanner {
  private RoutePlanner() {}

  /** As the policy alone says; for {@code LOWEST_LATENCY} before anything was measured. */
  public static <N> RouteTable<N> plan(
      TopologySnapshot snapshot, ReadFrom policy, Function<NodeView, N> node) {
    return plan(snapshot, policy, near(policy), node);
  }

  /** Nodes that the policy prefers come first. */
  private static ToIntFunction<NodeAddress> near(ReadFrom policy) {
    return node -> policy.prefers(node) ? 0 : 1;
  }

  /** The fastest comes first; nodes that were not measured share the last place. */
  public static ToIntFunction<NodeAddress> fastest(List<NodeAddress> order) {
    return node -> {
      int place = order.indexOf(node);
      return place < 0 ? order.size() : place;
    };
  }

  /**
   * Plans all routes under one snapshot. Replicas that are not fit never take part. A master that
   * the source cannot reach still takes the writes (only a newer snapshot may name another), but
   * reads that may go elsewhere ask it last.
   *
   * @param rank nodes with a lower one come first among those that would share the reads; asked by
   *     the first read
   * @param node what stands for a node in the table; {@code null} leaves the node out
   */
  public static <N> RouteTable<N> plan(
      TopologySnapshot snapshot,
      ReadFrom policy,
      ToIntFunction<NodeAddress> rank,
      Function<NodeView, N> node) {
    NodeView masterView = snapshot.master().orElse(null);
    N master = masterView == null ? null : node.apply(masterView);
    Turns turns =
        turns(
            policy.order(),
            master == null ? List.of() : List.of(masterView),
            snapshot.replicas().stream().filter(NodeView::fitForReads).toList(),
            master != null && masterView.reachable());
    return new RouteTable<>(
        snapshot.version(),
        master,
        () ->
            new RouteTable.Reads<>(
                nodes(first(turns.sharing(), rank), node),
                nodes(
                    concat(others(turns.sharing(), rank), ranked(turns.afterwards(), rank)),
                    node)));
  }

  /**
   * Who serves reads.
   *
   * @param sharing take turns
   * @param afterwards are asked when none of those has answered
   */
  private record Turns(List<NodeView> sharing, List<NodeView> afterwards) {}

  /**
   * The rule of each policy.
   *
   * @param masters one or none
   */
  private static Turns turns(
      ReadFrom.Order order, List<NodeView> masters, List<NodeView> replicas, boolean masterFine) {
    return switch (order) {
      case MASTER -> new Turns(masters, List.of());
      case REPLICA -> new Turns(replicas, List.of());
      case MASTER_PREFERRED ->
          masterFine ? new Turns(masters, replicas) : new Turns(replicas, masters);
      case REPLICA_PREFERRED -> new Turns(replicas, masters);
      case ANY, LOWEST_LATENCY ->
          masterFine
              ? new Turns(concat(masters, replicas), List.of())
              : new Turns(replicas, masters);
    };
  }

  /** Those of the lowest rank: they take turns. */
  private static List<NodeView> first(List<NodeView> views, ToIntFunction<NodeAddress> rank) {
    int lowest = views.stream().mapToInt(v -> rank.applyAsInt(v.address())).min().orElse(0);
    return views.stream().filter(v -> rank.applyAsInt(v.address()) == lowest).toList();
  }

  private static List<NodeView> others(List<NodeView> views, ToIntFunction<NodeAddress> rank) {
    List<NodeView> others = new ArrayList<>(views);
    others.removeAll(first(views, rank));
    return ranked(others, rank);
  }

  private static List<NodeView> ranked(List<NodeView> views, ToIntFunction<NodeAddress> rank) {
    List<NodeView> ranked = new ArrayList<>(views);
    ranked.sort((a, b) -> rank.applyAsInt(a.address()) - rank.applyAsInt(b.address()));
    return ranked;
  }

  private static <N> List<N> nodes(List<NodeView> views, Function<NodeView, N> node) {
    return views.stream().map(node).filter(Objects::nonNull).toList();
  }

  private static <T> List<T> concat(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
