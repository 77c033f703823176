package io.github.jedisfailover.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testing.ReplicatedRedis;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.SearchPath;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the documented commands for taking and restoring a backup as the manual's operator. */
@Tag("deploy")
class RestoreCommandsIT {
  private static final String SERVER = "sudo -u redis redis-server ";
  private static final Map<String, String> PASSWORDS =
      Map.of("REDISCLI_AUTH", "operator-secret", "JEDIS_FAILOVER_PASSWORD", "operator-secret");
  private static final String LIBRARY =
      "#!lua name=late\nredis.register_function('late', function() return 'y' end)";

  private final RedisServers servers = RedisServers.open();

  @TempDir private Path files;

  @AfterEach
  void close() {
    servers.close();
  }

  @ParameterizedTest
  @NeedsRedis7("ACL rules of the documented form")
  @EnumSource(ElectionMode.class)
  void theBackupIsRestoredAndNewerKeysCanBeRecovered(ElectionMode mode) throws Exception {
    String version = System.getProperty("build.version", "");
    assumeFalse(version.isEmpty(), "started outside of Maven: nothing tells the jars' version");
    SearchPath.assumeInstalled("redis-server");
    SearchPath.assumeInstalled("redis-cli");
    Process restored = null;
    try (ReplicatedRedis redis =
        ReplicatedRedis.builder().election(mode).downAfter(Duration.ofSeconds(30)).start()) {
      RedisNode master = redis.master();
      Map<String, String> places = places(redis, version);
      master.command("SET", "price", "10");
      redis.nodes().forEach(OperatorPermissionsIT::addOperator);
      writeConfiguration(master);
      Files.createDirectory(files.resolve("backup"));
      redis.awaitReplicasInSync();
      List<DocumentedCommand> commands = DocumentedCommand.of(RestoreCommandsIT.class);
      runAsOperator(commands.get(0), places);
      master.command("MSET", "price", "0", "late", "x");
      master.command("FUNCTION", "LOAD", LIBRARY);
      redis.awaitReplicasInSync();

      for (DocumentedCommand command : commands.subList(1, commands.size())) {
        if (command.text().startsWith(SERVER)) {
          Path log = files.resolve("server.log");
          restored = command.start(places, Map.of(), Redirect.to(log.toFile()));
          await("the restored server")
              .until(() -> command.prints().matcher(Files.readString(log)).find());
        } else {
          saved().ifPresent(file -> places.put("FILE", file.toString()));
          runAsOperator(command, places);
        }
      }
      await("the exit of the restored server").until(restored::isAlive, alive -> !alive);
      redis.awaitAllWell();
      assertThat(redis.master()).isSameAs(master);
      assertThat(master.command("MGET", "price", "late")).isEqualTo(List.of("10", "x"));
      assertThat(master.command("FCALL", "late", "0")).isEqualTo("y");
    } finally {
      if (restored != null) {
        DocumentedCommand.programs(restored).forEach(ProcessHandle::destroyForcibly);
      }
    }
  }

  private static void runAsOperator(DocumentedCommand command, Map<String, String> places)
      throws IOException, InterruptedException {
    assertThat(command.run(places, PASSWORDS)).doesNotContain("NOPERM", "AUTH failed");
  }

  /** The restored server must take the user from these files, but not the role or persistence. */
  private void writeConfiguration(RedisNode master) throws IOException {
    Files.write(
        files.resolve("redis.conf"),
        List.of("appendonly yes", "replicaof 127.0.0.1 1", "port " + master.port()));
    Files.write(
        files.resolve("node.conf"),
        List.of("bind 127.0.0.1", "user " + OperatorPermissionsIT.operator()));
  }

  private Map<String, String> places(ReplicatedRedis redis, String version) {
    int port = redis.group().nodes().get(0).port();
    int beside = servers.ports().any(RedisServers.LOOPBACK);
    Map<String, String> places = new LinkedHashMap<>();
    places.put("/restore", files.resolve("restore").toString());
    places.put("/backup/", files.resolve("backup") + "/");
    places.put("/etc/jedis-failover/shop", files.toString());
    places.put("sudo -u redis ", "");
    places.put("chown -R redis", "chown -R $(id -u)");
    places.put("redis-cli ", "redis-cli --user operator ");
    places.put("--nodes", "--user operator --nodes");
    places.put("10.0.0.2 -p 6379", "127.0.0.1 -p " + redis.replicas().get(0).port());
    places.put("settle 10.0.0.1:6390", "settle 127.0.0.1:" + beside + " --save-to " + files);
    places.put("--port 0 --tls-port 6390", "--port " + beside);
    places.put("-p 6390", "-p " + beside);
    if (!redis.monitors().isEmpty()) {
      places.put("--nodes 10.0.0.1:6379", "--sentinels 10.0.1.1:26379");
    }
    places.putAll(DocumentedCommand.places(redis.group(), redis.monitorAddresses()));
    places.put("10.0.0.1", "127.0.0.1");
    places.put("<host> -p <port>", "127.0.0.1 -p " + port);
    places.put("<version>", version);
    places.put("java -jar", "java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -jar");
    places.put("/opt/", "target/");
    return places;
  }

  private Optional<Path> saved() throws IOException {
    try (Stream<Path> all = Files.list(files)) {
      return all.filter(f -> f.toString().endsWith(".resp")).findFirst();
    }
  }
}
