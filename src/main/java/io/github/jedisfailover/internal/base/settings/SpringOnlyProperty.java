package io.github.jedisfailover.internal.base.settings;

import java.util.Locale;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The boolean properties that configure the Spring integration instead of the client. Spring
 * rejects a property that is missing here, and {@code monitor --config} skips those that are
 * listed.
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
      null,
      "Whether each call is a Micrometer observation. The default is true with the preset standard, and false without it.");

  private final @Nullable Boolean byDefault;
  private final String description;

  SpringOnlyProperty(@Nullable Boolean byDefault, String description) {
    this.byDefault = byDefault;
    this.description = description;
  }

  /** Returns the name without the prefix {@code jedis-failover}. */
  public String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns null if the default depends on other settings. */
  public @Nullable Boolean byDefault() {
    return byDefault;
  }

  public String description() {
    return description;
  }
}
