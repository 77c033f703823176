package io.github.jedisfailover.internal.discovery;

import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.internal.base.replication.Acknowledgers;
import io.github.jedisfailover.internal.base.runtime.SwitchoverNotice;
import io.github.jedisfailover.internal.base.text.AvoidReason;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.TopologySource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;

/** The operations that the library's topology sources offer in addition to the public interface. */
@NullMarked
public interface BuiltInSource extends TopologySource {
  /** The latest reports of the monitors or nodes. Thread-safe, and does no I/O. */
  Opinions opinions();

  /**
   * Gives up the lead, the monitor's port and its state directory before it returns. The client's
   * calls continue until it is closed.
   */
  default void withdraw() {}

  /** Returns the monitors' announcements of switchovers. Thread-safe, and does no I/O. */
  default SwitchoverNotice switchoverNotice() {
    return SwitchoverNotice.NONE;
  }

  /** Describes the source's threads that keep failing. */
  default List<String> threadProblems() {
    return List.of();
  }

  /**
   * Explains to an operator why a master cannot be used or was replaced. Thread-safe, and does no
   * I/O.
   *
   * @param master the current master or the previous one
   * @return a text that follows the address in a message; empty if the master is healthy or the
   *     reason is unknown
   */
  default String trouble(NodeAddress master) {
    return "";
  }

  /**
   * The replicas whose acknowledgements voters do not count for {@link #writePromise()}. It is
   * called for each replicated write. Thread-safe, and does no I/O.
   */
  default Set<NodeAddress> uncountedReplicas() {
    return Set.of();
  }

  /**
   * The replicas that reads use only as their last choice. The result is current before a snapshot
   * is passed to the sink, and each change is followed by a snapshot. Thread-safe, and does no I/O.
   */
  default Map<NodeAddress, AvoidReason> avoidedReplicas() {
    return Map.of();
  }

  /**
   * The replicas that must have a write, if node election decides that. Otherwise the result is
   * empty, and {@link #writePromise()} and {@link #lease()} apply. It is called before and after
   * each replicated write. Thread-safe, and does no I/O.
   */
  default Optional<Acknowledgers> acknowledgers() {
    return Optional.empty();
  }

  /**
   * Has voters apply their default {@code copies} whenever the condition holds. Call it once, after
   * {@link #start}. The condition is thread-safe and never blocks.
   */
  default void requestCopiesWhile(BooleanSupplier condition) {}

  /** Why node election may not replace a failed master even without obstacles; otherwise empty. */
  default String failoverDoubt() {
    return "This client takes no part in node election. List at least three servers in 'nodes'";
  }

  /**
   * The {@code downAfter} of node election's leader, or empty if that is unknown. It is empty for
   * voters and Sentinels, whose count of a stall can begin before this client's last reply. This
   * method is thread-safe, and does no I/O.
   */
  default OptionalLong downAfterMillis() {
    return OptionalLong.empty();
  }

  /** Whether the source may report a master's failure only together with its successor. */
  default boolean defersMasterLoss() {
    return false;
  }

  /**
   * Signals that calls are waiting to learn which run ID of the master they may use. Never blocks.
   * A source with an embedded monitor ignores this, because its monitor notifies it.
   */
  default void awaitProcess() {}

  /**
   * Explains why this source cannot work until a setting or a server is changed. Thread-safe, and
   * does no I/O.
   *
   * @return empty if waiting may help
   */
  default String refusal() {
    return "";
  }

  /** The settings of the monitor that this source runs, if any. */
  default Optional<MonitorConfig> monitorConfig() {
    return Optional.empty();
  }

  /** The monitors that this source queries instead of running one. */
  default RemoteMonitors monitors() {
    return RemoteMonitors.NONE;
  }

  /**
   * Checks a new connection to the master before its first use, and may send queries on it.
   *
   * @throws redis.clients.jedis.exceptions.JedisConnectionException if it must not be used
   */
  default void admit(Connection connection) {}

  /**
   * Validates a change of the seed nodes before it takes effect.
   *
   * @throws IllegalArgumentException if this source cannot use them
   */
  default void checkNodes(List<NodeAddress> nodes) {}

  /** Replaces the seed nodes. Never blocks. A source that queries remote monitors ignores this. */
  default void nodes(List<NodeAddress> nodes) {}
}
