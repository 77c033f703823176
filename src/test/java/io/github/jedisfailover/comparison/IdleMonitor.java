package io.github.jedisfailover.comparison;

import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** A standalone monitor process with default settings, and the idle servers that it monitors. */
final class IdleMonitor implements AutoCloseable {
  private static final String HOST = RedisServers.LOOPBACK;
  private static final int TIMEOUT_MILLIS = 10_000;

  private final String program;
  private final int groups;
  private final int replicas;
  private final int port;
  private final Path configuration;
  private final Path log;
  private Process process; // null until started

  /** Starts the servers and writes the configuration file. */
  IdleMonitor(RedisServers servers, String program, int groups, int replicas) throws IOException {
    this.program = program;
    this.groups = groups;
    this.replicas = replicas;
    port = servers.ports().any(HOST);
    Path directory = servers.scratch("monitor-" + port);
    configuration = directory.resolve("sentinel.conf");
    log = directory.resolve("log");
    List<String> lines = new ArrayList<>(List.of("bind " + HOST, "port " + port));
    for (int group = 0; group < groups; group++) {
      // At a higher frequency, the timers of hundreds of servers would keep the machine busy.
      RedisNode master = servers.start("--hz", "1");
      for (int replica = 0; replica < replicas; replica++) {
        servers.start("--hz", "1", "--replicaof", HOST, Integer.toString(master.port()));
      }
      lines.add("sentinel monitor group-" + group + " " + HOST + " " + master.port() + " 1");
    }
    Files.write(configuration, lines);
  }

  void start() throws IOException {
    process =
        new ProcessBuilder(program, configuration.toString())
            .directory(configuration.getParent().toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    Runtime.getRuntime().addShutdownHook(new Thread(this::close));
  }

  void awaitHealthy() throws IOException {
    await("all groups of " + program)
        .atMost(Duration.ofMinutes(3))
        .pollInterval(Duration.ofSeconds(1))
        .ignoreExceptionsInstanceOf(JedisException.class)
        .until(() -> !process.isAlive() || healthyGroups() == groups);
    requireHealthy();
  }

  /** The CPU time of a monitor that does not monitor all groups is not comparable. */
  void requireHealthy() throws IOException {
    if (!process.isAlive() || healthyGroups() != groups) {
      throw new IllegalStateException(
          program + " does not report " + groups + " healthy groups:\n" + Files.readString(log));
    }
  }

  private long healthyGroups() {
    try (Jedis monitor = new Jedis(HOST, port, TIMEOUT_MILLIS)) {
      return monitor.sentinelMasters().stream()
          .filter(master -> master.get("flags").equals("master"))
          .filter(master -> !master.get("runid").isEmpty())
          .filter(master -> Integer.parseInt(master.get("num-slaves")) == replicas)
          .count();
    }
  }

  long pid() {
    return process.pid();
  }

  long logSize() throws IOException {
    return Files.size(log);
  }

  /** User and system time of the whole process since its start, usually in steps of 10 ms. */
  double cpuSeconds() {
    return process.info().totalCpuDuration().orElseThrow().toNanos() / 1e9;
  }

  /** CPU time of the live threads, by the first 15 characters of their names without digits. */
  Map<String, Double> cpuSecondsByThread() throws IOException {
    Map<String, Double> seconds = new HashMap<>();
    try (DirectoryStream<Path> threads =
        Files.newDirectoryStream(Path.of("/proc", Long.toString(pid()), "task"))) {
      for (Path thread : threads) {
        try {
          String name = Files.readString(thread.resolve("comm")).strip().replaceAll("\\d", "");
          String nanos = Files.readString(thread.resolve("schedstat")).split(" ")[0];
          seconds.merge(name, Long.parseLong(nanos) / 1e9, Double::sum);
        } catch (NoSuchFileException e) {
          // The thread has exited, or the kernel has no scheduler statistics.
        }
      }
    }
    return seconds;
  }

  @Override
  public void close() {
    if (process != null) {
      process.destroyForcibly().onExit().join();
    }
  }
}
