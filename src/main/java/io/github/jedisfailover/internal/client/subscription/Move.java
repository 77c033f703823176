package io.github.jedisfailover.internal.client.subscription;

import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.client.execution.call.CallContext;
import io.github.jedisfailover.internal.client.execution.route.Lane;
import io.github.jedisfailover.internal.client.pool.PubSubLink;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Takes a subscription to its next node after a switchover, with a {@link Splice}. If that fails,
 * the subscription continues as after a broken connection. Only the reading thread uses it, once.
 */
@NullMarked
final class Move {
  private static final Log log = Log.of(Move.class);
  private static final long LIMIT_NANOS = 2_000_000_000L;

  private final CallContext context;
  private final Conversation conversation;
  private final Target target;
  private final PubSubLink former;
  private final Splice splice;

  /** Reaches the nodes in the way of the subscription. */
  interface Target {
    /** Runs the step at the master or at the subscription's next node, unless it is too late. */
    <T> Optional<T> find(BooleanSupplier late, boolean master, Function<Lane, T> step);

    PubSubLink borrow(Lane node);

    /** Opens the link and runs the renewal. It closes the link after a failure. */
    void use(Lane node, PubSubLink link, Runnable renewal);

    /** Returns whether it listens to keyspace events, some of which no replica sends. */
    boolean needsMasterEvents();
  }

  private record At<T>(Lane node, T connection) {}

  /**
   * @param conversation has left the former connection
   */
  Move(CallContext context, Conversation conversation, Target target, PubSubLink former) {
    this.context = context;
    this.conversation = conversation;
    this.target = target;
    this.former = former;
    long start = context.clock().nanos();
    splice = new Splice(former, () -> context.clock().nanos() - start > LIMIT_NANOS);
  }

  /** Closes the former connection, and appends all that was read to the backlog. */
  void run(Backlog backlog) {
    boolean gapless = false;
    try (former) {
      splice.prepare();
      join();
      splice.complete();
      gapless = !target.needsMasterEvents();
    } catch (JedisException e) {
      log.info(
          "[{}] A subscription cannot follow the switchover without a gap: {}",
          context.config().clientName(),
          String.valueOf(e.getMessage()));
    }
    backlog.add(splice.beforeMark(), gapless);
    if (conversation.link() == null) {
      backlog.add(former);
    } else {
      backlog.add(splice.afterMark(!gapless), gapless);
    }
  }

  /** The mark is published outside the pool, which the subscriptions may have filled. */
  private void join() {
    At<NodeConnection> master = find(true, node -> node.pool().dialler().dial());
    try {
      At<PubSubLink> next = find(false, target::borrow);
      target.use(
          next.node(),
          next.connection(),
          () -> conversation.continueOn(next.connection(), splice, master.connection()));
    } finally {
      master.node().pool().dialler().end(master.connection());
    }
  }

  private <T> At<T> find(boolean master, Function<Lane, T> connect) {
    return target
        .find(former::isCut, master, node -> new At<>(node, connect.apply(node)))
        .orElseThrow(() -> new JedisConnectionException("no node was available in time"));
  }
}
