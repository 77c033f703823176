package io.github.jedisfailover.foreign;

import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisException;

/** Three nodes with two {@code monitor} processes or three Sentinels, for {@link OtherClients}. */
@NullMarked
final class MeasuredGroup implements AutoCloseable {
  static final String NAME = "mymaster";

  private final RedisServers servers = RedisServers.open();
  private final RedisGroup group = servers.group(2);
  private final Path directory = servers.scratch("other-clients");
  private final List<Process> processes = new ArrayList<>();
  private final List<NodeAddress> ports;
  private final List<String> commandLine;

  /** The command line is empty for Sentinels. */
  MeasuredGroup(List<String> commandLine) {
    this.commandLine = commandLine;
    ports =
        Stream.generate(
                () ->
                    new NodeAddress(
                        RedisServers.LOOPBACK, servers.ports().any(RedisServers.LOOPBACK)))
            .limit(commandLine.isEmpty() ? 3 : 2)
            .toList();
  }

  void start() throws IOException {
    for (NodeAddress port : ports) {
      run(
          commandLine.isEmpty()
              ? sentinel(port)
              : command(
                  "monitor",
                  "--sentinel-port",
                  port.toString(),
                  "--set",
                  "sentinelPort.peers=" + list(ports)));
    }
    awaitReady();
  }

  private List<String> sentinel(NodeAddress port) throws IOException {
    Path file =
        Files.write(
            directory.resolve(port.port() + ".conf"),
            List.of(
                "bind " + port.host(),
                "port " + port.port(),
                "sentinel monitor mymaster 127.0.0.1 " + group.master().port() + " 2",
                "sentinel down-after-milliseconds mymaster 3000",
                "sentinel failover-timeout mymaster 10000"));
    return List.of(servers.binary().path().toString(), file.toString(), "--sentinel");
  }

  private List<String> command(String... arguments) {
    List<String> line = new ArrayList<>(commandLine);
    line.addAll(List.of(arguments));
    line.addAll(List.of("--nodes", list(List.of(group.addresses()))));
    return line;
  }

  private static String list(List<NodeAddress> addresses) {
    return addresses.stream().map(NodeAddress::toString).collect(Collectors.joining(","));
  }

  private void run(List<String> line) throws IOException {
    processes.add(
        new ProcessBuilder(line)
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve(processes.size() + ".log").toFile())
            .start());
  }

  void awaitReady() {
    for (NodeAddress port : ports) {
      await().ignoreExceptionsInstanceOf(JedisException.class).until(() -> isReady(port));
    }
  }

  private boolean isReady(NodeAddress port) {
    try (Jedis sentinel = new Jedis(port.host(), port.port())) {
      sentinel.sendCommand(Protocol.Command.SENTINEL, "CKQUORUM", NAME);
      return sentinel.sentinelSentinels(NAME).size() == ports.size() - 1
          && sentinel.sentinelReplicas(NAME).stream()
                  .filter(
                      r ->
                          "slave".equals(r.get("flags"))
                              && "ok".equals(r.get("master-link-status")))
                  .count()
              == 2;
    }
  }

  void switchover() throws IOException {
    if (commandLine.isEmpty()) {
      try (Jedis sentinel = new Jedis(ports.get(0).host(), ports.get(0).port())) {
        sentinel.sentinelFailover(NAME);
      }
    } else {
      run(command("switchover"));
    }
  }

  void killFirstPort() {
    processes.get(0).destroyForcibly().onExit().join();
  }

  /** The two addresses that clients know. */
  List<NodeAddress> ports() {
    return ports.subList(0, 2);
  }

  RedisGroup group() {
    return group;
  }

  Path directory() {
    return directory;
  }

  @Override
  public void close() {
    processes.forEach(process -> process.destroyForcibly().onExit().join());
    servers.close();
  }
}
