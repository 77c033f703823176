package io.github.jedisfailover.internal.client.execution.durability;

import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.execution.route.RouteSource;
import io.github.jedisfailover.internal.client.execution.stats.CallWatch;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.TopologyView;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** The settings and services of a client or view that a durable write needs. */
@NullMarked
public interface CallScope {
  FailoverConfig config();

  MonotonicClock clock();

  CallWatch watch();

  TopologyView topology();

  RouteSource routes();

  DurabilityGuard writes();

  /** Receives each node at which a call has failed. Never blocks. */
  Consumer<NodeAddress> trouble();

  BooleanSupplier closed();

  /** Whether a call fails at once instead of waiting for a node. */
  boolean failsFast();

  /** Whether each attempt ends at the call's deadline instead of at the socket timeout. */
  boolean isLimited();

  /** The beginning of each exception message. */
  default String messagePrefix() {
    return "Master group '" + config().masterName() + "': ";
  }

  /**
   * The message for a call that a setting or the state of the monitors has kept from being sent.
   */
  default String notSent(String what, String reason) {
    String subject =
        what.equals(CallWatch.BORROW) ? "cannot borrow a connection" : what + " was not sent";
    return messagePrefix() + subject + ": " + reason;
  }
}
