package io.github.jedisfailover.comparison.sentinel;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.exceptions.SwitchoverFailedException;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.UnifiedJedis;

/**
 * Idle clients that use node election, each representing one JVM. The application's client takes
 * part as well, as every client does in this mode. The first monitor leads at the beginning, so the
 * scenarios that stop it cause a change of the leader. No client is configured with nodes that are
 * added.
 */
final class ElectedMonitors extends Monitors {
  private final Setup setup;
  private final Workspace workspace;
  private final NodeAddress[] nodes;
  private final Map<Integer, RedisFailoverClient> running = new HashMap<>();
  private boolean hasStarted;

  ElectedMonitors(Setup setup, Workspace workspace, Group group) {
    this.setup = setup;
    this.workspace = workspace;
    this.nodes = group.nodes().stream().map(Node::address).toArray(NodeAddress[]::new);
  }

  @Override
  void start(int index) {
    String name = "monitor-" + index;
    workspace.log("start " + name);
    // A voter also starts without waiting for a master.
    running.put(index, client(name).startTimeout(Duration.ZERO).build());
    if (!hasStarted) {
      Waiting.forStaging("the first election", () -> status(index).contains("this client leads"));
      hasStarted = true;
    }
  }

  private RedisFailoverClient.Builder client(String name) {
    MonitorConfig.Builder monitor = setup.monitorConfig().election(ElectionMode.NODES);
    if (setup.hasMonitorUser()) {
      monitor.credentials(Setup.ELECTION_USER, Setup.MONITOR_PASSWORD);
    }
    return RedisFailoverClient.builder()
        .masterName(Setup.MASTER_NAME)
        .nodes(nodes)
        .monitor(monitor.build())
        .durability(setup.copies() > 0 ? Durability.REPLICATED : Durability.ASYNC)
        .callTimeout(Duration.ofMillis(Protocol.DEFAULT_TIMEOUT))
        .listener(workspace.eventLogger(name));
  }

  /** Returns the line of the dump that names the leader and the members. */
  private String status(int index) {
    return running
        .get(index)
        .dump()
        .lines()
        .filter(line -> line.contains("node election: "))
        .findFirst()
        .orElse("");
  }

  @Override
  void stop(int index) {
    if (isRunning(index)) {
      workspace.log(
          "stop monitor-"
              + index
              + ", "
              + status(index).strip()
              + " "
              + running.get(index).health().reasons());
      running.remove(index).close();
    }
  }

  @Override
  boolean isRunning(int index) {
    return running.containsKey(index);
  }

  @Override
  UnifiedJedis connect() {
    return client("application").build();
  }

  @Override
  boolean supportsCopies() {
    return true;
  }

  @Override
  boolean reportsMaster(int index, Node node) {
    return running
        .get(index)
        .topology()
        .current()
        .master()
        .filter(master -> master.address().equals(node.address()))
        .isPresent();
  }

  @Override
  boolean hasDiscovered(int index, List<Node> replicas) {
    List<NodeAddress> listed =
        running.get(index).topology().current().replicas().stream().map(NodeView::address).toList();
    return status(index).contains("client leads")
        && replicas.stream().map(Node::address).allMatch(listed::contains);
  }

  @Override
  boolean requestFailover() {
    try {
      running.get(0).switchover();
      return true;
    } catch (SwitchoverFailedException e) {
      workspace.log("switchover: " + e.getMessage());
      return false;
    }
  }
}
