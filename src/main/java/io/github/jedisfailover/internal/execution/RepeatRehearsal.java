package io.github.jedisfailover.internal.execution;

import java.lang.invoke.MethodHandles;
import java.util.List;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * Runs what only a failed attempt needs, on objects of its own. The first time takes some 50 ms of
 * loading and linking, which a call would else spend in the middle of a failover.
 */
final class RepeatRehearsal {
  private static final List<Class<?>> NEED_A_NODE =
      List.of(RepeatedCall.class, CandidateRounds.class, ReadGuard.Call.class, Blocked.class);

  private RepeatRehearsal() {}

  static void play(CallContext context) {
    RuntimeException failure = new JedisConnectionException("rehearsal");
    FailureClassifier.classify(failure, null);
    FailureClassifier.trouble(failure);
    new CallRetry(context).newCall().failed(failure);
    NodeBreaker breaker = new NodeBreaker("rehearsal");
    breaker.failed(failure, true);
    breaker.admits();
    NEED_A_NODE.forEach(RepeatRehearsal::link);
  }

  private static void link(Class<?> type) {
    try {
      MethodHandles.lookup().ensureInitialized(type);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(type + " is in another package", e);
    }
  }
}
