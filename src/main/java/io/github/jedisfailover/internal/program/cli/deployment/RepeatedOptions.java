package io.github.jedisfailover.internal.program.cli.deployment;

import io.github.jedisfailover.internal.base.text.SettleAdvice;
import io.github.jedisfailover.internal.program.doctor.ElectionFacts;
import io.github.jedisfailover.internal.program.doctor.Facts;
import io.github.jedisfailover.internal.program.doctor.NodeFacts;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Derives the options of a recommended command from those of the running one. */
@NullMarked
final class RepeatedOptions {
  private RepeatedOptions() {}

  /**
   * Returns the options for authentication, TLS and routing. A URI is not repeated, because it may
   * contain secrets.
   *
   * @param settings the result of the options, the environment and the URI
   */
  static List<String> connection(
      ConnectionOptions given, Map<String, String> settings, Map<String, String> environment) {
    List<String> words = new ArrayList<>();
    add(words, "--user", settings.get("user"));
    add(words, "--password-file", given.passwordFile);
    boolean onlyInUri =
        given.uri != null
            && settings.containsKey("password")
            && given.passwordFile == null
            && environment.getOrDefault(ConnectionOptions.PASSWORD, "").isEmpty();
    if (given.askPassword || onlyInUri) {
      words.add("--ask-password");
    }
    add(words, "--sentinel-user", settings.get("sentinelUser"));
    add(words, "--sentinel-password-file", given.sentinelPasswordFile);
    if (Boolean.parseBoolean(settings.get("tls"))) {
      words.add("--tls");
    }
    if (Boolean.parseBoolean(settings.get("sentinelTls"))) {
      words.add("--sentinel-tls");
    }
    add(words, "--tls-verify", settings.get("tlsVerify"));
    add(words, "--trust-store", settings.get("trustStore"));
    add(words, "--key-store", settings.get("keyStore"));
    add(words, "--key-file", settings.get("keyFile"));
    add(words, "--address-map", settings.get("addressMap"));
    add(
        words,
        "--timeout",
        ConnectionOptions.DEFAULT_TIMEOUT.equals(given.timeout) ? null : given.timeout);
    return List.copyOf(words);
  }

  private static void add(List<String> words, String option, @Nullable Object value) {
    if (value != null) {
      words.addAll(List.of(option, value.toString()));
    }
  }

  /**
   * Returns the {@code settle} command for the mode that the group is seen to use.
   *
   * @param managed whether Sentinels or voters are connected to the nodes
   */
  static SettleAdvice settle(DeploymentAccess target, Facts facts, boolean managed) {
    List<String> connection = target.connectionOptions();
    Optional<ElectionFacts> election = facts.activeElection();
    if (election.isEmpty() && !target.monitors().isEmpty()) {
      return SettleAdvice.ofMonitors(facts.group(), target.monitors()).with(connection, "");
    } else if (election.isEmpty() && managed) {
      return SettleAdvice.ofMonitors(facts.group(), List.of("HOST:PORT"))
          .with(connection, "insert the address of a monitor");
    }
    List<NodeAddress> nodes =
        target.nodes().isEmpty()
            ? facts.nodes().stream().map(NodeFacts::address).toList()
            : target.nodes();
    boolean stateless = election.flatMap(ElectionFacts::stored).isEmpty();
    String mode = election.isEmpty() ? "only for node election: " : "";
    return SettleAdvice.ofNodes(facts.group(), nodes, stateless || target.declaresElection())
        .with(
            connection,
            stateless
                ? mode
                    + "-n must list all nodes, and -m must give the clients' masterName unless that is mymaster"
                : "");
  }
}
