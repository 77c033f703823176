package io.github.jedisfailover.internal.client;

import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.config.RetryPolicy;
import io.github.jedisfailover.event.FailoverEvent;
import io.github.jedisfailover.internal.base.runtime.EventDispatcher;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.settings.ClientDraft;
import io.github.jedisfailover.internal.base.settings.ClientSettings;
import io.github.jedisfailover.internal.base.settings.NamedSettings;
import io.github.jedisfailover.internal.base.settings.ResolvedConfig;
import io.github.jedisfailover.internal.base.settings.TypedSetting;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.JedisClientConfig;

/**
 * Holds the current configuration of one client and changes it at run time. Changes run one at a
 * time, and each is applied, logged and published before it returns. Thread-safe.
 */
@NullMarked
public final class LiveSettings {
  private static final Logger log =
      LoggerFactory.getLogger("io.github.jedisfailover.RedisFailover");

  private final ReentrantLock lock = new ReentrantLock();
  private final EventDispatcher events;
  private final MonotonicClock clock;
  private volatile ResolvedConfig config;
  private volatile Consumer<ResolvedConfig> applier = changed -> {};
  private volatile Consumer<ResolvedConfig> check = changed -> {};

  LiveSettings(ResolvedConfig config, EventDispatcher events, MonotonicClock clock) {
    this.config = config;
    this.events = events;
    this.clock = clock;
  }

  /**
   * @param applier applies a changed configuration; one thread at a time calls it
   */
  void takenBy(Consumer<ResolvedConfig> applier) {
    this.applier = applier;
  }

  /** Sets a check that rejects a change by throwing an exception. */
  void checkedBy(Consumer<ResolvedConfig> check) {
    this.check = check;
  }

  public ResolvedConfig config() {
    return config;
  }

  ReadFrom readFrom() {
    return config.readFrom();
  }

  public void readFrom(ReadFrom policy) {
    set(ClientSettings.READ_FROM, policy);
  }

  public <T> void set(TypedSetting<T> setting, T value) {
    change(setting.name(), now -> now.get(setting), draft -> draft.set(setting, value));
  }

  RetryPolicy retry() {
    return config.retry();
  }

  /**
   * Changes one setting.
   *
   * @param value extracts the setting's value for the log and the event
   */
  public void change(
      String setting, Function<ResolvedConfig, Object> value, Consumer<ClientDraft> change) {
    lock.lock();
    try {
      ResolvedConfig before = config;
      ResolvedConfig after = before.with(change);
      String oldValue = String.valueOf(value.apply(before));
      String newValue = String.valueOf(value.apply(after));
      check.accept(after);
      config = after;
      applier.accept(after);
      log.info(
          "[{}] setting {} changed from {} to {}", after.clientName(), setting, oldValue, newValue);
      events.publish(
          new FailoverEvent.SettingChanged(
              after.clientName(), clock.wallNow(), setting, oldValue, newValue));
    } finally {
      lock.unlock();
    }
  }

  /**
   * Changes a setting that is given as a property name and a string.
   *
   * @throws IllegalArgumentException if the setting is unknown or cannot be changed at run time, or
   *     the value is invalid
   */
  public void change(String name, String value) {
    change(name, NamedSettings.live(name)::in, draft -> NamedSettings.change(draft, name, value));
  }

  /** Returns the given connection settings with the current timeouts. */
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
