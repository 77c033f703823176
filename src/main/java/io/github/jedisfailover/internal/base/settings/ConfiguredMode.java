package io.github.jedisfailover.internal.base.settings;

import io.github.jedisfailover.internal.base.text.Spelling;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Tells which failover mode a map of settings selects. It validates no value, because its callers
 * may discard the addresses.
 */
@NullMarked
public final class ConfiguredMode {
  /** The start of the message with which a builder rejects settings without a mode. */
  public static final String MISSING = "No failover mode is configured.";

  private ConfiguredMode() {}

  /** Returns whether {@code election} or the preset selects node election. */
  public static boolean isNodeElection(Map<String, ?> settings) {
    return has(settings, "election", "nodes")
        || (has(settings, "preset", "standard") || has(settings, "preset", "recommended"))
            && !isExplicit(settings);
  }

  /** Returns whether a setting other than the preset selects a mode. */
  public static boolean isExplicit(Map<String, ?> settings) {
    return settings.containsKey("election")
        || settings.containsKey("monitors")
        || settings.containsKey("sentinels")
        || has(settings, "staticNodes", "true");
  }

  private static boolean has(Map<String, ?> settings, String name, String keyword) {
    return keyword.equals(Spelling.plain(String.valueOf(settings.get(name)).strip()));
  }
}
