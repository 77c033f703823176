package io.github.jedisfailover.acceptance.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.HandFedSource;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.exceptions.PoolExhaustedException;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.SharedCounts;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;

/**
 * As after a JVM pause, a fenced write is still queued when its deadline and lease have expired.
 */
class LateFencedWriteIT {
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(3);

  private final SharedCounts counts = new SharedCounts();
  private final AtomicInteger leaseChecks = new AtomicInteger();
  private final AtomicBoolean resumed = new AtomicBoolean();

  @Test
  void isNotSent() {
    try (RedisServers servers = RedisServers.open()) {
      RedisNode master = servers.start();
      HandFedSource source = HandFedSource.of(master);
      source.lease = this::lease;
      try (RedisFailoverClient redis = client(master, source)) {
        counts.repeatUntilShared(() -> redis.incr("ahead"));
        master.command("CLIENT", "PAUSE", "60000", "WRITE");
        new Thread(new FutureTask<>(() -> redis.incr("ahead"))).start();
        await().until(() -> "1".equals(master.info("clients").get("blocked_clients")));

        FutureTask<Long> late = new FutureTask<>(() -> redis.incr("late"));
        Thread caller = new Thread(late, "paused");
        caller.start();
        await()
            .pollInterval(Duration.ofMillis(5))
            .until(
                () ->
                    late.isDone()
                        || resumed.get() && caller.getState() == Thread.State.TIMED_WAITING);
        master.command("CLIENT", "UNPAUSE");

        assertThat(late)
            .failsWithin(Waits.DEFAULT)
            .withThrowableThat()
            .withCauseInstanceOf(PoolExhaustedException.class);
        assertThat(master.command("GET", "late")).isNull();
      }
    }
  }

  /** Pauses the caller at its second lease check, which is the last one before it is queued. */
  private long lease() {
    if (Thread.currentThread().getName().equals("paused") && leaseChecks.incrementAndGet() == 2) {
      long end = System.nanoTime() + CALL_TIMEOUT.plusMillis(300).toNanos();
      await().until(() -> System.nanoTime() - end > 0);
      resumed.set(true);
    }
    return resumed.get() ? 0 : 1;
  }

  private RedisFailoverClient client(RedisNode master, HandFedSource source) {
    return RedisFailoverClient.builder()
        .nodes(master.address())
        .source(source)
        .metrics(counts)
        .clientConfig(DefaultJedisClientConfig.builder().timeoutMillis(60_000).build())
        .durability(Durability.FENCED)
        .callTimeout(CALL_TIMEOUT)
        .build();
  }
}
