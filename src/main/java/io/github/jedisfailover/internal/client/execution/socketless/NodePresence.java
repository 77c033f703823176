package io.github.jedisfailover.internal.client.execution.socketless;

import io.github.jedisfailover.internal.client.execution.call.Attempt;
import io.github.jedisfailover.internal.client.execution.call.CallContext;
import io.github.jedisfailover.internal.client.execution.call.NodeSearch;
import io.github.jedisfailover.internal.client.execution.route.Lane;
import io.github.jedisfailover.internal.client.routing.CommandIntent;
import io.github.jedisfailover.topology.NodeView;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;

/**
 * Determines whether any node answers. An object without a socket needs that for the checks in
 * which Jedis relies on its connection. During a failover, the replicas answer. Thread-safe.
 */
@NullMarked
final class NodePresence {
  private static final CommandArguments BORROW = new CommandArguments(Command.PING);

  private NodePresence() {}

  /** Never blocks. */
  static boolean anyAnswers(CallContext context) {
    Lane master = context.routes().table().master();
    return master != null && master.pool().isReachable()
        || context.topology().current().nodes().stream().anyMatch(NodeView::reachable);
  }

  /**
   * Waits for a node as a call does, and throws the call's exception if there is none. The topology
   * can be outdated, so a connection to the master also ends the wait.
   */
  static void awaitAny(CallContext context, BooleanSupplier cancelled) {
    if (!anyAnswers(context)) {
      new NodeSearch(context)
          .runUnless(
              () -> cancelled.getAsBoolean() || anyAnswers(context),
              BORROW,
              CommandIntent.MASTER_ONLY,
              0,
              (lane, rounds) -> {
                Attempt.borrow(lane, rounds.plan()).close();
                return lane;
              });
    }
  }
}
