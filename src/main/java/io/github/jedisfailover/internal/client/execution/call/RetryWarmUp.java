package io.github.jedisfailover.internal.client.execution.call;

import io.github.jedisfailover.internal.client.execution.consistency.ReadGuard;
import io.github.jedisfailover.internal.client.execution.failure.FailureClassifier;
import io.github.jedisfailover.internal.client.execution.route.NodeBreaker;
import java.lang.invoke.MethodHandles;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * Loads and runs the retry code at startup, on throwaway objects. Its first use takes about 50 ms
 * of class loading and linking, which a call would otherwise spend during a failover.
 */
@NullMarked
public final class RetryWarmUp {
  private static final List<Class<?>> NEED_A_NODE =
      List.of(RepeatedCall.class, CandidateRounds.class, ReadGuard.Call.class, Blocked.class);

  private RetryWarmUp() {}

  public static void play(CallContext context) {
    RuntimeException failure = new JedisConnectionException("rehearsal");
    FailureClassifier.classify(failure, null);
    FailureClassifier.trouble(failure);
    new CallRetry(context).newCall().failed(failure);
    NodeBreaker breaker = new NodeBreaker("rehearsal");
    breaker.failed(failure, true);
    breaker.admits();
    NEED_A_NODE.forEach(RetryWarmUp::link);
  }

  private static void link(Class<?> type) {
    try {
      MethodHandles.lookup().ensureInitialized(type);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(type + " is in another package", e);
    }
  }
}
