package io.github.jedisfailover.released;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.internal.program.sentinel.Main;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.RealSentinel;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisAccessControlException;

/**
 * The standalone monitor starts from a {@code sentinel.conf} that the release or a Redis Sentinel
 * wrote after a failover, and preserves every line. Only the master runs.
 */
class SentinelConfIT {
  private static final Path FILES = Path.of("src/test/resources/released/conf");
  private static final String SELF = "127.0.0.71:27001";
  private static final String PASSWORD = "open sesame";
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private RedisServers servers;
  private RedisNode master;
  private Moved moved;
  private Path file;
  private VoterPort port;
  private Process monitor;

  @BeforeEach
  void open() {
    servers = RedisServers.open();
    master = servers.start("--user", "monitor", "on", ">m0nitor", "~*", "&*", "+@all");
    moved =
        new Moved(servers)
            .to("127.0.0.43:17003", master.address())
            .away("127.0.0.41:17001", "127.0.0.42:17002", "127.0.0.51:18001", "127.0.0.52:18002")
            .away(SELF, "127.0.0.72:27002", "127.0.0.73:27003");
    file = servers.scratch("monitor").resolve("sentinel.conf");
    port = new VoterPort(moved.now(SELF), PASSWORD);
  }

  @AfterEach
  void close() throws InterruptedException {
    if (monitor != null) {
      monitor.destroyForcibly().waitFor();
    }
    servers.close();
  }

  private void start() throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String classes = System.getProperty("java.class.path");
    Path log = file.resolveSibling("output.txt");
    monitor =
        new ProcessBuilder(
                java,
                "-Xmx128m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                classes,
                Main.class.getName(),
                file.toString())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    await("the monitor on a released file")
        .atMost(PATIENCE)
        .ignoreExceptions()
        .failFast(() -> assertThat(monitor.isAlive()).as(Files.readString(log)).isTrue())
        .until(() -> port.ask(Jedis::ping).equals("PONG"));
  }

  /**
   * Returns the non-blank lines sorted, because a Sentinel adds blank lines and reorders the file.
   */
  private static List<String> lines(String text) {
    return text.lines().filter(line -> !line.isBlank()).sorted().toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"written-by-monitor.conf", "written-by-redis-sentinel.conf"})
  void theFileIsAppliedAndRewrittenWithoutLoss(String name) throws Exception {
    String released = moved.text(Files.readString(FILES.resolve(name), ISO_8859_1));
    Files.writeString(file, released, ISO_8859_1);
    start();

    assertThat(port.facts()).isEqualTo(facts(released));
    assertSettings();
    assertUsers();
    await("the login at the master")
        .atMost(PATIENCE)
        .until(() -> master.command("CLIENT", "LIST").toString().contains(" user=monitor "));

    port.sentinel("FLUSHCONFIG");
    monitor.destroy();
    assertThat(monitor.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
    assertThat(lines(Files.readString(file, ISO_8859_1)))
        .containsExactlyElementsOf(lines(released));
    assertThatARedisSentinelTakesItBack(facts(released));
  }

  /** Returns the lines whose values a monitor also reports on its port. */
  private static List<String> facts(String released) {
    return released
        .lines()
        .filter(l -> l.matches("sentinel (myid|monitor|config-epoch|known-\\w+) .*"))
        .map(l -> l.startsWith("sentinel monitor ") ? l.substring(0, l.lastIndexOf(' ')) : l)
        .sorted()
        .toList();
  }

  private void assertSettings() {
    assertThat(port.master("orders"))
        .containsEntry("quorum", "2")
        .containsEntry("down-after-milliseconds", "1500")
        .containsEntry("failover-timeout", "20000")
        .containsEntry("parallel-syncs", "2")
        .containsEntry("notification-script", "/bin/true")
        .containsEntry("client-reconfig-script", "/bin/true");
    assertThat(port.master("carts"))
        .containsEntry("quorum", "2")
        .containsEntry("down-after-milliseconds", "4000")
        .containsEntry("parallel-syncs", "3");
    NodeAddress self = moved.now(SELF);
    assertThat((List<?>) port.sentinel("CONFIG", "GET", "*"))
        .asString()
        .contains("announce-ip, " + self.host(), "announce-port, " + self.port())
        .contains("resolve-hostnames, yes", "announce-hostnames, no")
        .contains("sentinel-user, peer", "sentinel-pass, p33r");
  }

  private void assertUsers() {
    port.ask(jedis -> jedis.auth("peer", "p33r"));
    assertThatThrownBy(
            () ->
                port.ask(
                    jedis -> {
                      jedis.auth("watcher", "w4tcher");
                      jedis.sentinelMasters();
                      return jedis.sentinelMyId();
                    }))
        .isInstanceOf(JedisAccessControlException.class)
        .hasMessageContaining("sentinel|myid");
  }

  /** The release parses the file by Sentinel's rules, so a real Sentinel checks the rollback. */
  private void assertThatARedisSentinelTakesItBack(List<String> facts) {
    RealSentinel.assumeVersion70();
    try (RealSentinel sentinel =
        RealSentinel.startWithPassword(file, moved.now(SELF).port(), PASSWORD)) {
      assertThat(sentinel.command("PING")).isEqualTo("PONG");
      assertThat(port.facts()).isEqualTo(facts);
    }
  }
}
