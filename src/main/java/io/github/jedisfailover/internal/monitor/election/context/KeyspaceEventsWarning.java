package io.github.jedisfailover.internal.monitor.election.context;

import io.github.jedisfailover.internal.base.text.ConfigAdvice;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Warns if the nodes publish different keyspace events. Redis does not replicate the setting, and
 * Spring sets it only on the current master, so its listeners would get no events after a failover.
 */
@NullMarked
public final class KeyspaceEventsWarning {
  public static final List<String> READ = List.of("CONFIG", "GET", "notify-keyspace-events");

  /** The nodes are read at different times, and a script changes one after the other. */
  static final long DELAY_MILLIS = 3_000;

  /** The values that the last warning has reported, and that have not changed since. */
  private final Map<NodeAddress, String> reported = new HashMap<>();

  private Map<NodeAddress, String> seen = Map.of();
  private long seenSince;

  /**
   * Returns the warning when it is due. A node that only reconnects does not cause another one.
   *
   * @param values the setting of each node that answers. Redis reports equal flags as equal text
   */
  public Optional<String> check(Map<NodeAddress, String> values, long now) {
    if (!values.equals(seen)) {
      seen = new TreeMap<>(values);
      seenSince = now;
      reported
          .entrySet()
          .removeIf(e -> !e.getValue().equals(values.getOrDefault(e.getKey(), e.getValue())));
    }
    if (now - seenSince < DELAY_MILLIS
        || Set.copyOf(values.values()).size() < 2
        || reported.keySet().containsAll(values.keySet())) {
      return Optional.empty();
    }
    reported.clear();
    reported.putAll(values);
    String nodes =
        seen.entrySet().stream()
            .map(node -> "'" + node.getValue() + "' on " + node.getKey())
            .collect(Collectors.joining(", "));
    return Optional.of(
        "The setting notify-keyspace-events differs between the nodes (%s), so listeners can lose their events after a failover. Run 'CONFIG SET notify-keyspace-events %s' on every node%s"
            .formatted(nodes, allFlags(), ConfigAdvice.PERMANENT));
  }

  /** After a failover, only a replica may have the flags that the application needs. */
  private String allFlags() {
    return String.join("", seen.values())
        .chars()
        .distinct()
        .sorted()
        .mapToObj(Character::toString)
        .collect(Collectors.joining());
  }
}
