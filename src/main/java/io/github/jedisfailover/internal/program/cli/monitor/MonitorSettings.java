package io.github.jedisfailover.internal.program.cli.monitor;

import io.github.jedisfailover.internal.base.settings.ClientDraft;
import io.github.jedisfailover.internal.base.settings.ConfiguredMode;
import io.github.jedisfailover.internal.base.settings.NamedSettings;
import io.github.jedisfailover.internal.program.cli.deployment.LeaderSettings;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Adapts an application's settings to a client that only takes part in node election. */
@NullMarked
final class MonitorSettings {
  static final String SENTINEL_PORT = "sentinelPort.listen";

  private MonitorSettings() {}

  /**
   * @throws IllegalArgumentException if a setting is invalid, or the client would have no purpose
   */
  static Map<String, String> of(Map<String, String> given) {
    Map<String, String> settings = new HashMap<>(given);
    NamedSettings named = new NamedSettings(new ClientDraft());
    named.add(settings);
    requireNodeElection(settings, named);
    // The application's password may be missing here, and its database needs SELECT.
    if (settings.containsKey("monitorPassword")) {
      settings.compute("user", (name, application) -> given.get("monitorUser"));
      settings.put("password", settings.get("monitorPassword"));
    }
    settings.keySet().removeIf(name -> name.matches("database|consistency|cache\\..*"));
    settings.put("startTimeout", "0");
    // This client writes nothing, so only the applications ask for the default 'copies'.
    settings.putIfAbsent("durability", "async");
    return settings;
  }

  private static void requireNodeElection(Map<String, String> settings, NamedSettings named) {
    if (settings.containsKey("election") && !ConfiguredMode.isNodeElection(settings)
        || settings.containsKey("monitors")
        || settings.containsKey("sentinels")
        || named.staticNodes()) {
      throw new IllegalArgumentException(
          "monitor works only with node election. Remove --sentinels and the settings 'sentinels', 'monitors', 'staticNodes' and 'election'. To run a voter, use the standalone monitor.");
    }
    List<NodeAddress> nodes = nodes(settings);
    if (nodes.size() < LeaderSettings.FEWEST_NODES) {
      throw new IllegalArgumentException(
          "monitor needs the addresses of at least three Redis servers, but has "
              + nodes.size()
              + ". List all of them in --nodes or in the setting 'nodes'.");
    }
    if ("false".equalsIgnoreCase(settings.getOrDefault("mayLead", "").strip())
        && !settings.containsKey(SENTINEL_PORT)) {
      throw new IllegalArgumentException(
          "With mayLead=false, monitor would do nothing. Remove that setting, or add --sentinel-port.");
    }
  }

  private static List<NodeAddress> nodes(Map<String, String> settings) {
    NamedSettings named = new NamedSettings(new ClientDraft());
    if (settings.containsKey("nodes")) {
      named.add(Map.of("nodes", settings.get("nodes")));
    }
    return named.build().nodes();
  }
}
