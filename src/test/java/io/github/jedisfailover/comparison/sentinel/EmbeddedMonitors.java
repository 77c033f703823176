package io.github.jedisfailover.comparison.sentinel;

import io.github.jedisfailover.EmbeddedMonitor;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.UnifiedJedis;

/**
 * Embedded monitors in this JVM. The client is a {@link RedisFailoverClient} that does not vote, so
 * it survives the restart of any monitor, as a Sentinel client does.
 */
final class EmbeddedMonitors extends ListeningMonitors {
  private final Setup setup;
  private final Workspace workspace;
  private final NodeAddress[] nodes;
  private final Map<Integer, EmbeddedMonitor> running = new HashMap<>();

  EmbeddedMonitors(Setup setup, Workspace workspace, Group group) {
    super(workspace);
    this.setup = setup;
    this.workspace = workspace;
    this.nodes = addresses(group.nodes().stream().map(Node::port).toList());
  }

  private static NodeAddress[] addresses(List<Integer> ports) {
    return ports.stream()
        .map(port -> new NodeAddress(RedisServers.LOOPBACK, port))
        .toArray(NodeAddress[]::new);
  }

  @Override
  void start(int index) {
    String name = "monitor-" + index;
    workspace.log("start " + name + " (port " + ports().get(index) + ")");
    MonitorConfig.Builder config = sharedConfig().listen(addresses(ports())[index]);
    if (setup.hasMonitorState()) {
      config.stateDirectory(workspace.directory(name));
    }
    EmbeddedMonitor monitor =
        EmbeddedMonitor.start(
            config.build(), List.of(workspace.eventLogger(name)), FailoverMetrics.NONE);
    running.put(index, monitor);
    monitor.watch(groupConfig());
  }

  private MonitorConfig.Builder sharedConfig() {
    return setup.monitorConfig().voters(addresses(ports())).quorum(QUORUM);
  }

  private FailoverConfig groupConfig() {
    FailoverConfig.Builder group =
        FailoverConfig.builder().masterName(Setup.MASTER_NAME).nodes(nodes);
    if (setup.hasMonitorUser()) {
      group.clientConfig(
          DefaultJedisClientConfig.builder()
              .user(Setup.MONITOR_USER)
              .password(Setup.MONITOR_PASSWORD)
              .build());
    }
    return group.build();
  }

  @Override
  void stop(int index) {
    if (isRunning(index)) {
      workspace.log("stop monitor-" + index);
      running.remove(index).close();
    }
  }

  @Override
  boolean isRunning(int index) {
    return running.containsKey(index);
  }

  @Override
  UnifiedJedis connect() {
    // With Jedis' timeout, both applications give up on a write after the same time.
    Duration timeout = Duration.ofMillis(Protocol.DEFAULT_TIMEOUT);
    RedisFailoverClient.Builder client =
        RedisFailoverClient.builder()
            .masterName(Setup.MASTER_NAME)
            .nodes(nodes)
            .monitor(sharedConfig().build())
            .callTimeout(timeout);
    // Sentinel's application waits for no replica, so only scenarios with copies do so here.
    return client.durability(setup.copies() > 0 ? Durability.REPLICATED : Durability.ASYNC).build();
  }

  @Override
  boolean supportsCopies() {
    return true;
  }
}
