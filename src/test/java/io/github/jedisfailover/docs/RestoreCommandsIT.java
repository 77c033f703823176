package io.github.jedisfailover.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testing.ReplicatedRedis;
import io.github.jedisfailover.testsupport.SearchPath;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the documented commands for restoring a backup, one by one. */
class RestoreCommandsIT {
  private static final String SERVER = "redis-server ";

  private final RedisServers servers = RedisServers.open();

  @TempDir private Path files;

  @AfterEach
  void close() {
    servers.close();
  }

  @ParameterizedTest
  @EnumSource(ElectionMode.class)
  void theBackupIsRestoredAndNewerKeysCanBeRecovered(ElectionMode mode) throws Exception {
    String version = System.getProperty("build.version", "");
    assumeFalse(version.isEmpty(), "started outside of Maven: nothing tells the jars' version");
    SearchPath.assumeInstalled("redis-server");
    SearchPath.assumeInstalled("redis-cli");
    Process restored = null;
    try (ReplicatedRedis redis = ReplicatedRedis.builder().election(mode).start()) {
      RedisNode master = redis.master();
      Map<String, String> places = places(redis, version);
      master.command("SET", "price", "10");
      master.command("SAVE");
      Files.copy(
          Path.of(setting(master, "dir"), "dump.rdb"),
          Files.createDirectory(files.resolve("backup")).resolve("dump.rdb"));
      master.command("MSET", "price", "0", "late", "x");
      redis.awaitReplicasInSync();

      for (DocumentedCommand command : DocumentedCommand.of(RestoreCommandsIT.class)) {
        if (command.text().startsWith(SERVER)) {
          Path log = files.resolve("server.log");
          restored = command.start(places, Map.of(), Redirect.to(log.toFile()));
          await("the restored server")
              .until(() -> command.prints().matcher(Files.readString(log)).find());
        } else {
          saved().ifPresent(file -> places.put("FILE", file.toString()));
          command.run(places, Map.of());
        }
      }
      redis.awaitAllWell();
      assertThat(redis.master()).isSameAs(master);
      assertThat(master.command("MGET", "price", "late")).isEqualTo(List.of("10", "x"));
    } finally {
      if (restored != null) {
        DocumentedCommand.programs(restored).forEach(ProcessHandle::destroyForcibly);
      }
    }
  }

  private Map<String, String> places(ReplicatedRedis redis, String version) {
    int port = redis.group().nodes().get(0).port();
    int beside = servers.ports().any(RedisServers.LOOPBACK);
    Map<String, String> places = new LinkedHashMap<>();
    places.put("/restore", files.resolve("restore").toString());
    places.put("/backup/dump.rdb", files.resolve("backup/dump.rdb").toString());
    places.put(" --requirepass ... --masterauth ...", "");
    places.put("settle 10.0.0.1:6390", "settle 127.0.0.1:" + beside + " --save-to " + files);
    places.put("--port 6390", "--port " + beside);
    places.put("-p 6390", "-p " + beside);
    if (!redis.monitors().isEmpty()) {
      places.put("--nodes 10.0.0.1:6379", "--sentinels 10.0.1.1:26379");
    }
    places.putAll(DocumentedCommand.places(redis.group(), redis.monitorAddresses()));
    places.put("10.0.0.1", "127.0.0.1");
    places.put("<host> -p <port>", "127.0.0.1 -p " + port);
    places.put("<version>", version);
    places.put("/opt/", "target/");
    return places;
  }

  private Optional<Path> saved() throws IOException {
    try (Stream<Path> all = Files.list(files)) {
      return all.filter(f -> f.toString().endsWith(".resp")).findFirst();
    }
  }

  private static String setting(RedisNode node, String name) {
    return ((List<?>) node.command("CONFIG", "GET", name)).get(1).toString();
  }
}
