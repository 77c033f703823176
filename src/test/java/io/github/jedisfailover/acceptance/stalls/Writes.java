package io.github.jedisfailover.acceptance.stalls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RoutedJedis;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.testing.RedisNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import redis.clients.jedis.exceptions.JedisException;

/** One write of each caller, on its own thread. A failed assertion names the callers concerned. */
final class Writes {
  private final List<String> names;
  private final Map<String, Object> outcomes = new ConcurrentHashMap<>();
  private final Map<String, Duration> durations = new ConcurrentHashMap<>();

  private Writes(List<Caller> callers) {
    names = callers.stream().map(Caller::name).toList();
  }

  static Writes start(List<Caller> callers) {
    return start(callers, redis -> redis);
  }

  static Writes start(List<Caller> callers, UnaryOperator<RoutedJedis> view) {
    return start(callers, view, Thread::new);
  }

  static Writes start(
      List<Caller> callers, UnaryOperator<RoutedJedis> view, ThreadFactory threads) {
    Writes writes = new Writes(callers);
    for (Caller caller : callers) {
      Thread thread = threads.newThread(() -> writes.run(caller, view.apply(caller.redis())));
      thread.setDaemon(true);
      thread.start();
    }
    return writes;
  }

  private void run(Caller caller, RoutedJedis redis) {
    long start = System.nanoTime();
    Object outcome;
    try {
      outcome = caller.path().increment(redis, caller.name());
    } catch (RuntimeException e) {
      outcome = e;
    }
    durations.put(caller.name(), Duration.ofNanos(System.nanoTime() - start));
    outcomes.put(caller.name(), outcome);
  }

  void assertWaitingFor(Duration stall) {
    DaemonThreads.pause(stall.toMillis()); // This is the length of the injected fault.
    assertWaiting();
  }

  void assertWaiting() {
    assertThat(outcomes).as("writes that have ended").isEmpty();
  }

  /** Waits for the writes, and compares both their replies and the node's data with the value. */
  void assertCounted(long value, RedisNode node) {
    assertOutcomes(outcome -> outcome.equals(value));
    assertThat((List<?>) node.command("MGET", names.toArray(String[]::new)))
        .as("the values of %s", names)
        .allMatch(Long.toString(value)::equals);
  }

  /** Waits for the writes, which must all have an unknown outcome. */
  void assertUnknown() {
    assertOutcomes(OutcomeUnknownException.class::isInstance);
  }

  void assertFailedAfter(Duration timeout) {
    assertOutcomes(JedisException.class::isInstance);
    Duration least = timeout.minusMillis(100); // A call may omit a last backoff.
    assertThat(durations.entrySet()).noneMatch(write -> write.getValue().compareTo(least) < 0);
  }

  private void assertOutcomes(Predicate<Object> expected) {
    await()
        .pollDelay(Duration.ZERO)
        .untilAsserted(
            () ->
                assertThat(names)
                    .as("writes that still wait")
                    .filteredOn(name -> !outcomes.containsKey(name))
                    .isEmpty());
    assertThat(outcomes.entrySet())
        .as("unexpected outcomes")
        .filteredOn(write -> !expected.test(write.getValue()))
        .isEmpty();
  }
}
