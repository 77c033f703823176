package io.github.jedisfailover.internal.client;

import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.config.RetryPolicy;
import io.github.jedisfailover.event.FailoverEvent;
import io.github.jedisfailover.internal.base.runtime.EventDispatcher;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.settings.NamedSettings;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.JedisClientConfig;

/**
 * The configuration in force of one client, and how it is changed: one change after the other, put
 * into force, logged and told to listeners before it returns. Thread-safe.
 */
@NullMarked
public final class LiveSettings {
  private static final Logger log =
      LoggerFactory.getLogger("io.github.jedisfailover.RedisFailover");

  private final ReentrantLock lock = new ReentrantLock();
  private final EventDispatcher events;
  private final MonotonicClock clock;
  private volatile FailoverConfig config;
  private volatile Consumer<FailoverConfig> taker = changed -> {};

  LiveSettings(FailoverConfig config, EventDispatcher events, MonotonicClock clock) {
    this.config = config;
    this.events = events;
    this.clock = clock;
  }

  /**
   * @param taker puts a changed configuration into force; called by one thread at a time
   */
  void takenBy(Consumer<FailoverConfig> taker) {
    this.taker = taker;
  }

  public FailoverConfig config() {
    return config;
  }

  ReadFrom readFrom() {
    return config.readFrom();
  }

  public void readFrom(ReadFrom policy) {
    change("readFrom", FailoverConfig::readFrom, b -> b.readFrom(policy));
  }

  RetryPolicy retry() {
    return config.retry();
  }

  /**
   * @param value what is logged and told of the setting
   */
  public void change(
      String setting,
      Function<FailoverConfig, Object> value,
      UnaryOperator<FailoverConfig.Builder> change) {
    lock.lock();
    try {
      FailoverConfig before = config;
      FailoverConfig after = change.apply(before.toBuilder()).build();
      String was = String.valueOf(value.apply(before));
      String is = String.valueOf(value.apply(after));
      config = after;
      taker.accept(after);
      log.info("[{}] setting {} changed from {} to {}", after.clientName(), setting, was, is);
      events.publish(
          new FailoverEvent.SettingChanged(after.clientName(), clock.wallNow(), setting, was, is));
    } finally {
      lock.unlock();
    }
  }

  /**
   * By name and text, as before the start.
   *
   * @throws IllegalArgumentException if there is no such setting, it cannot be changed any more, or
   *     the value is wrong
   */
  public void change(String name, String value) {
    change(
        name,
        NamedSettings.live(name)::in,
        config -> {
          NamedSettings named = new NamedSettings(config);
          named.add(Map.of(name, value));
          return named.build().toBuilder();
        });
  }

  /** The connections' configuration of before with the time-outs in force. */
  JedisClientConfig timed(JedisClientConfig connections) {
    JedisClientConfig now = config.clientConfig();
    boolean same =
        now.getSocketTimeoutMillis() == connections.getSocketTimeoutMillis()
            && now.getConnectionTimeoutMillis() == connections.getConnectionTimeoutMillis();
    return same
        ? connections
        : DefaultJedisClientConfig.builder()
            .from(connections)
            .socketTimeoutMillis(now.getSocketTimeoutMillis())
            .connectionTimeoutMillis(now.getConnectionTimeoutMillis())
            .build();
  }
}
