package io.github.jedisfailover.acceptance.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.HandFedSource;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;

/** As after a JVM pause, a fenced write gets its reply when its deadline and lease have expired. */
class LateLeaseCheckIT {
  @Test
  void succeedsIfTheLeaseIsRenewedShortlyAfterwards() {
    assertThat(incrementLate(2)).isEqualTo(1);
  }

  @Test
  void hasAnUnknownOutcomeIfTheLeaseIsNotRenewed() {
    assertThatThrownBy(() -> incrementLate(Integer.MAX_VALUE))
        .isInstanceOf(OutcomeUnknownException.class)
        .hasMessageContaining("the master replied");
  }

  /**
   * @param expiredChecks how often the caller finds the lease expired after the write has run
   */
  private static long incrementLate(int expiredChecks) {
    try (RedisServers servers = RedisServers.open()) {
      RedisNode master = servers.start();
      Thread caller = Thread.currentThread();
      AtomicInteger checks = new AtomicInteger();
      HandFedSource source = HandFedSource.of(master);
      source.lease =
          () -> {
            boolean replied =
                caller.equals(Thread.currentThread())
                    && (checks.get() > 0 || master.calls("incr") > 0);
            return replied && checks.getAndIncrement() < expiredChecks ? 0 : 1;
          };
      try (RedisFailoverClient redis =
          RedisFailoverClient.builder()
              .nodes(master.address())
              .source(source)
              .clientConfig(DefaultJedisClientConfig.builder().timeoutMillis(60_000).build())
              .durability(Durability.FENCED)
              .callTimeout(Duration.ofSeconds(2))
              .build()) {
        redis.set("n", "0");
        master.command("CLIENT", "PAUSE", "3500", "WRITE");
        return redis.incr("n");
      }
    }
  }
}
