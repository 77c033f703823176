package io.github.jedisfailover.internal.client.routing;

import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Orders the nodes of a snapshot by the read policy. */
public final class RoutePlanner {
  private RoutePlanner() {}

  /** As the policy alone says; for {@code LOWEST_LATENCY} before anything was measured. */
  public static <N> RouteTable<N> plan(
      TopologySnapshot snapshot,
      Set<NodeAddress> avoided,
      ReadFrom policy,
      Function<NodeView, N> node) {
    return plan(snapshot, avoided, policy, near(policy), node);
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
   * @param avoided the replicas that come after all other nodes that the source can reach
   * @param rank nodes with a lower one come first among those that would share the reads; asked by
   *     the first read
   * @param node what stands for a node in the table; {@code null} leaves the node out
   */
  public static <N> RouteTable<N> plan(
      TopologySnapshot snapshot,
      Set<NodeAddress> avoided,
      ReadFrom policy,
      ToIntFunction<NodeAddress> rank,
      Function<NodeView, N> node) {
    NodeView masterView = snapshot.master().orElse(null);
    N master = masterView == null ? null : node.apply(masterView);
    List<NodeView> masters = master == null ? List.of() : List.of(masterView);
    boolean masterFine = master != null && masterView.reachable();
    Map<Boolean, List<NodeView>> byAvoidance =
        snapshot.replicas().stream()
            .filter(NodeView::fitForReads)
            .collect(Collectors.partitioningBy(view -> avoided.contains(view.address())));
    List<NodeView> last = policy.allowsReplica() ? byAvoidance.get(true) : List.of();
    List<List<NodeView>> groups =
        groups(policy.order(), masters, byAvoidance.get(false), last, masterFine);
    return new RouteTable<>(snapshot.version(), master, () -> reads(groups, last, rank, node));
  }

  /** The nodes of the lowest rank in the first group that has any take turns. */
  private static <N> RouteTable.Reads<N> reads(
      List<List<NodeView>> groups,
      List<NodeView> avoided,
      ToIntFunction<NodeAddress> rank,
      Function<NodeView, N> node) {
    List<NodeView> sharing =
        first(groups.stream().filter(g -> !g.isEmpty()).findFirst().orElse(List.of()), rank);
    List<NodeView> afterwards =
        groups.stream()
            .flatMap(group -> ranked(group, rank).stream())
            .filter(view -> !sharing.contains(view))
            .toList();
    List<N> inTurn = nodes(sharing, node);
    List<NodeView> byAddress =
        sharing.stream().sorted(Comparator.comparing(NodeView::address)).toList();
    return new RouteTable.Reads<>(
        inTurn,
        nodes(byAddress, node).stream().map(inTurn::indexOf).toList(),
        nodes(afterwards, node),
        nodes(avoided, node));
  }

  /**
   * The rule of each policy: the groups of nodes that serve reads, in order of preference.
   *
   * @param masters one or none
   */
  private static List<List<NodeView>> groups(
      ReadFrom.Order order,
      List<NodeView> masters,
      List<NodeView> replicas,
      List<NodeView> avoided,
      boolean masterFine) {
    List<List<NodeView>> masterLast = List.of(replicas, avoided, masters);
    return switch (order) {
      case MASTER -> List.of(masters);
      case REPLICA -> List.of(replicas, avoided);
      case MASTER_PREFERRED -> masterFine ? List.of(masters, replicas, avoided) : masterLast;
      case REPLICA_PREFERRED -> masterFine ? List.of(replicas, masters, avoided) : masterLast;
      case ANY, LOWEST_LATENCY ->
          masterFine ? List.of(concat(masters, replicas), avoided) : masterLast;
    };
  }

  /** Those of the lowest rank: they take turns. */
  private static List<NodeView> first(List<NodeView> views, ToIntFunction<NodeAddress> rank) {
    int lowest = views.stream().mapToInt(v -> rank.applyAsInt(v.address())).min().orElse(0);
    return views.stream().filter(v -> rank.applyAsInt(v.address()) == lowest).toList();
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
