package io.github.jedisfailover.internal.client.execution.call;

import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.exceptions.PoolExhaustedException;
import io.github.jedisfailover.internal.base.connection.CallerInterrupt;
import io.github.jedisfailover.internal.client.execution.failure.LoginFailures;
import io.github.jedisfailover.internal.client.execution.failure.NodeFault;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.internal.client.routing.retry.GiveUpRule;
import io.github.jedisfailover.internal.client.routing.retry.GiveUpRule.FullPool;
import io.github.jedisfailover.internal.client.routing.retry.GiveUpRule.Login;
import io.github.jedisfailover.internal.client.routing.retry.GiveUpRule.Verdict;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Ends a call that still has attempts and time, after an interrupt or by the {@link GiveUpRule}.
 * Not thread-safe: each call has its own.
 */
@NullMarked
final class EarlyEnd {
  private final CallContext context;
  private final RetryState state;
  private final Supplier<String> callName;
  private Optional<JedisException> interrupt = Optional.empty();
  private Optional<JedisException> refusal = Optional.empty();
  private int lockedOutReplicas;

  EarlyEnd(CallContext context, RetryState state, Supplier<String> callName) {
    this.context = context;
    this.state = state;
    this.callName = callName;
  }

  void beginRound() {
    lockedOutReplicas = 0;
  }

  /**
   * Records whether an interrupt has caused the failure. A cancelled call tries no other node,
   * which would add load there and could block again.
   */
  boolean endsByInterrupt(NodePool node, RuntimeException failure) {
    if (CallerInterrupt.caused(failure)) {
      String text = "Interrupted while waiting for " + node.address();
      interrupt = Optional.of(new JedisException(text, new InterruptedException()));
    }
    return isInterrupted();
  }

  boolean isInterrupted() {
    return interrupt.isPresent();
  }

  void throwIfInterrupted() {
    if (interrupt.isPresent()) {
      throw interrupt.get();
    }
  }

  /** Returns the exception that explains why waiting for a node would not help. */
  Optional<JedisException> refusal() {
    return refusal;
  }

  void failedAtMaster(NodePool master, RuntimeException failure, NodeFault fault) {
    Verdict verdict =
        fault == NodeFault.FULL
            ? atFullMaster(master)
            : GiveUpRule.atMaster(login(master, failure));
    if (verdict == Verdict.CHECK_MASTER) {
      context.trouble().accept(master.address());
    } else if (verdict == Verdict.POOL_EXHAUSTED) {
      refuse(new PoolExhaustedException(callName.get() + ": " + failure.getMessage(), failure));
    } else if (verdict == Verdict.LOGIN_REJECTED) {
      refuse(
          LoginFailures.explain(failure, master.address(), context.config().clientConfig()),
          failure);
    }
  }

  private Verdict atFullMaster(NodePool master) {
    boolean limited = context.isLimited();
    boolean responds = limited || master.probe().responds(Long.MAX_VALUE);
    return GiveUpRule.atFullMaster(
        new FullPool(responds, master.isRetired(), master.isEmpty()), limited);
  }

  /** See {@link GiveUpRule#atReplicas}. */
  void failedAtReplica(
      NodePool replica, RuntimeException failure, int replicas, boolean hasFallback) {
    if (!context.routes().policy().allowsMaster() && login(replica, failure).isLockedOut()) {
      lockedOutReplicas++;
      if (GiveUpRule.atReplicas(lockedOutReplicas, replicas, hasFallback) == Verdict.UNAVAILABLE) {
        state.giveUp();
      }
    }
  }

  private Login login(NodePool node, RuntimeException failure) {
    JedisClientConfig config = context.config().clientConfig();
    boolean open = LoginFailures.hasFixedPassword(config) && node.hasOpenConnection();
    boolean recreated =
        !open
            && LoginFailures.isRejectedPassword(failure, config)
            && node.logins()
                .retriesAfterRejection(context.clock().nanos(), context.config().callTimeout());
    return new Login(LoginFailures.isLasting(failure, config), open, recreated);
  }

  /** Returns whether the call ends instead of waiting for its next round. */
  boolean endsBeforeWaiting(boolean hasMaster) {
    String rejection = hasMaster ? "" : context.watch().rejectedLogin();
    Verdict verdict = GiveUpRule.beforeWaiting(!rejection.isEmpty(), context.failsFast());
    if (verdict == Verdict.LOGIN_REJECTED) {
      refuse(rejection, null);
    } else if (verdict == Verdict.UNAVAILABLE) {
      state.giveUp();
    }
    return verdict != Verdict.CONTINUE;
  }

  /** Ends the call, because a wrong setting would make every further attempt fail too. */
  void refuse(String reason, @Nullable RuntimeException cause) {
    refuse(new MasterUnavailableException(context.notSent(callName.get(), reason), cause));
  }

  private void refuse(JedisException failure) {
    state.giveUp();
    refusal = Optional.of(failure);
  }
}
