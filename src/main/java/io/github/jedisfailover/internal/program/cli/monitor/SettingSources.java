package io.github.jedisfailover.internal.program.cli.monitor;

import io.github.jedisfailover.internal.base.settings.NamedSettings;
import io.github.jedisfailover.internal.base.settings.SettingUri;
import io.github.jedisfailover.internal.base.text.Spelling;
import io.github.jedisfailover.internal.program.cli.deployment.ConnectionOptions;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Merges the settings from a URI, a file, the environment and the options. Later ones win. */
@NullMarked
final class SettingSources {
  private static final String VARIABLES = "JEDIS_FAILOVER_";

  private SettingSources() {}

  /**
   * @param assignments each as {@code name=value}
   * @throws IllegalArgumentException naming the cause, and never a password
   */
  static Map<String, String> merge(
      ConnectionOptions options,
      @Nullable Path file,
      List<String> assignments,
      Map<String, String> environment) {
    Map<String, String> arguments = arguments(options, assignments);
    Map<String, String> settings = new HashMap<>();
    if (file != null) {
      settings.putAll(SettingsFile.read(file, environment));
    }
    boolean fromLettuce = settings.remove(SettingsFile.COMPATIBILITY) != null;
    settings.putAll(secrets(environment));
    settings.putAll(arguments);
    Map<String, String> all = SettingUri.expand(settings);
    // A shell or a shared Secret may have variables for features that this process does not use.
    secrets(environment).keySet().stream()
        .filter(name -> !arguments.containsKey(name) && isUnused(name, all))
        .forEach(all::remove);
    if (fromLettuce) {
      nameDefaultUser(all);
    }
    return all;
  }

  /** As in the application, a server without a password then accepts any. */
  private static void nameDefaultUser(Map<String, String> settings) {
    if (settings.containsKey("password")) {
      settings.putIfAbsent("user", "default");
    }
    if (settings.containsKey("monitorPassword")) {
      settings.putIfAbsent("monitorUser", "default");
    }
  }

  private static Map<String, String> arguments(
      ConnectionOptions options, List<String> assignments) {
    Map<String, String> settings = options.settings();
    for (String assignment : assignments) {
      String[] parts = assignment.split("=", 2);
      String name = NamedSettings.canonical(parts[0]);
      // In a connection string, the text before an equals sign can be the start of the password.
      boolean misplaced = !NamedSettings.names().contains(name) && assignment.contains("@");
      if (parts.length < 2
          || parts[0].isBlank()
          || parts[1].replace("=", "").isEmpty()
          || misplaced) {
        throw new IllegalArgumentException(
            "--set must be followed by NAME=VALUE with a setting's name, and without spaces around the equals sign. The argument is not shown, because it may be a password.");
      }
      if (settings.put(name, parts[1]) != null) {
        throw new IllegalArgumentException(
            NamedSettings.shownName(name)
                + " is given twice in the arguments. Remove one of the values.");
      }
    }
    return settings;
  }

  /** {@code JEDIS_FAILOVER_LISTENER_REQUIRE_PASS} sets {@code listener.requirePass}. */
  private static Map<String, String> secrets(Map<String, String> environment) {
    Map<String, String> settings = new HashMap<>();
    for (String name : NamedSettings.names()) {
      String wanted = Spelling.plain(VARIABLES + name.replace(".", ""));
      environment.forEach(
          (variable, value) -> {
            if (NamedSettings.isSecret(name)
                && Spelling.plain(variable).equals(wanted)
                && !value.isBlank()) {
              // A Secret that was made with echo ends with a line break.
              settings.put(name, value.replaceFirst("\\R+\\z", ""));
            }
          });
    }
    return settings;
  }

  private static boolean isUnused(String secret, Map<String, String> settings) {
    return secret.endsWith("StorePassword") && !settings.containsKey(secret.replace("Password", ""))
        || secret.startsWith("listener.") && !settings.containsKey(MonitorSettings.SENTINEL_PORT);
  }
}
