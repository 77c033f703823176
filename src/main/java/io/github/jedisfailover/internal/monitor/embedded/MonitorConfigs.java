package io.github.jedisfailover.internal.monitor.embedded;

import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.config.WhenUncertain;
import io.github.jedisfailover.internal.base.startup.StartCallbacks;
import io.github.jedisfailover.internal.base.text.LoginSource;
import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.RedisCredentials;

/** Derives the core's settings and the connection settings from a {@link MonitorConfig}. */
@NullMarked
public final class MonitorConfigs {
  private MonitorConfigs() {}

  public static MasterSettings settings(String masterName, MonitorConfig config) {
    return new MasterSettings(
            masterName,
            config.quorum(),
            config.downAfter().toMillis(),
            config.failoverTimeout().toMillis(),
            config.parallelSyncs())
        .with(MasterOption.REBOOT_DOWN_AFTER, config.masterRebootDownAfterPeriod().toMillis())
        .with(MasterOption.REBOOT_PERIOD_CHOSEN, config.hasMasterRebootDownAfterPeriod() ? 1 : 0)
        .with(MasterOption.COPIES, config.copies())
        .with(MasterOption.COPIES_CHOSEN, config.hasCopies() ? 1 : 0)
        .with(
            MasterOption.PROMOTE_UNCERTAIN, config.whenUncertain() == WhenUncertain.PROMOTE ? 1 : 0)
        .with(MasterOption.STRICT, config.whenUncertain() == WhenUncertain.STRICT ? 1 : 0)
        .with(MasterOption.RESTART_GRACE, config.restartGrace().toMillis())
        .with(
            MasterOption.UNREACHABLE_AFTER,
            config.unreachableAfter().orElse(Duration.ZERO).toMillis())
        .with(MasterOption.HUNG_AFTER, config.hungAfter().orElse(Duration.ZERO).toMillis())
        .withRenamed(config.renamedCommands());
  }

  public static LoginSource loginSource(MonitorConfig config) {
    return config.credentials().isPresent() ? LoginSource.MONITOR : LoginSource.APPLICATION;
  }

  /** The client's connection settings, with the monitor's credentials if it has its own. */
  public static JedisClientConfig login(FailoverConfig group, MonitorConfig config) {
    return config.credentials().map(own -> login(group, own)).orElse(group.clientConfig());
  }

  /** Works like {@link #login} on the building thread, which may block the monitor's provider. */
  static JedisClientConfig loginAtStart(FailoverConfig group, MonitorConfig config) {
    return config
        .credentials()
        .filter(own -> own.getClass().getNestHost() != MonitorConfig.class) // a fixed password
        .map(own -> login(group, new StartCallbacks().adapt(own)))
        .orElseGet(() -> login(group, config));
  }

  private static JedisClientConfig login(FailoverConfig group, Supplier<RedisCredentials> own) {
    return DefaultJedisClientConfig.builder()
        .from(group.clientConfig())
        .authXManager(null)
        .credentialsProvider(own)
        .build();
  }
}
