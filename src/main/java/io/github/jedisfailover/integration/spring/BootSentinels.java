package io.github.jedisfailover.integration.spring;

import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Adopts Boot's {@code spring.data.redis.sentinel.*} properties, or reports that they are ignored.
 */
@NullMarked
final class BootSentinels {
  private static final String PREFIX = "spring.data.redis.sentinel.";
  private static final Logger log = LoggerFactory.getLogger(BootSentinels.class);

  /** Maps this library's settings to Boot's properties. */
  private static final Map<String, String> COUNTERPARTS =
      Map.of(
          "sentinels",
          "nodes",
          "masterName",
          "master",
          "sentinelUser",
          "username",
          "sentinelPassword",
          "password");

  private final SettingValues given = new SettingValues();
  private final boolean enabled;

  BootSentinels(Environment environment) {
    Binder binder = Binder.get(environment);
    COUNTERPARTS.forEach(
        (setting, property) -> {
          Bindable<?> type =
              "nodes".equals(property) ? Bindable.listOf(String.class) : Bindable.of(String.class);
          binder.bind(PREFIX + property, type).ifBound(value -> given.put(setting, value));
        });
    enabled = Boolean.parseBoolean(environment.getProperty(PropertyNames.property("enabled")));
  }

  /** Adding the dependency alone must not replace an application's client. */
  boolean areRequested() {
    return enabled && given.all().containsKey("sentinels");
  }

  /** The library's own properties take precedence. */
  void adoptInto(SettingValues values) {
    // Boot's clients ignore a user name without a password.
    if (!given.all().containsKey("sentinelPassword")
        && !values.all().containsKey("sentinelPassword")) {
      given.remove("sentinelUser");
    }
    given.all().forEach(values::putIfAbsent);
    log.info("Jedis Failover uses the Sentinels of spring.data.redis.sentinel.nodes");
  }

  void suggestAdoption() {
    if (given.all().containsKey("sentinels")) {
      log.info(
          "Spring Data does not use Jedis Failover. To use it with the Sentinels of"
              + " spring.data.redis.sentinel.nodes, set jedis-failover.enabled to true");
    }
  }

  /**
   * Returns a line for each property whose counterpart is not set. Each begins with a line break.
   */
  String ignoredBeside(SettingValues values) {
    String lines =
        given.all().keySet().stream()
            .filter(setting -> !values.all().containsKey(setting))
            .sorted()
            .map(
                setting ->
                    "\n%s%s is ignored. Its counterpart is %s."
                        .formatted(
                            PREFIX, COUNTERPARTS.get(setting), PropertyNames.property(setting)))
            .collect(Collectors.joining());
    return lines.isEmpty()
        ? ""
        : lines
            + "\nBoot's Sentinel properties apply only if jedis-failover.enabled is set to true, and"
            + " no jedis-failover property or connection details bean gives an address.";
  }
}
