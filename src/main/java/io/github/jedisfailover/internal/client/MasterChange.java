package io.github.jedisfailover.internal.client;

import io.github.jedisfailover.config.PromoteOption;
import io.github.jedisfailover.exceptions.SwitchoverFailedException;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.runtime.TopologyHub;
import io.github.jedisfailover.internal.discovery.SwitchoverSource;
import io.github.jedisfailover.internal.discovery.staticnodes.StaticSource;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import io.github.jedisfailover.topology.TopologySource;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Planned changes of the master, by whichever means the source of one client has. Thread-safe. */
public final class MasterChange {
  public static final Duration LIMIT = Duration.ofSeconds(30);

  private final String group;
  private final TopologySource source;
  private final TopologyHub hub;
  private final MonotonicClock clock;
  private final BooleanSupplier closed;

  MasterChange(
      String masterName,
      TopologySource source,
      TopologyHub hub,
      MonotonicClock clock,
      BooleanSupplier closed) {
    this.group = "Master group '" + masterName + "': ";
    this.source = source;
    this.hub = hub;
    this.clock = clock;
    this.closed = closed;
  }

  /** Returns when this client knows the new master. */
  public void promote(NodeAddress target, Set<PromoteOption> options) {
    if (!(source instanceof StaticSource able)) {
      throw new UnsupportedOperationException(
          "promote requires staticNodes. With monitors or Sentinels, use switchover");
    }
    able.promote(target, options)
        .ifPresent(
            reason -> {
              throw new SwitchoverFailedException(group + reason);
            });
  }

  /** Returns when this client knows that the master has changed. */
  public void switchover(Optional<NodeAddress> to) {
    if (!(source instanceof SwitchoverSource able)) {
      throw new UnsupportedOperationException(
          "switchover requires monitors or Sentinels. With staticNodes, use promote");
    }
    long start = clock.nanos();
    TopologySnapshot old = hub.current();
    able.switchover(to, LIMIT)
        .ifPresent(
            reason -> {
              throw new SwitchoverFailedException(group + reason);
            });
    TopologySnapshot now = hub.current();
    while (now.master().isEmpty() || !hasMoved(old, now)) {
      Duration left = LIMIT.minusNanos(clock.nanos() - start);
      if (left.isNegative() || closed.getAsBoolean()) {
        throw new SwitchoverFailedException(
            group + "ERR no new master within " + LIMIT.toMillis() + " ms");
      }
      now = hub.awaitNewerThan(now.version(), left).orElse(hub.current());
    }
  }

  /** A client that has missed one change may move the master back, which makes two epochs. */
  private static boolean hasMoved(TopologySnapshot old, TopologySnapshot now) {
    return !now.master().map(NodeView::address).equals(old.master().map(NodeView::address))
        || now.version().configEpoch() - old.version().configEpoch() >= 2;
  }
}
