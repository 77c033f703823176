package io.github.jedisfailover.comparison.sentinel;

import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.RealSentinel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisSentinelClient;
import redis.clients.jedis.UnifiedJedis;

/** Sentinel processes of the servers' own build, and Jedis' Sentinel client with its defaults. */
final class RedisSentinels extends ListeningMonitors {
  private final Setup setup;
  private final Workspace workspace;
  private final Path program;
  private final int initialMasterPort;
  private final Map<Integer, RealSentinel> running = new HashMap<>();

  RedisSentinels(Setup setup, Workspace workspace, Group group, Path program) {
    super(workspace);
    this.setup = setup;
    this.workspace = workspace;
    this.program = program;
    this.initialMasterPort = group.node(0).port();
  }

  @Override
  void start(int index) {
    String name = "sentinel-" + index;
    int port = ports().get(index);
    workspace.log("start " + name + " (port " + port + ")");
    Path file = workspace.directory(name).resolve("sentinel.conf");
    if (!setup.hasMonitorState() || Files.notExists(file)) {
      Workspace.write(file, originalConfig(name, port));
    }
    running.put(index, RealSentinel.startBy(program, file, port));
  }

  private List<String> originalConfig(String name, int port) {
    List<String> lines = new ArrayList<>();
    lines.add("bind " + RedisServers.LOOPBACK);
    lines.add("port " + port);
    lines.add("logfile \"" + workspace.logFile(name) + "\"");
    lines.add(option("monitor", RedisServers.LOOPBACK + " " + initialMasterPort + " " + QUORUM));
    lines.add(option("down-after-milliseconds", setup.downAfter().toMillis()));
    lines.add(option("failover-timeout", Setup.FAILOVER_TIMEOUT.toMillis()));
    if (setup.hasMonitorUser()) {
      lines.add(option("auth-user", Setup.MONITOR_USER));
      lines.add(option("auth-pass", Setup.MONITOR_PASSWORD));
    }
    return lines;
  }

  private static String option(String name, Object value) {
    return "sentinel " + name + " " + Setup.MASTER_NAME + " " + value;
  }

  @Override
  void stop(int index) {
    if (isRunning(index)) {
      workspace.log("stop sentinel-" + index);
      // Sentinel saves its state after each change, so SIGKILL and SIGTERM have the same effect.
      running.remove(index).close();
    }
  }

  @Override
  boolean isRunning(int index) {
    return running.containsKey(index);
  }

  @Override
  UnifiedJedis connect() {
    return RedisSentinelClient.builder()
        .masterName(Setup.MASTER_NAME)
        .sentinels(
            ports().stream()
                .map(port -> new HostAndPort(RedisServers.LOOPBACK, port))
                .collect(Collectors.toSet()))
        .build();
  }

  @Override
  boolean supportsCopies() {
    return false;
  }
}
