package io.github.jedisfailover.internal.client.execution.call;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.startup.RehearsalGate;
import io.github.jedisfailover.internal.client.execution.consistency.ReadGuard;
import io.github.jedisfailover.internal.client.execution.failure.FailureClassifier;
import io.github.jedisfailover.internal.client.execution.route.Lane;
import io.github.jedisfailover.internal.client.execution.route.NodeBreaker;
import io.github.jedisfailover.internal.client.pool.dial.DialGate;
import java.lang.invoke.MethodHandles;
import java.net.ConnectException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * Loads and runs the retry code soon after the start, on throwaway objects. Its first use takes
 * about 50 ms of class loading and linking, which a call would otherwise spend during a failover.
 */
@NullMarked
public final class RetryWarmUp {

  private static final long DELAY_MILLIS = 500;
  private static final AtomicBoolean CLAIMED = new AtomicBoolean();

  private RetryWarmUp() {}

  public static void schedule(CallContext context, DaemonThreads threads) {
    RehearsalGate.runOnce(CLAIMED, threads, context.clock(), DELAY_MILLIS, () -> play(context));
  }

  private static void play(CallContext context) {
    RuntimeException failure = new JedisConnectionException("rehearsal");
    FailureClassifier.classify(failure, null);
    FailureClassifier.trouble(failure);
    CallRetry.Attempts attempts = new CallRetry(context).newCall();
    attempts.failed(failure);
    attempts.schedule(1, 1);
    NodeBreaker breaker = new NodeBreaker("rehearsal");
    breaker.failed(failure, true);
    breaker.admits();
    refuseTwice(new DialGate(context.clock()));
    Lane master = context.routes().table().master();
    if (master != null) {
      master.pool().writingSince(); // A change of the master queries this before it wakes callers.
    }
    // These classes cannot run without a node.
    List.of(
            RepeatedCall.class,
            WriteRecovery.class,
            CandidateRounds.class,
            ReadGuard.Call.class,
            Blocked.class)
        .forEach(RetryWarmUp::link);
  }

  private static void refuseTwice(DialGate gate) {
    JedisConnectionException refusal = new JedisConnectionException("rehearsal");
    refusal.addSuppressed(new ConnectException());
    for (int i = 0; i < 2; i++) {
      try {
        gate.connect(
            () -> {
              throw refusal;
            });
      } catch (JedisConnectionException e) {
        FailureClassifier.isRefusedConnection(e);
      }
    }
  }

  private static void link(Class<?> type) {
    try {
      MethodHandles.lookup().ensureInitialized(type);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(type + " is in another package", e);
    }
  }
}
