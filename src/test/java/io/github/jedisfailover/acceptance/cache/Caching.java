package io.github.jedisfailover.acceptance.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.FailoverBuilder;
import io.github.jedisfailover.config.CacheLimits;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import org.awaitility.core.ThrowingRunnable;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.csc.CacheConfig;

/** Steps that the tests of the cache share. A stalled machine may turn any hit into a miss. */
final class Caching {
  /** With these limits no heartbeat is sent, and only the test decides when a barrier is needed. */
  static final CacheLimits RELAXED = CacheLimits.DEFAULT.withMaxStaleness(Duration.ofHours(1));

  private Caching() {}

  static <B extends FailoverBuilder<B>> B enable(B builder) {
    return builder.cacheConfig(CacheConfig.builder().build()).cacheLimits(RELAXED);
  }

  static boolean isHit(UnifiedJedis client, Runnable read) {
    long before = client.getCache().getStats().getHitCount();
    read.run();
    return client.getCache().getStats().getHitCount() > before;
  }

  /** Repeats a read until the cache serves it. */
  static void cache(UnifiedJedis client, Runnable read) {
    eventually(() -> assertThat(isHit(client, read)).as("a hit").isTrue());
  }

  /** Repeats steps on this thread until their assertions hold. */
  static void eventually(ThrowingRunnable steps) {
    await()
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(5))
        .atMost(Waits.DEFAULT)
        .untilAsserted(steps);
  }
}
