package io.github.jedisfailover.internal.discovery.startup;

import io.github.jedisfailover.internal.base.text.CertificateHint;
import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.discovery.RemoteMonitors;
import io.github.jedisfailover.internal.discovery.startup.ServerDiagnosis.State;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Explains why a starting client has found no master, and decides whether waiting can help. Pure.
 *
 * <p>Waiting can help unless the servers' replies prove a wrong setting: a client may start before
 * its monitors and nodes, and a monitor can be given another group later.
 */
@NullMarked
public final class StartupDiagnosis {
  private final RemoteMonitors remote;
  private final List<ServerDiagnosis> monitors;
  private final List<ServerDiagnosis> nodes;

  StartupDiagnosis(
      RemoteMonitors remote, List<ServerDiagnosis> monitors, List<ServerDiagnosis> nodes) {
    this.remote = remote;
    this.monitors = monitors;
    this.nodes = nodes;
  }

  /** Whether the start cannot succeed with the present settings. */
  public boolean isPermanent() {
    return areNodesUnusable() && !mayAcceptPasswordLater(nodes)
        || areMonitorsUnusable() && !mayAcceptPasswordLater(monitors)
        || isMasterNameWrong();
  }

  /** A job may create the user after the application has started. */
  private static boolean mayAcceptPasswordLater(List<ServerDiagnosis> servers) {
    return servers.stream()
        .anyMatch(server -> server.text().contains(ServerError.WRONGPASS.name()));
  }

  /** The monitors that report a master which rejects the client's fixed password. */
  private Stream<ServerDiagnosis> rejectedMasters() {
    return monitors.stream().filter(m -> m.state() == State.MASTER && m.failure() != null);
  }

  /** Whether a node has accepted the client's connection. */
  public boolean hasUsableNode() {
    return count(nodes, State.MASTER) + count(nodes, State.OTHER) > 0;
  }

  /** Whether one node accepts the client's credentials, and another one rejects them. */
  boolean lacksUserOnSomeNodes() {
    return hasUsableNode() && mayAcceptPasswordLater(nodes);
  }

  /** Whether only one node has answered, and is a master. */
  public boolean hasLoneMaster() {
    return count(nodes, State.MASTER) == 1 && count(nodes, State.UNREACHABLE) == nodes.size() - 1;
  }

  /** The cause and the next step if the reachable nodes reject the client; otherwise empty. */
  public String rejectedLogin() {
    return Stream.concat(
            nodes.stream()
                .filter(n -> n.state() == State.REJECTED && !hasUsableNode())
                .map(
                    n ->
                        "the login failed on %s (%s). %s"
                            .formatted(n.server(), n.text(), n.advice())),
            rejectedMasters().map(m -> "%s %s. %s".formatted(m.server(), m.text(), m.advice())))
        .findFirst()
        .orElse("");
  }

  /** A client that gets the topology from monitors does not depend on its list of nodes. */
  private boolean areNodesUnusable() {
    return monitors.isEmpty()
        ? all(nodes, State.REJECTED, State.WRONG_KIND)
        : all(nodes, State.REJECTED);
  }

  private boolean areMonitorsUnusable() {
    return all(monitors, State.REJECTED, State.WRONG_KIND);
  }

  /** Most monitors watch these very nodes under another name, and none knows this name. */
  private boolean isMasterNameWrong() {
    List<String> runIds = nodes.stream().flatMap(node -> node.identities().stream()).toList();
    long watching =
        monitors.stream().filter(m -> !Collections.disjoint(m.identities(), runIds)).count();
    return 2 * watching > monitors.size() && count(monitors, State.MASTER) == 0;
  }

  /** What failed, the servers' replies and the next steps. */
  public String message(long timeoutMillis) {
    List<ServerDiagnosis> shownMonitors = areNodesUnusable() ? List.of() : monitors;
    List<ServerDiagnosis> shownNodes = areNodesRelevant() ? nodes : List.of();
    List<String> sentences = new ArrayList<>(List.of(headline(timeoutMillis)));
    if (!shownMonitors.isEmpty()) {
      sentences.add(
          "%d of %d %ss are reachable (%s)"
              .formatted(
                  monitors.size() - count(monitors, State.UNREACHABLE),
                  monitors.size(),
                  remote.noun(),
                  joined(monitors)));
    }
    if (!shownNodes.isEmpty()) {
      sentences.add("Nodes: " + joined(nodes));
    }
    Stream.concat(shownMonitors.stream(), shownNodes.stream())
        .map(ServerDiagnosis::advice)
        .filter(advice -> !advice.isEmpty())
        .distinct()
        .forEach(sentences::add);
    sentences.addAll(advice(shownMonitors, shownNodes));
    return sentences.stream()
        .map(
            s -> s.endsWith(".") || s.endsWith("?") ? s : s + ".") // Redis ends some errors itself.
        .collect(Collectors.joining(" "));
  }

  private String headline(long timeoutMillis) {
    if (areNodesUnusable()) {
      return "the client cannot use any of the nodes";
    }
    if (areMonitorsUnusable()) {
      return "the client cannot use any of the addresses in '" + remote.setting() + "'";
    }
    if (isMasterNameWrong()) {
      return "the " + remote.noun() + "s watch these nodes under another master name";
    }
    if (rejectedMasters().findAny().isPresent()) {
      return "the master rejects the client's login";
    }
    boolean named = monitors.isEmpty() || count(monitors, State.MASTER) > 0;
    String what = named ? "no master found" : "no " + remote.noun() + " reported a master";
    return what + " within " + timeoutMillis + " ms";
  }

  /** Healthy nodes would only distract from monitors that do not report a master. */
  private boolean areNodesRelevant() {
    return monitors.isEmpty()
        || count(monitors, State.MASTER) > 0
        || masters() > 1
        || nodes.stream().anyMatch(node -> node.identities().isEmpty());
  }

  private List<String> advice(
      List<ServerDiagnosis> shownMonitors, List<ServerDiagnosis> shownNodes) {
    List<String> advice = new ArrayList<>();
    if (count(shownMonitors, State.WRONG_KIND) > 0) {
      advice.add(
          "List the ports of the %ss (usually 26379) in '%s'"
              .formatted(remote.noun(), remote.setting()));
    }
    if (shownMonitors.stream().anyMatch(ServerDiagnosis::mayNeedCertificate)) {
      advice.add(CertificateHint.advice(remote.embedded() ? "'voterTls.keyStore'" : "'keyStore'"));
    }
    if (shownNodes.stream().anyMatch(ServerDiagnosis::mayNeedCertificate)
        || shownMonitors.stream()
            .anyMatch(m -> m.state() == State.MASTER && CertificateHint.isIn(m.text()))) {
      advice.add(CertificateHint.advice("'keyStore'"));
    }
    if (mayBeDown(shownMonitors)) {
      advice.add(
          remote.embedded()
              ? "This client runs no monitor because 'listen' is not set. Set 'listen' in the"
                  + " applications that should run the monitors, or start those applications first"
              : "Check the addresses in 'sentinels' and that the Sentinels are running");
    }
    if (mayBeDown(shownNodes)) {
      advice.add("Check the addresses in 'nodes' and that Redis is running");
    }
    if (masters() > 1 && count(monitors, State.MASTER) == 0) {
      advice.add(
          "Several nodes are masters. If they are shards, build one client for each. Otherwise make all but one of them replicas with REPLICAOF, which deletes their data");
    }
    return advice.stream().distinct().toList();
  }

  private static boolean mayBeDown(List<ServerDiagnosis> servers) {
    return all(servers, State.UNREACHABLE)
        && !servers.stream().allMatch(ServerDiagnosis::mayNeedCertificate);
  }

  /** Two addresses may lead to the same server. */
  private long masters() {
    return nodes.stream()
        .filter(node -> node.state() == State.MASTER)
        .map(ServerDiagnosis::identities)
        .distinct()
        .count();
  }

  /** The first exception of a node, or else of a monitor; {@code null} if there was none. */
  public @Nullable JedisException cause() {
    return Stream.concat(nodes.stream(), monitors.stream())
        .map(ServerDiagnosis::failure)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  private static boolean all(List<ServerDiagnosis> servers, State... states) {
    return !servers.isEmpty()
        && servers.stream().map(ServerDiagnosis::state).allMatch(Arrays.asList(states)::contains);
  }

  private static long count(List<ServerDiagnosis> servers, State state) {
    return servers.stream().filter(server -> server.state() == state).count();
  }

  private static String joined(List<ServerDiagnosis> servers) {
    return servers.stream().map(ServerDiagnosis::toString).collect(Collectors.joining("; "));
  }
}
