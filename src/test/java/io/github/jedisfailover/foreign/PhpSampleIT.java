package io.github.jedisfailover.foreign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.docs.DocumentedCommand;
import io.github.jedisfailover.testing.FreePorts;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testing.ReplicatedRedis;
import io.github.jedisfailover.testing.junit.WithReplicatedRedis;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The shop of {@code samples/php}: on the command line through the loss of its master, and as a
 * page.
 */
@WithReplicatedRedis(election = ElectionMode.NODES)
@Tag("deploy")
class PhpSampleIT {
  private static final String SHOP = "samples/php/shop.php";
  private static final int VISITORS = 40;
  private static final int STOCK = 1000;

  /** What the old master acknowledged last may have died with it. */
  private static final int LOST = 1;

  private static final String PASSWORD = "port-secret";

  private final NodeAddress port =
      new NodeAddress(RedisServers.LOOPBACK, new FreePorts().any(RedisServers.LOOPBACK));
  private RedisFailoverClient application;

  @TempDir Path scratch;

  enum Fault {
    SIGKILL(ReplicatedRedis::killMaster),
    SIGSTOP(ReplicatedRedis::freezeMaster);

    private final Function<ReplicatedRedis, RedisNode> strike;

    Fault(Function<ReplicatedRedis, RedisNode> strike) {
      this.strike = strike;
    }
  }

  @BeforeEach
  void start(ReplicatedRedis redis) {
    String missing = ScriptClient.PHPREDIS.missing();
    assumeTrue(missing.isEmpty(), "skipped: " + missing);
    redis.flushAll();
    application =
        redis
            .clientBuilder()
            .settings(Map.of("sentinelPort.listen", port, "listener.requirePass", PASSWORD))
            .build();
  }

  @AfterEach
  void stop() {
    if (application != null) {
      application.close();
    }
  }

  @ParameterizedTest
  @EnumSource
  void goesOnAtTheNextMaster(Fault fault, ReplicatedRedis redis) throws Exception {
    Process shop = php(SHOP, "" + VISITORS);
    RedisNode next;
    try {
      await("it sells").until(() -> output().lines().count() >= VISITORS / 4 || !shop.isAlive());
      next = redis.awaitMasterOtherThan(fault.strike.apply(redis));
      assertThat(shop.waitFor(Waits.DEFAULT.toSeconds(), TimeUnit.SECONDS))
          .as(this::output)
          .isTrue();
    } finally {
      shop.destroyForcibly();
    }

    List<String> lines = output().lines().toList();
    assertThat(lines)
        .hasSize(VISITORS)
        .allMatch(l -> l.matches("\\S+ visit (\\d+|\\?), sold, \\d+ left"));
    int unknown = (int) lines.stream().filter(l -> l.contains("?")).count();
    assertThat(number(next, "visits")).isBetween(VISITORS - unknown - LOST, VISITORS);
    int orders = ((List<?>) next.command("KEYS", "order:*")).size();
    assertThat(orders).isBetween(VISITORS - LOST, VISITORS);
    assertThat(number(next, "stock:tea")).isEqualTo(STOCK - orders);
  }

  /**
   * The reply comes later than the class waits for it: the command was applied, and it cannot know.
   */
  @Test
  void sendsNothingTwiceThatMayHaveBeenApplied(ReplicatedRedis redis) throws Exception {
    String code =
        """
        require 'samples/php/ShopRedis.php';
        const SLOW = <<<'LUA'
          local count = redis.call('INCR', KEYS[1])
          local start = redis.call('TIME')
          repeat
            local now = redis.call('TIME')
          until count > 1 or now[1] * 1000 + now[2] / 1000 > start[1] * 1000 + start[2] / 1000 + 500
          return count
          LUA;
        $redis = new ShopRedis(explode(',', getenv('REDIS_MONITORS')), timeout: 0.2, monitorPassword: getenv('MONITOR_PASSWORD'));
        try {
            $redis->write('eval', SLOW, ['once'], 1);
        } catch (OutcomeUnknown $e) {
            echo $redis->writeIdempotent('eval', SLOW, ['again'], 1);
        }
        """;
    assertThat(php("-r", code).waitFor()).as(this::output).isZero();
    assertThat(output()).isEqualTo("2");
    assertThat(number(redis.master(), "once")).isEqualTo(1);
  }

  static List<DocumentedCommand> commands() {
    return DocumentedCommand.of(PhpSampleIT.class);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("commands")
  void startsAsItsReadmeSays(DocumentedCommand command, ReplicatedRedis redis) throws Exception {
    Map<String, String> places = DocumentedCommand.places(redis.group(), List.of(port, port, port));
    places.put("localhost:8080", "localhost:" + new FreePorts().any(RedisServers.LOOPBACK));
    command.run(places, Map.of("MONITOR_PASSWORD", PASSWORD));
  }

  @Test
  void isAPageToo(ReplicatedRedis redis) throws Exception {
    int port = new FreePorts().any(RedisServers.LOOPBACK);
    Process server = php("-S", RedisServers.LOOPBACK + ":" + port, SHOP);
    try {
      HttpRequest.Builder page = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port));
      await("it listens")
          .ignoreExceptionsMatching(e -> server.isAlive())
          .untilAsserted(() -> assertThat(text(page.GET())).contains("You are visitor 1."));
      page.header("Content-Type", "application/x-www-form-urlencoded");
      for (int times = 0; times < 2; times++) {
        assertThat(text(page.POST(BodyPublishers.ofString("order=abc1")))).contains("Thank you!");
      }
      assertThat(number(redis.master(), "stock:tea")).isEqualTo(STOCK - 1);
      assertThat(number(redis.master(), "visits")).isEqualTo(3);
    } finally {
      server.destroyForcibly();
    }
  }

  private static String text(HttpRequest.Builder request) throws IOException, InterruptedException {
    return HttpClient.newHttpClient().send(request.build(), BodyHandlers.ofString()).body();
  }

  private Process php(String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of("php"));
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().put("REDIS_MONITORS", port.toString());
    builder.environment().put("MONITOR_PASSWORD", PASSWORD);
    return builder
        .redirectErrorStream(true)
        .redirectOutput(scratch.resolve("output").toFile())
        .start();
  }

  private String output() {
    try {
      return Files.readString(scratch.resolve("output"));
    } catch (IOException e) {
      return e.toString();
    }
  }

  private static int number(RedisNode node, String key) {
    return Integer.parseInt(node.command("GET", key).toString());
  }
}
