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

/** Gives other threads access to the state machine of a running monitor. */
@NullMarked
public interface RunningCore {
  /** Queues an input. It blocks only for a bounded time. */
  void feed(CoreInput input);

  /** Requests the current view. The future fails if the monitor is closed or stuck. */
  CompletableFuture<CoreView> view();

  /**
   * Executes an operator's command and waits for its result.
   *
   * @throws CancellationException if the monitor is closed, with a reason
   */
  OrderResult order(Order order, Duration limit) throws TimeoutException, InterruptedException;

  /**
   * Answers {@code SENTINEL IS-MASTER-DOWN-BY-ADDR}: whether the master is down, and for whom this
   * monitor votes.
   *
   * @param candidate the ID of the monitor that requests a vote, or {@code *}
   * @throws CancellationException if the monitor is closed, with a reason
   */
  CoreAction.AnswerPeer vote(NodeAddress master, long epoch, String candidate, Duration limit)
      throws TimeoutException, InterruptedException;
}
