package io.github.jedisfailover.internal.client.execution.marking;

import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.client.pool.marker.MarkerDatabase;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides which database holds the marker keys, and which nodes to query for their databases. A
 * replica exits if it receives a snapshot with a database that it lacks. The keys therefore stay in
 * the application's database unless every node is known to have another one. Pure, and not
 * thread-safe.
 */
@NullMarked
final class DatabaseChoice {
  private static final long SECOND_NANOS = 1_000_000_000;

  /** A node that stays down may have restarted with fewer databases, and exit at each attempt. */
  private static final long TRUSTED_NANOS = 60 * SECOND_NANOS;

  private static final long LONGEST_REST_NANOS = 16 * SECOND_NANOS;
  private static final int UNKNOWN = Integer.MIN_VALUE;

  /**
   * Redis takes candidates from each database at each eviction. These policies ignore a key's use,
   * so they would remove a marker that is alone in its database at once.
   */
  private static final Set<String> EVICTING_LONE_KEYS =
      Set.of("allkeys-random", "volatile-random", "volatile-ttl");

  private static final class Node {
    @Nullable NodeView view; // Null if only the settings name the node.
    int highest = UNKNOWN;
    long confirmedAt;
    boolean queried; // Whether the first query has ended.
    boolean querying;
    boolean changed = true; // Whether the view has changed since the last query began.
    long queriedAt;
    long rest;

    boolean isHealthy() {
      return view == null || view.fitForReads();
    }
  }

  private final int application;
  private final Map<NodeAddress, Node> nodes = new HashMap<>();
  private int knownReplicas;
  private long listedReplicas;
  private boolean evictsLoneKeys;

  DatabaseChoice(int application) {
    this.application = application;
  }

  /** Takes the nodes of the topology and of the settings, which may have other names for them. */
  void follow(List<NodeView> views, List<NodeAddress> configured, long now) {
    Map<NodeAddress, @Nullable NodeView> current = new HashMap<>();
    configured.forEach(address -> current.put(address, null));
    views.forEach(view -> current.put(view.address(), view));
    nodes.keySet().retainAll(current.keySet());
    current.forEach(
        (address, view) -> {
          Node node = nodes.computeIfAbsent(address, unused -> new Node());
          node.confirmedAt = node.isHealthy() ? now : node.confirmedAt;
          node.changed |= view != null && view.reachable() && !Objects.equals(view, node.view);
          node.view = view;
        });
    knownReplicas = Math.max(views.size(), configured.size()) - 1;
  }

  /**
   * Returns the nodes to query now. Each query must end with {@link #answered}.
   *
   * @param writing whether the client has marker keys. An idle client repeats no query.
   */
  List<NodeAddress> takeDue(boolean writing, long now) {
    List<NodeAddress> due = new ArrayList<>();
    nodes.forEach(
        (address, node) -> {
          boolean doubtful = node.highest == UNKNOWN || !node.isHealthy();
          if (!node.querying
              && (node.changed || writing && doubtful && now - node.queriedAt >= node.rest)) {
            node.rest = node.changed ? SECOND_NANOS : Math.min(2 * node.rest, LONGEST_REST_NANOS);
            node.changed = false;
            node.querying = true;
            node.queriedAt = now;
            due.add(address);
          }
        });
    return due;
  }

  /**
   * @param highest the node's highest database; negative if the user may select none, and empty if
   *     the query has failed
   */
  void answered(NodeAddress address, OptionalInt highest, long now) {
    Node node = nodes.get(address);
    if (node != null) {
      node.querying = false;
      node.queried = true;
      node.highest = highest.orElse(node.highest);
      node.confirmedAt = highest.isPresent() ? now : node.confirmedAt;
    }
  }

  /** Takes the master's {@code INFO}. The client cannot query a replica that only it lists. */
  void masterReported(NodeInfo info) {
    listedReplicas = info.replicas().stream().map(NodeInfo.Replica::address).distinct().count();
    evictsLoneKeys =
        info.number("maxmemory").orElse(0) > 0
            && EVICTING_LONE_KEYS.contains(info.field("maxmemory_policy"));
  }

  /** Returns how much longer a write may wait for the first answers of new nodes. */
  long patienceNanos(long now) {
    long longest = 0;
    for (Node node : nodes.values()) {
      if (!node.queried) {
        boolean reachable = node.view != null && node.view.reachable();
        long limit = reachable ? SECOND_NANOS : SECOND_NANOS / 4;
        longest = Math.max(longest, node.queriedAt + limit - now);
      }
    }
    return longest;
  }

  /**
   * Returns the database for new keys. It is empty until the first query of each node has ended.
   */
  Optional<MarkerDatabase> database(long now) {
    if (nodes.isEmpty() || nodes.values().stream().anyMatch(node -> !node.queried)) {
      return Optional.empty();
    }
    return Optional.of(
        listedReplicas > knownReplicas || evictsLoneKeys ? MarkerDatabase.OWN : ofKnownNodes(now));
  }

  /** Returns the database that applies unless the master's report rules it out. */
  MarkerDatabase ofKnownNodes(long now) {
    int highest = MarkerDatabase.HIGHEST;
    for (Node node : nodes.values()) {
      boolean trusted = node.isHealthy() || now - node.confirmedAt < TRUSTED_NANOS;
      highest = Math.min(highest, trusted ? node.highest : UNKNOWN);
    }
    return MarkerDatabase.upTo(highest, application);
  }
}
