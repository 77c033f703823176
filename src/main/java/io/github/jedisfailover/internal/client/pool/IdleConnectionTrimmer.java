package io.github.jedisfailover.internal.client.pool;

import java.time.Duration;
import org.apache.commons.pool2.PooledObject;
import org.apache.commons.pool2.impl.DefaultEvictionPolicy;
import org.apache.commons.pool2.impl.EvictionConfig;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;

/**
 * Closes idle connections beyond {@code maxIdle} periodically instead of when they are returned.
 * Reads rotate among the replicas, so the demand on each pool fluctuates, and Commons Pool would
 * constantly close and reopen the surplus. The same applies to consumers that poll in a loop.
 */
@NullMarked
final class IdleConnectionTrimmer extends DefaultEvictionPolicy<Connection> {
  private static final Duration PERIOD = Duration.ofSeconds(30);
  private static final Duration UNUSED = Duration.ofSeconds(1);

  private final int maxIdle;

  private IdleConnectionTrimmer(int maxIdle) {
    this.maxIdle = maxIdle;
  }

  /**
   * Installs the trimmer, unless the pool can have no surplus or has a custom eviction policy.
   *
   * @param allowance how many connections consumers may open beyond {@code maxTotal}
   */
  static void closeLater(GenericObjectPoolConfig<Connection> config, int allowance) {
    // Commons Pool lowers minIdle to maxIdle, even if that is -1 for no limit.
    if (config.getMaxIdle() < 0) {
      config.setMaxIdle(Integer.MAX_VALUE);
    }
    int most = config.getMaxTotal() < 0 ? Integer.MAX_VALUE : config.getMaxTotal() + allowance;
    int maxIdle = config.getMaxIdle();
    boolean customPolicy =
        config.getEvictionPolicy() != null
            || !DefaultEvictionPolicy.class.getName().equals(config.getEvictionPolicyClassName());
    if (maxIdle >= most || customPolicy) {
      return;
    }
    config.setMaxIdle(most);
    config.setEvictionPolicy(new IdleConnectionTrimmer(Math.max(maxIdle, config.getMinIdle())));
    if (config.getDurationBetweenEvictionRuns().compareTo(Duration.ZERO) <= 0) {
      config.setTimeBetweenEvictionRuns(PERIOD);
      config.setNumTestsPerEvictionRun(-1); // Examine all idle connections.
    }
  }

  @Override
  public boolean evict(EvictionConfig config, PooledObject<Connection> idle, int idleCount) {
    boolean surplus = idleCount > maxIdle && idle.getIdleDuration().compareTo(UNUSED) >= 0;
    return surplus || super.evict(config, idle, idleCount);
  }
}
