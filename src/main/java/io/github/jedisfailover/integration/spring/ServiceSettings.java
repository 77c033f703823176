package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.internal.base.settings.ClientDraft;
import io.github.jedisfailover.internal.base.settings.NamedSettings;
import io.github.jedisfailover.internal.base.settings.ResolvedConfig;
import io.github.jedisfailover.internal.base.settings.SettingMap;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.HostAndPort;

/** Converts the settings of a group into those for the single server of a service connection. */
@NullMarked
final class ServiceSettings {
  /** The constants are regular expressions for the names of settings. */
  static final String CREDENTIALS = "user|password";

  static final String CREDENTIALS_AND_TLS = CREDENTIALS + "|tls.*|trustStore.*|keyStore.*|keyFile";

  /** These settings lead to the group, use its ports and files, or need replicas. */
  private static final String GROUP =
      "sentinel.*|staticNodes|addressMap|monitor.*|listen.*|stateDirectory|quorum|voterTls.*"
          + "|mayLead|copies|durability|renameCommand|without|zones?|"
          + CREDENTIALS_AND_TLS;

  private ServiceSettings() {}

  /**
   * @param kept matches the names of the group's settings that apply to the server too
   */
  static Map<String, Object> of(Map<String, Object> configured, HostAndPort server, String kept) {
    Map<String, Object> settings = new LinkedHashMap<>(configured);
    settings.keySet().removeIf(name -> name.matches(GROUP) && !name.matches(kept));
    settings.put("nodes", new NodeAddress(server.getHost(), server.getPort()).toString());
    settings.put("election", "nodes"); // With one address, the client runs no monitor.
    return settings;
  }

  /** Applies the settings whose names match, without starting a client. */
  static ResolvedConfig parse(Map<String, Object> settings, String names, ClientDraft defaults) {
    Map<String, Object> selected = new LinkedHashMap<>(settings);
    selected.keySet().removeIf(name -> !name.matches(names));
    NamedSettings named = new NamedSettings(defaults);
    named.add(SettingMap.flat(selected));
    return named.build();
  }
}
