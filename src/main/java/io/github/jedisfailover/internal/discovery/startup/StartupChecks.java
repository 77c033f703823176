package io.github.jedisfailover.internal.discovery.startup;

import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.internal.base.runtime.ClosableGate;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.text.ProtocolText;
import io.github.jedisfailover.internal.base.text.SentinelAsNode;
import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.discovery.BuiltInSource;
import io.github.jedisfailover.internal.discovery.RemoteMonitors;
import io.github.jedisfailover.internal.discovery.startup.ServerDiagnosis.State;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.TopologySource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.JedisClientConfig;

/**
 * Checks each node and remote monitor once a second while a starting client waits for its master,
 * so that the exception can name the cause. Each server has its own thread, because a server that
 * hangs must not delay the others. Thread-safe.
 */
@NullMarked
public final class StartupChecks implements AutoCloseable {
  private static final long PERIOD_MILLIS = 1_000;

  private static final String MISSING_USER =
      "Another node accepts the login. Redis does not replicate users, so create the user on every node with the same password and rules, including ACL SETUSER <user> +info";

  private final FailoverConfig config;
  private final RemoteMonitors remote;
  private final Function<NodeAddress, String> masterProblem;
  private final ServerCheck nodeCheck;
  private final ServerCheck monitorCheck;
  private final Map<NodeAddress, ServerDiagnosis> nodes = new ConcurrentHashMap<>();
  private final Map<NodeAddress, ServerDiagnosis> monitors = new ConcurrentHashMap<>();
  private final ClosableGate gate = new ClosableGate();

  /**
   * Opens no connection.
   *
   * @param permanent whether a connection failure persists with the given settings
   */
  public StartupChecks(
      FailoverConfig config,
      TopologySource source,
      BiPredicate<Throwable, JedisClientConfig> permanent) {
    this.config = config;
    this.remote =
        source instanceof BuiltInSource builtIn ? builtIn.monitors() : RemoteMonitors.NONE;
    this.masterProblem = source instanceof BuiltInSource builtIn ? builtIn::trouble : master -> "";
    this.nodeCheck = check(config.clientConfig(), config.clientName(), permanent);
    this.monitorCheck = check(remote.login(), ProtocolText.OBSERVER_NAME, permanent);
  }

  private static ServerCheck check(
      JedisClientConfig login, String name, BiPredicate<Throwable, JedisClientConfig> permanent) {
    return new ServerCheck(login, name, failure -> permanent.test(failure, login));
  }

  /** Starts the checks, which run until this object is closed. */
  public void start(DaemonThreads threads) {
    Function<NodeAddress, ServerDiagnosis> ofMonitor =
        monitor ->
            nodeCheck.withRejectedLogin(
                monitorCheck.monitor(monitor, config.masterName(), masterProblem));
    for (NodeAddress node : config.nodes()) {
      threads.start("check-" + node, () -> watch(node, nodeCheck, nodeCheck::node, nodes));
    }
    for (NodeAddress monitor : remote.addresses()) {
      threads.start("check-" + monitor, () -> watch(monitor, monitorCheck, ofMonitor, monitors));
    }
  }

  private void watch(
      NodeAddress server,
      ServerCheck check,
      Function<NodeAddress, ServerDiagnosis> query,
      Map<NodeAddress, ServerDiagnosis> results) {
    try {
      boolean responded = false; // A server logs each plaintext probe of its TLS port.
      do {
        Optional<ServerDiagnosis> noTls = responded ? Optional.empty() : check.missingTls(server);
        ServerDiagnosis result = noTls.orElseGet(() -> query.apply(server));
        results.put(server, result);
        responded = noTls.isEmpty() && result.state() != State.UNREACHABLE;
      } while (gate.pause(PERIOD_MILLIS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns the source's refusal, unless a Sentinel among the nodes explains a failed login. */
  public String explain(String refusal) {
    boolean login =
        refusal.contains(ServerError.NOAUTH.name())
            || refusal.contains(ServerError.WRONGPASS.name());
    // A node that hangs must not delay the exception. The refusal may have a resolved address.
    List<NodeAddress> named =
        config.nodes().stream().filter(node -> refusal.contains(node.toString())).toList();
    return (named.isEmpty() ? config.nodes() : named)
        .stream()
            .filter(node -> login && nodeCheck.isSentinel(node))
            .findFirst()
            .map(SentinelAsNode::describe)
            .orElse(
                login && diagnosis().lacksUserOnSomeNodes()
                    ? refusal + ". " + MISSING_USER
                    : refusal);
  }

  /** Returns one of these nodes that rejects the nodes' login because it is a Sentinel. */
  public Optional<NodeAddress> sentinelAmong(List<NodeAddress> missing) {
    return missing.stream()
        .takeWhile(node -> !Thread.currentThread().isInterrupted())
        .map(nodeCheck::node)
        .filter(found -> found.failure() != null && SentinelAsNode.ADVICE.equals(found.advice()))
        .map(ServerDiagnosis::server)
        .findFirst();
  }

  /** The results of the latest checks. */
  public StartupDiagnosis diagnosis() {
    return new StartupDiagnosis(
        remote, latest(remote.addresses(), monitors), latest(config.nodes(), nodes));
  }

  private static List<ServerDiagnosis> latest(
      List<NodeAddress> servers, Map<NodeAddress, ServerDiagnosis> results) {
    return servers.stream()
        .map(s -> results.getOrDefault(s, new ServerDiagnosis(s, State.UNREACHABLE, "no reply")))
        .toList();
  }

  @Override
  public void close() {
    gate.close();
    nodeCheck.close();
    monitorCheck.close();
  }
}
