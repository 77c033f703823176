package io.github.jedisfailover.docs;

import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testing.RedisServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** A server with Debian's paths below a scratch directory. This class stands in for systemd. */
final class PackagedServer implements AutoCloseable {
  private static final String DROP_IN = "etc/systemd/system/redis-server.service.d/state-file.conf";

  private final Path root;
  private final String binary;
  private final int port;
  private Process process;

  PackagedServer(RedisServers servers, List<String> settings) throws IOException {
    port = servers.ports().any(RedisServers.LOOPBACK);
    root = servers.scratch("host-" + port).toAbsolutePath();
    binary = servers.binary().path().toString();
    Path data = Files.createDirectories(root.resolve("var/lib/redis"));
    Files.createDirectories(configuration().getParent());
    List<String> lines = new ArrayList<>(List.of("bind 127.0.0.1", "port " + port, "dir " + data));
    lines.addAll(settings);
    Files.write(configuration(), lines);
  }

  Path configuration() {
    return root.resolve("etc/redis/redis.conf");
  }

  String address() {
    return RedisServers.LOOPBACK + ":" + port;
  }

  Jedis connect(String password) {
    return new Jedis(
        new HostAndPort(RedisServers.LOOPBACK, port),
        DefaultJedisClientConfig.builder().password(password).timeoutMillis(30_000).build());
  }

  /** Runs a command of the manual on this host, and then the service action with which it ends. */
  void run(DocumentedCommand command, Path generated, String password)
      throws IOException, InterruptedException {
    Map<String, String> places = new LinkedHashMap<>();
    places.put(" /var/lib/", " " + root + "/var/lib/");
    places.put(" /etc/", " " + root + "/etc/");
    places.put(" state-file/", " " + generated + "/");
    places.put("redis-cli ", "redis-cli -p " + port + " ");
    places.put("systemctl ", "echo systemctl ");
    String printed = command.run(places, Map.of("REDISCLI_AUTH", password));
    if (printed.endsWith("systemctl stop redis-server\n")) {
      stop();
    } else if (printed.endsWith("systemctl start redis-server\n")) {
      startWithDropIn();
    }
  }

  void startDirectly(String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of(binary, configuration().toString()));
    command.addAll(List.of("--replicaof", "127.0.0.1", "1"));
    command.addAll(List.of(arguments));
    start(command);
  }

  void startWithDropIn() throws IOException {
    String unit = Files.readString(root.resolve(DROP_IN));
    String command = unit.replaceFirst("(?s).*\nExecStart=([^\n]+).*", "$1");
    start(List.of(command.replace(" /", " " + root + "/").split(" ")));
  }

  private void start(List<String> command) throws IOException {
    Path log = root.resolve("server.log");
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().put("REDIS_SERVER", binary);
    process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    await().until(() -> Files.readString(log), text -> text.contains("Ready to accept"));
  }

  void stop() {
    process.destroy();
    await("the exit of " + address()).until(() -> !process.isAlive());
  }

  @Override
  public void close() {
    if (process != null) {
      process.destroyForcibly().onExit().join();
    }
  }
}
