package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.integration.spring.ShopUser.Shop;
import io.github.jedisfailover.testing.Readiness;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.RealSentinel;
import io.github.jedisfailover.testsupport.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs one Boot application on Lettuce with a Sentinel, on this library with the same Sentinel, and
 * with node election. Each setup passes the same checks. Its two instances are in different JVMs,
 * because read-your-writes consistency within one JVM would hide stale reads.
 */
@NeedsRedis7("SENTINEL DEBUG")
@Tag("spring")
class LettuceComparisonIT {
  private static final String LETTUCE = "LettuceConnectionFactory";
  private static final String OURS = "FailoverConnectionFactory";

  /**
   * The shops with indexed sessions get Lettuce's default. The others keep this library's defaults.
   */
  private static final String LONG_TIMEOUTS =
      " --jedis-failover.call-timeout=60s --jedis-failover.socket-timeout=60s";

  /** Several applications start at once, on a machine that may be busy. */
  private static final String SLOW_START = " --jedis-failover.start-timeout=60s";

  private final RedisServers servers = RedisServers.open();
  private final List<ShopJvm> jvms = new ArrayList<>();
  private final List<Shop> shops = new ArrayList<>();
  private final List<ShopUser> users = new ArrayList<>();

  @AfterEach
  void stop() throws IOException {
    jvms.forEach(ShopJvm::close);
    servers.close();
    for (ShopJvm jvm : jvms) {
      System.out.println(jvm.log());
    }
  }

  @ParameterizedTest(name = "Boot {0}")
  @ValueSource(strings = {"3.5.16", "4.2.1"})
  void theSameApplicationWorksOnBothClients(String boot, @TempDir Path directory) throws Exception {
    assumeTrue(SampleBuild.missing().isEmpty(), SampleBuild.missing());
    String classPath = ShopJvm.build(boot, directory);
    jvms.add(new ShopJvm(classPath, directory.resolve("first.log")));
    jvms.add(new ShopJvm(classPath, directory.resolve("second.log")));
    withASentinel(directory.resolve("sentinel.conf"));
    withNodeElection();
    theTestSliceUsesThisLibrary();
  }

  private void withASentinel(Path file) throws IOException {
    RedisGroup group = servers.group(2);
    int port = servers.ports().any(RedisServers.LOOPBACK);
    Files.write(
        file,
        List.of(
            "port " + port,
            "bind 127.0.0.1",
            "sentinel monitor shop 127.0.0.1 " + group.master().port() + " 1",
            "sentinel failover-timeout shop 10000"));
    try (RealSentinel sentinel = RealSentinel.startBy(servers.binary().path(), file, port)) {
      // With the default periods, Sentinel takes over 10 s to demote a former master.
      sentinel.command(
          "SENTINEL",
          "DEBUG",
          "info-period",
          "200",
          "publish-period",
          "100",
          "ping-period",
          "200",
          "tilt-trigger",
          "60000");
      String lettuce =
          "--spring.data.redis.sentinel.master=shop --spring.data.redis.sentinel.nodes="
              + sentinel.address();
      start(LETTUCE, false, lettuce);
      start(LETTUCE, true, lettuce);
      start(OURS, true, lettuce + " --jedis-failover.enabled=true" + LONG_TIMEOUTS);
      survives(
          group,
          master -> {
            master.kill();
            sentinel.command("SENTINEL", "SET", "shop", "down-after-milliseconds", "1000");
            group.awaitMasterOtherThan(master);
            sentinel.command("SENTINEL", "SET", "shop", "down-after-milliseconds", "30000");
          },
          () ->
              await()
                  .ignoreExceptions()
                  .until(() -> "OK".equals(sentinel.command("SENTINEL", "FAILOVER", "shop"))),
          () ->
              await()
                  .ignoreExceptions()
                  .until(() -> sentinel.master("shop", "port").equals("" + group.master().port())));
    }
  }

  private void withNodeElection() throws IOException {
    RedisGroup group = servers.group(2);
    String nodes =
        group.nodes().stream()
            .map(node -> "localhost:" + node.port())
            .collect(Collectors.joining(","));
    String election =
        "--jedis-failover.sentinels= --jedis-failover.down-after= --jedis-failover.nodes=" + nodes;
    start(OURS, false, election);
    start(OURS, true, election + LONG_TIMEOUTS);
    jvms.forEach(
        ShopJvm::awaitDone); // An instance leads the election, and not the operator's client.
    try (RedisFailoverClient operator =
        RedisFailoverClient.builder().settings(Map.of("nodes", nodes)).build()) {
      survives(
          group, RedisNode::kill, operator::switchover, () -> Readiness.await(group, operator));
    }
  }

  private void theTestSliceUsesThisLibrary() throws IOException {
    RedisNode node = servers.start();
    jvms.get(0).send("slice " + node.address());
    jvms.get(0).awaitDone();
    assertThat(node.command("HGET", "orders:1", "user")).isEqualTo("slice");
  }

  private void start(String factory, boolean indexed, String arguments) throws IOException {
    List<Integer> ports = new ArrayList<>();
    String type = indexed ? "indexed" : "default";
    for (ShopJvm jvm : jvms) {
      int port = servers.ports().any(RedisServers.LOOPBACK);
      ports.add(port);
      jvm.send(
          String.join(
              " --",
              OURS.equals(factory) ? arguments + SLOW_START : arguments,
              "server.address=127.0.0.1",
              "server.port=" + port,
              "server.tomcat.basedir=" + servers.scratch("tomcat-" + port),
              "spring.main.banner-mode=off",
              "management.endpoints.web.exposure.include=health,metrics",
              "management.endpoint.health.show-components=always",
              "spring.data.redis.database=" + shops.size(),
              "spring.session.redis.repository-type=" + type, // Boot 3
              "spring.session.data.redis.repository-type=" + type));
    }
    shops.add(new Shop(factory, indexed, ports));
  }

  private void survives(
      RedisGroup group, Consumer<RedisNode> crash, Runnable switchover, Runnable awaitReady)
      throws IOException {
    jvms.forEach(ShopJvm::awaitDone);
    group.nodes().forEach(node -> node.command("CONFIG", "SET", "notify-keyspace-events", "Egx"));
    awaitReady.run();
    worksAfter("the start", group);

    ShopUser.stallsTheListeners(shops.get(0)); // This shop has its client's default timeouts.

    for (RedisNode lagging : group.replicas()) { // The other replica acknowledges the writes.
      lagging.command("CLIENT", "PAUSE", "" + Waits.NEVER_EXPIRES.toMillis(), "WRITE");
      newUsers().forEach(ShopUser::reachesTheListeners);
      lagging.command("CLIENT", "UNPAUSE");
    }
    worksAfter("the lag", group);

    awaitReady.run();
    RedisNode crashed = group.master();
    crash.accept(crashed);
    RedisNode promoted = group.awaitMasterOtherThan(crashed);
    group.awaitInSync(promoted);
    worksAfter("the crash", group);

    crashed.startAsReplicaOf(promoted);
    crashed.command("CONFIG", "SET", "notify-keyspace-events", "Egx");
    group.awaitInSync(promoted);
    awaitReady.run();
    switchover.run();
    await().ignoreExceptions().until(() -> "slave".equals(promoted.role()));
    group.awaitInSync(group.awaitMasterOtherThan(promoted));
    awaitReady.run();
    worksAfter("the switchover", group);

    shops.stream()
        .filter(shop -> OURS.equals(shop.factory()))
        .map(ShopUser::new)
        .forEach(ShopUser::seesTheLibraryInActuator);
    users.forEach(ShopUser::leaves);
    users.clear();
    shops.clear();
    for (ShopJvm jvm : jvms) {
      jvm.send("stop");
    }
    jvms.forEach(ShopJvm::awaitDone);
  }

  private void worksAfter(String event, RedisGroup group) {
    System.out.println(LocalTime.now() + " Checking after " + event + ": " + shops);
    shops.forEach(shop -> new ShopUser(shop).awaitWrites());
    group.awaitReplicated();
    users.forEach(ShopUser::findsEverything);
    newUsers().forEach(ShopUser::reachesTheListeners);
    group.awaitReplicated();
  }

  private List<ShopUser> newUsers() {
    List<ShopUser> added = shops.stream().map(ShopUser::new).toList();
    added.forEach(ShopUser::arrives);
    users.addAll(added);
    return added;
  }
}
