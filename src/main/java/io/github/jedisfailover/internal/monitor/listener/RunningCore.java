package io.github.jedisfailover.internal.monitor.listener;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.CoreView;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.core.message.OrderResult;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.NullMarked;

/** The state machine of a running monitor, as those see it who ask it from other threads. */
@NullMarked
public interface RunningCore {
  /** Hands it an input; waits for a bounded time at most. */
  void feed(CoreInput input);

  /** What it would tell now; fails if the monitor is closed or stuck. */
  CompletableFuture<CoreView> view();

  /**
   * Gives an operator's order and waits for what comes of it.
   *
   * @throws CancellationException if the monitor is closed, with a reason
   */
  OrderResult order(Order order, Duration limit) throws TimeoutException, InterruptedException;

  /**
   * Another voter's question: whether this master is down, and for whom this monitor votes.
   *
   * @param candidate who stands, or {@code *}
   * @throws CancellationException if the monitor is closed, with a reason
   */
  CoreAction.AnswerPeer vote(NodeAddress master, long epoch, String candidate, Duration limit)
      throws TimeoutException, InterruptedException;
}
