package io.github.jedisfailover.internal.base.jedis;

import org.apache.commons.pool2.impl.GenericObjectPoolConfig;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;
import redis.clients.jedis.ConnectionPoolConfig;

/**
 * Jedis' default pool configuration, which records the sizes that were set so that a preset can
 * supply the others. In any other configuration, a size of 8 may be the default or a choice.
 */
@NullMarked
public final class UnsizedPoolConfig extends ConnectionPoolConfig {
  private boolean hasMaxTotal;
  private boolean hasMaxIdle;
  private int leastSize;
  private int sizeWithRecommended = -1; // Negative unless that preset ignores these settings.

  /**
   * Returns a copy with the sizes that were not set. A configuration of the application's own keeps
   * all its sizes.
   */
  public static <T> GenericObjectPoolConfig<T> sized(GenericObjectPoolConfig<T> config, int size) {
    GenericObjectPoolConfig<T> copy = config.clone();
    if ((Object) copy instanceof UnsizedPoolConfig unsized) {
      unsized.supply(size);
    }
    return copy;
  }

  /**
   * Makes the preset {@code recommended} use the default configuration instead of this one.
   *
   * @param size replaces the preset's size if it is larger
   */
  public void ignoreWithRecommended(int size) {
    sizeWithRecommended = size;
  }

  /** Returns the configuration that the preset {@code recommended} uses for the given one. */
  public static GenericObjectPoolConfig<Connection> forRecommended(
      GenericObjectPoolConfig<Connection> config) {
    if (!(config instanceof UnsizedPoolConfig own) || own.sizeWithRecommended < 0) {
      return config;
    }
    UnsizedPoolConfig defaults = new UnsizedPoolConfig();
    defaults.leastSize = own.sizeWithRecommended;
    return defaults;
  }

  /** Returns whether the application has left {@code maxTotal} unset. */
  public static boolean isUnsized(GenericObjectPoolConfig<?> config) {
    return config instanceof UnsizedPoolConfig own && !own.hasMaxTotal;
  }

  @Override
  public void setMaxTotal(int maxTotal) {
    super.setMaxTotal(maxTotal);
    hasMaxTotal = true;
  }

  @Override
  public void setMaxIdle(int maxIdle) {
    super.setMaxIdle(maxIdle);
    hasMaxIdle = true;
  }

  private void supply(int size) {
    if (!hasMaxTotal) {
      super.setMaxTotal(Math.max(Math.max(size, leastSize), getMinIdle()));
    }
    if (!hasMaxIdle) {
      super.setMaxIdle(getMaxTotal()); // A lower limit would close and reopen connections.
    }
  }
}
