package io.github.jedisfailover.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.testing.Access;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testing.ReplicatedRedis;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The commands and server settings of the pages, as a reader types them, on real servers and
 * monitors.
 */
@Tag("deploy")
class DocumentedCommandsIT {
  private static final String SECRET = "s3cret";

  /**
   * The product's default. The test kit's 1 s also shortens the pause of a switchover, which a
   * command in a new JVM can exceed on a busy machine.
   */
  private static final Duration DOWN_AFTER = Duration.ofSeconds(30);

  /** Here nobody monitors the nodes, and they ask for a password. */
  private static final Pattern ALONE =
      Pattern.compile(".*( promote |--password-file|sentinel.conf).*");

  /** Git reads no repository of another user's, as a checkout may be, unless it is told to. */
  private static final Map<String, String> OWNED_BY_ANYBODY =
      Map.of(
          "GIT_CONFIG_COUNT", "1", "GIT_CONFIG_KEY_0", "safe.directory", "GIT_CONFIG_VALUE_0", "*");

  private static ReplicatedRedis redis;
  private static ReplicatedRedis elected;
  private static RedisServers servers;
  private static RedisGroup alone;

  @BeforeAll
  static void start() {
    redis = ReplicatedRedis.builder().downAfter(DOWN_AFTER).start();
    elected = ReplicatedRedis.builder().election(ElectionMode.NODES).downAfter(DOWN_AFTER).start();
    servers = RedisServers.open(Access.password(SECRET));
    alone = servers.group(2);
  }

  @AfterAll
  static void stop() {
    if (servers != null) {
      servers.close();
    }
    if (elected != null) {
      elected.close();
    }
    if (redis != null) {
      redis.close();
    }
  }

  static List<DocumentedCommand> commands() {
    return DocumentedCommand.of(DocumentedCommandsIT.class);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("commands")
  void doesWhatThePageSays(DocumentedCommand command) throws Exception {
    String version = System.getProperty("build.version", "");
    assumeFalse(version.isEmpty(), "started outside of Maven: nothing tells the jars' version");
    redis.awaitAllWell();
    Map<String, String> places = new LinkedHashMap<>();
    Map<String, String> environment = new LinkedHashMap<>(OWNED_BY_ANYBODY);
    if (ALONE.matcher(command.text()).matches()) {
      places.putAll(DocumentedCommand.places(alone, List.of()));
      places.put("/run/secrets/redis", file("password", SECRET).toString());
      places.put("/etc/sentinel.conf", file("sentinel.conf", sentinelConf()).toString());
      environment.put("JEDIS_FAILOVER_PASSWORD", SECRET);
    } else if (command.text().contains("--nodes") && !command.text().contains("unmonitored")) {
      elected.awaitAllWell();
      places.putAll(DocumentedCommand.places(elected.group(), List.of()));
    } else {
      places.putAll(DocumentedCommand.places(redis.group(), redis.monitorAddresses()));
    }
    places.put("-p 26379", "-p " + redis.monitorAddresses().get(0).port());
    places.put("<master-name>", redis.masterName());
    places.put("<version>", version);
    places.put("/opt/", "target/");
    places.put("<URL of this repository> jedis-failover", ". " + servers.scratch("clone"));
    command.run(places, environment);
  }

  private static Path file(String name, String text) throws IOException {
    return Files.writeString(servers.scratch("files").resolve(name), text + "\n");
  }

  private static String sentinelConf() {
    return String.join(
        "\n",
        "port " + servers.ports().any(RedisServers.LOOPBACK),
        "dir " + servers.scratch("sentinel"),
        "sentinel monitor mymaster " + alone.master().toString().replace(':', ' ') + " 1",
        "sentinel auth-pass mymaster " + SECRET);
  }

  static List<String> settings() {
    return PageCommands.blocks("conf");
  }

  @ParameterizedTest
  @MethodSource("settings")
  void aServerStartsWithTheSettings(String block) throws Exception {
    String more =
        "\nport "
            + servers.ports().any(RedisServers.LOOPBACK)
            + "\ndir "
            + servers.scratch("settings");
    new DocumentedCommand(
            servers.binary().path()
                + " "
                + file("redis.conf", FinalSnapshotIT.forDefaultServer(block) + more),
            "",
            "runs",
            Pattern.compile("Ready to accept connections"))
        .run(Map.of(), Map.of());
  }

  @Test
  @NeedsRedis7("ACL rules of the documented form")
  void redisTakesItsCommands() {
    List<String> commands = PageCommands.blocks("redis").stream().flatMap(String::lines).toList();
    assertThat(commands).isNotEmpty();
    for (String command : commands) {
      String[] words = command.split(" ", 2);
      assertThat(redis.master().command(words[0], words[1].split(" "))).as(command).isEqualTo("OK");
    }
  }
}
