package io.github.jedisfailover.internal.program.cli.deployment;

import io.github.jedisfailover.internal.base.runtime.SavedText;
import io.github.jedisfailover.internal.base.settings.SettingMap;
import java.io.Console;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Which deployment, and how to get in. The environment has the rest. */
public final class ConnectionOptions {
  public static final String URI = "JEDIS_FAILOVER_URI";
  public static final String PASSWORD = "JEDIS_FAILOVER_PASSWORD";
  public static final String SENTINEL_PASSWORD = "JEDIS_FAILOVER_SENTINEL_PASSWORD";
  public static final String TRUST_STORE_PASSWORD = "JEDIS_FAILOVER_TRUST_STORE_PASSWORD";
  static final String KEY_STORE_PASSWORD = "JEDIS_FAILOVER_KEY_STORE_PASSWORD";
  static final String DEFAULT_TIMEOUT = "2s";

  @Option(
      names = {"-s", "--sentinels", "--monitors"},
      paramLabel = "HOST:PORT,...",
      description = "Monitors or Redis Sentinels. One is enough to discover the others.")
  public String sentinels;

  @Option(
      names = {"-n", "--nodes"},
      paramLabel = "HOST:PORT,...",
      description = "Redis servers, instead of monitors or in addition to them.")
  public String nodes;

  @Option(
      names = {"-m", "--master-name"},
      paramLabel = "NAME",
      description = "Master name (default: the only monitored one, otherwise mymaster).")
  public String masterName;

  @Option(
      names = "--node-election",
      description =
          "The group uses node election. Needed only if no node has election state and no client runs.")
  boolean nodeElection;

  @Option(
      names = {"-u", "--uri"},
      paramLabel = "URI",
      description =
          "The client's redis+failover:// URI. If it contains a password, set "
              + URI
              + " instead, because other users can read arguments.")
  public String uri;

  @Option(
      names = "--user",
      paramLabel = "NAME",
      description = "ACL user on the Redis servers (default: the default user).")
  public String user;

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description = "File whose first line is the Redis password. Alternative: " + PASSWORD + ".")
  public Path passwordFile;

  @Option(names = "--ask-password", description = "Prompt for the Redis password.")
  public boolean askPassword;

  @Option(names = "--sentinel-user", paramLabel = "NAME", description = "ACL user on the monitors.")
  String sentinelUser;

  @Option(
      names = "--sentinel-password-file",
      paramLabel = "FILE",
      description =
          "File whose first line is the monitors' password. Alternative: "
              + SENTINEL_PASSWORD
              + ".")
  Path sentinelPasswordFile;

  @Option(names = "--tls", description = "Use TLS for the Redis servers.")
  boolean tls;

  @Option(names = "--sentinel-tls", description = "Use TLS for the monitors.")
  boolean sentinelTls;

  @Option(
      names = "--tls-verify",
      paramLabel = "MODE",
      description = "Certificate check: full (default), ca (no host name check) or insecure.")
  public String tlsVerify;

  @Option(
      names = "--trust-store",
      paramLabel = "FILE",
      description =
          "Trusted certificates (PEM, PKCS12 or JKS). Password: " + TRUST_STORE_PASSWORD + ".")
  Path trustStore;

  @Option(
      names = "--key-store",
      paramLabel = "FILE",
      description =
          "Client certificate (PEM, PKCS12 or JKS). Password: " + KEY_STORE_PASSWORD + ".")
  Path keyStore;

  @Option(
      names = "--key-file",
      paramLabel = "FILE",
      description = "Private key (PEM), if --key-store has only the certificate.")
  Path keyFile;

  @Option(
      names = "--address-map",
      paramLabel = "ANNOUNCED=ACTUAL,...",
      description = "Addresses to connect to instead of the announced ones (NAT, containers).")
  String addressMap;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      defaultValue = DEFAULT_TIMEOUT,
      description = "Connect and read timeout (default: ${DEFAULT-VALUE}).")
  public String timeout;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  /**
   * Returns the client's settings for the options that were given. It reads the password files, and
   * prompts for {@code --ask-password}.
   */
  public Map<String, String> settings() {
    Map<String, Object> values = new HashMap<>();
    values.put("uri", uri);
    values.put("sentinels", sentinels);
    values.put("nodes", nodes);
    values.put("masterName", masterName);
    values.put("user", user);
    values.put("password", askPassword ? asked() : secret(passwordFile, "--password-file"));
    values.put("sentinelUser", sentinelUser);
    values.put("sentinelPassword", secret(sentinelPasswordFile, "--sentinel-password-file"));
    values.put("tls", tls ? true : null);
    values.put("sentinelTls", sentinelTls ? true : null);
    values.put("tlsVerify", tlsVerify);
    values.put("trustStore", trustStore);
    values.put("keyStore", keyStore);
    values.put("keyFile", keyFile);
    values.put("addressMap", addressMap);
    if (command != null && command.commandLine().getParseResult().hasMatchedOption("--timeout")) {
      values.put("connectionTimeout", timeout);
      values.put("socketTimeout", timeout);
    }
    values.values().removeIf(Objects::isNull);
    return SettingMap.flat(values);
  }

  static String secret(Path file, String option) {
    if (file == null) {
      return null;
    }
    try {
      String line = SavedText.read(file).lines().findFirst().orElse("");
      if (line.isEmpty()) {
        throw new IllegalArgumentException(
            option + " must be a file whose first line is the password, was empty: " + file);
      }
      return line;
    } catch (IOException e) {
      throw new IllegalArgumentException(
          option
              + " must be a readable file. Its value is not shown, because it may be a password");
    }
  }

  static String asked() {
    Console console = System.console();
    char[] typed = console == null ? null : console.readPassword("Redis password: ");
    if (typed == null) {
      throw new IllegalArgumentException(
          "--ask-password requires a terminal. Use --password-file instead.");
    }
    return new String(typed);
  }
}
