package io.github.jedisfailover.internal.base.settings;

import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/**
 * The properties that configure the Spring integration instead of the client. Spring rejects a
 * property that is missing here, and {@code monitor --config} skips those that are listed.
 */
@NullMarked
public enum SpringOnlyProperty {
  ENABLED(
      true,
      "Whether to enable the auto-configuration. If false, all other jedis-failover properties are ignored."),
  CACHEABLE_FALLBACK(false, "Whether @Cacheable treats an outage as a miss and skips the put."),
  REACTIVE(
      false,
      "Whether to add a reactive connection factory, with which Lettuce follows the master."),
  OBSERVATIONS(
      true,
      "Whether each call is a Micrometer observation. The default is false if Micrometer Tracing is present and a Java agent traces Jedis."),
  COMPATIBILITY(
      "jedis",
      "The Spring Data driver to imitate. With lettuce, exceptions and script results are Lettuce's, reads go to the master, and spring.data.redis.timeout or 60s is the default of call-timeout and socket-timeout.");

  private final Object byDefault;
  private final String description;

  SpringOnlyProperty(Object byDefault, String description) {
    this.byDefault = byDefault;
    this.description = description;
  }

  /** Returns the name without the prefix {@code jedis-failover}. */
  public String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public Object byDefault() {
    return byDefault;
  }

  public Class<?> type() {
    return byDefault instanceof String ? String.class : Boolean.class;
  }

  public String description() {
    return description;
  }
}
