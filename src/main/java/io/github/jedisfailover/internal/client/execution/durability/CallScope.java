package io.github.jedisfailover.internal.client.execution.durability;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.settings.ResolvedConfig;
import io.github.jedisfailover.internal.base.text.GroupName;
import io.github.jedisfailover.internal.client.execution.route.Deadline;
import io.github.jedisfailover.internal.client.execution.route.Lane;
import io.github.jedisfailover.internal.client.execution.route.RouteSource;
import io.github.jedisfailover.internal.client.execution.stats.CallWatch;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.internal.client.pool.connection.CommandListener;
import io.github.jedisfailover.internal.client.routing.RouteTable;
import io.github.jedisfailover.internal.client.routing.limits.LimitRule;
import io.github.jedisfailover.internal.client.routing.limits.Patience;
import io.github.jedisfailover.internal.client.routing.limits.StallWait;
import io.github.jedisfailover.internal.client.routing.limits.TimeLimits;
import io.github.jedisfailover.internal.client.routing.retry.ReplyEffect;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.TopologyView;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;

/** The settings and services of a client or view that a durable write needs. */
@NullMarked
public interface CallScope {
  Supplier<ResolvedConfig> settings();

  ResolvedConfig config();

  MonotonicClock clock();

  CallWatch watch();

  TopologyView topology();

  RouteSource routes();

  DurabilityGuard writes();

  /** Learns which writes the replicas have acknowledged. */
  CommandListener following();

  /** Receives each node at which a call has failed. Never blocks. */
  Consumer<NodeAddress> trouble();

  BooleanSupplier closed();

  /** Whether a call fails at once instead of waiting for a node. */
  boolean failsFast();

  /** Whether each attempt ends at the call's deadline instead of at the socket timeout. */
  boolean isLimited();

  /** Judges a value or an error reply, with the script's text if the client knows it. */
  ReplyEffect effectOf(@Nullable Object reply, CommandArguments command);

  /** Returns the rule for the time limits of an attempt under the current settings. */
  default LimitRule limitRule() {
    ResolvedConfig config = config();
    return new LimitRule(
        config.callTimeout().toNanos(),
        config.clientConfig().getSocketTimeoutMillis(),
        failsFast() ? config.checkTimeoutMillis() : 0,
        isLimited(),
        config.writesOutlastSocketTimeout());
  }

  /** Returns the current limits of a call that began at this time, and has no other node to try. */
  default TimeLimits limits(long start) {
    return limitRule().of(start, clock().nanos(), Patience.NONE, StallWait.NONE);
  }

  /** Returns the deadline of a call that began at this time. */
  default Deadline deadline(long start) {
    return new Deadline(clock(), topology(), settings(), start);
  }

  /** Returns a deadline at a fixed time from now. */
  default Deadline deadlineIn(Duration limit) {
    return new Deadline(clock(), topology(), limit);
  }

  /**
   * Sleeps until a master that refuses connections may be worth another attempt.
   *
   * @return true if the master has ended the sleep, and false if the time or a new topology has
   * @throws redis.clients.jedis.exceptions.JedisException if the thread is interrupted
   */
  default boolean awaitMaster(RouteTable<Lane> seen, long nanos) {
    NodePool master = seen.master().pool();
    CountDownLatch signal = master.waiters().nextChange();
    return isCurrent(seen) && master.waiters().await(signal, nanos, trouble()) && isCurrent(seen);
  }

  private boolean isCurrent(RouteTable<Lane> seen) {
    return routes().table().version().compareTo(seen.version()) == 0;
  }

  /** The beginning of each exception message. */
  default String messagePrefix() {
    return GroupName.HEADING.formatted(config().masterName());
  }

  /**
   * Returns the message for a call that a setting or the state of the monitors has kept from being
   * sent.
   */
  default String notSent(String callName, String reason) {
    String subject =
        callName.equals(CallWatch.BORROW)
            ? "cannot borrow a connection"
            : callName + " was not sent";
    return messagePrefix() + subject + ": " + reason;
  }
}
