package io.github.jedisfailover.internal.program.cli.deployment;

import io.github.jedisfailover.internal.base.settings.ClientDraft;
import io.github.jedisfailover.internal.base.settings.ConfiguredMode;
import io.github.jedisfailover.internal.base.settings.NamedSettings;
import io.github.jedisfailover.internal.base.settings.ResolvedConfig;
import io.github.jedisfailover.internal.base.settings.SettingUri;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.internal.program.cli.console.ExitException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.JedisClientConfig;

/** From options, environment and files. A URI counts least, then the environment, then options. */
public final class DeploymentReader {
  /** What a command needs of all that a URI may set. */
  private static final Set<String> USED =
      Set.of(
          "nodes",
          "masterName",
          "user",
          "password",
          "addressMap",
          "tls",
          "tlsVerify",
          "trustStore",
          "trustStorePassword",
          "keyStore",
          "keyFile",
          "keyStorePassword",
          "sentinels",
          "sentinelUser",
          "sentinelPassword",
          "sentinelTls");

  /** What a command needs of a URI with node election, if it has to lead. */
  private static final Set<String> USED_TO_LEAD =
      Set.of(
          "monitorUser",
          "monitorPassword",
          "preset",
          "downAfter",
          "unreachableAfter",
          "hungAfter",
          "copies",
          "whenUncertain",
          "restartGrace");

  private final ConnectionOptions options;
  private final Map<String, String> environment;
  private final Map<String, String> values = new LinkedHashMap<>();
  private final Map<String, String> election = new HashMap<>();
  private boolean groupNamed;

  private DeploymentReader(ConnectionOptions options, Map<String, String> environment) {
    this.options = options;
    this.environment = environment;
  }

  /**
   * @throws IllegalArgumentException naming the setting, the rule and the value
   */
  public static DeploymentAccess read(ConnectionOptions options, Map<String, String> environment) {
    return new DeploymentReader(options, environment).target();
  }

  private DeploymentAccess target() {
    uri();
    List<String> credentials = Arrays.asList(values.get("user"), values.get("password"));
    variable("password", ConnectionOptions.PASSWORD);
    variable("sentinelPassword", ConnectionOptions.SENTINEL_PASSWORD);
    options();
    if (!credentials.equals(Arrays.asList(values.get("user"), values.get("password")))) {
      election.keySet().removeAll(List.of("monitorUser", "monitorPassword"));
    }
    // Variables stay set for the next call, which may be for servers without TLS.
    if (values.containsKey("trustStore")) {
      variable("trustStorePassword", ConnectionOptions.TRUST_STORE_PASSWORD);
    }
    if (values.containsKey("keyStore")) {
      variable("keyStorePassword", ConnectionOptions.KEY_STORE_PASSWORD);
    }
    if (!values.containsKey("sentinels") && !values.containsKey("nodes")) {
      throw new ExitException(
          Exit.USAGE,
          "No deployment was given. Use --sentinels, --nodes or --uri, or set the"
              + " environment variable "
              + ConnectionOptions.URI);
    }
    NamedSettings named = named(values);
    ResolvedConfig group = named.build();
    Map<String, String> login = new HashMap<>(values);
    login.keySet().removeAll(List.of("sentinels", "nodes"));
    return new DeploymentAccess(
        group.masterName(),
        groupNamed || options.masterName != null,
        named.sentinels(),
        group.nodes(),
        group.clientConfig(),
        named.sentinelLogin(
            DefaultJedisClientConfig.builder()
                .hostAndPortMapper(group.clientConfig().getHostAndPortMapper())
                .build()),
        Map.copyOf(login),
        group.clientConfig().getConnectionTimeoutMillis(),
        Map.copyOf(election),
        electionLogin(),
        RepeatedOptions.connection(options, values, environment));
  }

  private JedisClientConfig electionLogin() {
    Map<String, String> login = new HashMap<>(values);
    if (election.containsKey("monitorPassword")) {
      login.compute("user", (name, application) -> election.get("monitorUser"));
      login.put("password", election.get("monitorPassword"));
    }
    return named(login).build().clientConfig();
  }

  private static NamedSettings named(Map<String, String> values) {
    NamedSettings named = new NamedSettings(new ClientDraft());
    named.add(values);
    return named;
  }

  private void uri() {
    String uri = options.uri == null ? environment.get(ConnectionOptions.URI) : options.uri;
    if (uri == null || uri.isBlank()) {
      return;
    }
    Map<String, String> all = SettingUri.parse(uri);
    named(all); // what is not used here must be right too
    boolean elects = ConfiguredMode.isNodeElection(all);
    if (elects) {
      election.put("election", "nodes");
    }
    all.forEach(
        (name, value) -> {
          if (USED.contains(name)) {
            values.put(name, value);
          } else if (elects && USED_TO_LEAD.contains(name)) {
            election.put(name, value);
          }
        });
    groupNamed = true; // the usual one if it has none: a client with this URI finds no other
    // This program votes for nobody: it asks the monitors of the application as it would Sentinels.
    put("sentinels", all.get("monitors"));
    if (!values.containsKey("sentinelPassword")) {
      put("sentinelPassword", all.get("listener.requirePass"));
    }
  }

  private void options() {
    if (options.nodeElection) {
      election.put("election", "nodes");
    }
    put("sentinels", options.sentinels);
    put("nodes", options.nodes);
    put("masterName", options.masterName);
    put("user", options.user);
    put("password", ConnectionOptions.secret(options.passwordFile, "--password-file"));
    put("sentinelUser", options.sentinelUser);
    put(
        "sentinelPassword",
        ConnectionOptions.secret(options.sentinelPasswordFile, "--sentinel-password-file"));
    put("tls", options.tls ? "true" : null);
    put("sentinelTls", options.sentinelTls ? "true" : null);
    put("tlsVerify", options.tlsVerify);
    put("trustStore", options.trustStore == null ? null : options.trustStore.toString());
    put("keyStore", options.keyStore == null ? null : options.keyStore.toString());
    put("keyFile", options.keyFile == null ? null : options.keyFile.toString());
    put("addressMap", options.addressMap);
    put("connectionTimeout", timeout(options.timeout));
    put("socketTimeout", options.timeout);
    if (options.askPassword) {
      values.put("password", ConnectionOptions.asked());
    }
  }

  private static String timeout(String text) {
    String setting = "connectionTimeout";
    try {
      named(Map.of(setting, text));
      return text;
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(e.getMessage().replace(setting, "--timeout"), e);
    }
  }

  private void variable(String setting, String variable) {
    String value = environment.getOrDefault(variable, "");
    put(setting, value.isEmpty() ? null : value);
  }

  private void put(String setting, String value) {
    if (value != null) {
      values.put(setting, value);
    }
  }
}
