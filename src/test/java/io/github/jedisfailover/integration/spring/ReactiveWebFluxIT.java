package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.exceptions.SwitchoverFailedException;
import io.github.jedisfailover.testing.Access;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.RealSentinel;
import io.github.jedisfailover.testsupport.TlsAccess;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/**
 * Runs a WebFlux application with a password and TLS through failures, and prints its gaps and
 * errors. {@code -Dreactive.compare=true} adds the same measurements for Lettuce with Redis
 * Sentinels.
 */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("spring")
class ReactiveWebFluxIT {
  private static final String PASSWORD = "secret";

  /** A master can fail after its reply, and before a replica has received the write. */
  private static final String UNCONFIRMED = "lacks the write|did not report its offset";

  private static final String ROUTE = "--spring.cloud.gateway.server.webflux.routes[0].";
  private static final Map<String, BootBuild> BUILDS = new ConcurrentHashMap<>();

  @TempDir static Path directory;
  private static TlsAccess tls;

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final List<RealSentinel> sentinels = new ArrayList<>();
  private RedisServers servers;
  private RedisGroup group;
  private String port;

  @BeforeAll
  static void createCertificate() {
    String missing = TlsAccess.missing();
    assumeTrue(missing.isEmpty(), missing);
    tls = TlsAccess.create(directory, "ip:127.0.0.1");
  }

  @BeforeEach
  void startServers() {
    servers =
        RedisServers.open(
            new Access() {
              @Override
              public List<String> serverArguments(NodeAddress address) {
                return Stream.of(tls, Access.password(PASSWORD))
                    .flatMap(access -> access.serverArguments(address).stream())
                    .toList();
              }

              @Override
              public DefaultJedisClientConfig.Builder client() {
                return tls.client().password(PASSWORD);
              }
            });
    group = servers.group(2);
  }

  @AfterEach
  void stopServers() {
    sentinels.forEach(RealSentinel::close);
    servers.close();
  }

  private static BootBuild build(String boot) throws IOException, InterruptedException {
    if (!BUILDS.containsKey(boot)) {
      String gateway =
          "org.springframework.cloud:spring-cloud-starter-gateway-server-webflux:"
              + (BootBuild.BOOT_3.equals(boot) ? "4.3.0" : "5.1.0");
      BUILDS.put(
          boot,
          BootBuild.resolve(
                  boot,
                  directory.resolve(boot),
                  "spring-boot-starter-webflux",
                  "spring-boot-starter-data-redis",
                  "spring-boot-starter-cache",
                  "spring-boot-starter-actuator",
                  gateway)
              .compile("webflux"));
    }
    return BUILDS.get(boot);
  }

  private static BootProcess start(BootBuild build, String main, String... properties)
      throws IOException {
    Stream<String> common =
        Stream.of(
            main,
            "--server.address=127.0.0.1",
            "--server.port=0",
            "--management.endpoint.health.show-details=always",
            "--spring.data.redis.password=" + PASSWORD,
            "--spring.data.redis.ssl.bundle=redis",
            "--spring.ssl.bundle.pem.redis.truststore.certificate=" + tls.certificate().toUri(),
            ROUTE + "id=limited",
            ROUTE + "uri=forward:/count/limited",
            ROUTE + "predicates[0]=Path=/limited",
            ROUTE + "filters[0].name=RequestRateLimiter",
            ROUTE + "filters[0].args.redis-rate-limiter.replenishRate=1",
            ROUTE + "filters[0].args.redis-rate-limiter.burstCapacity=600",
            ROUTE + "filters[0].args.redis-rate-limiter.requestedTokens=600");
    return build.start(Stream.concat(common, Stream.of(properties)).toArray(String[]::new));
  }

  private BootProcess startWithLibrary(BootBuild build, String main, String... properties)
      throws IOException {
    Stream<String> library =
        Stream.of(
            "--jedis-failover.down-after=3s",
            "--jedis-failover.nodes=" + ReactiveApplication.list(group.nodes()));
    return start(build, main, Stream.concat(library, Stream.of(properties)).toArray(String[]::new));
  }

  /** Returns the body, or the status if there is no body, or the text of an exception. */
  private String get(String path) {
    return http.sendAsync(
            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build(),
            HttpResponse.BodyHandlers.ofString())
        .thenApply(
            response ->
                response.body().isEmpty() ? "status " + response.statusCode() : response.body())
        .exceptionally(Throwable::toString)
        .join();
  }

  @ParameterizedTest
  @ValueSource(strings = {BootBuild.BOOT_3, BootBuild.BOOT_4})
  void theApplicationSurvivesEachFailure(String boot) throws Exception {
    group.nodes().forEach(RedisNode::kill);
    try (BootProcess application =
        startWithLibrary(
            build(boot),
            "webflux.Counter",
            "--jedis-failover.reactive=true",
            "--jedis-failover.start-timeout=0")) {
      port = application.awaitLine("PORT");
      measureStart(boot);
      checkFeatures(application, "start");
      // Lettuce fails the oldest command in flight if the server resets the connection.
      assertThat(measure(boot, "crash", RedisNode::kill))
          .allMatch(error -> error.matches(".*(reset|Broken pipe|" + UNCONFIRMED + ").*"));
      checkFeatures(application, "crash");
      assertThat(measure(boot, "switchover", old -> switchover()))
          .allMatch(error -> error.matches(".*(READONLY|reset|Broken pipe).*"));
      checkFeatures(application, "switchover");
      assertThat(measure(boot, "freeze", RedisNode::freeze))
          .allMatch(error -> error.matches(".*(" + UNCONFIRMED + ").*"));
      checkFeatures(application, "freeze");
      application.send("stop");
      assertThat(application.awaitExit(0)).doesNotContain("LEAK", "RejectedExecutionException");
    }
  }

  private void switchover() {
    try (RedisFailoverClient operator =
        RedisFailoverClient.builder()
            .nodes(group.addresses())
            .clientConfig(servers.access().client().build())
            .settings(Map.of("downAfter", "3s", "startTimeout", "60s"))
            .build()) {
      await().ignoreException(SwitchoverFailedException.class).untilAsserted(operator::switchover);
    }
  }

  private void checkFeatures(BootProcess application, String key) {
    for (String path : List.of("/mono/", "/mono/", "/future/", "/future/")) {
      assertThat(get(path + key)).as(path).isEqualTo("1");
    }
    assertThat(get("/limited?user=" + key)).matches("\\d+");
    assertThat(get("/limited?user=" + key)).isEqualTo("status 429");
    assertThat(get("/actuator/health/redis")).contains("\"UP\"");
    await()
        .untilAsserted(
            () -> {
              group.master().command("PUBLISH", "news", key);
              assertThat(application.log()).contains("RECEIVED " + key);
            });
  }

  private void measureStart(String label) {
    RedisNode master = group.nodes().get(0);
    try (CounterLoad load = new CounterLoad(() -> get("/count/start"))) {
      master.start();
      group.nodes().stream().skip(1).forEach(node -> node.startAsReplicaOf(master));
      await().until(() -> stored(master, "start") > 100);
      report(label, "start", load, master);
    }
    group.awaitInSync(master);
  }

  /** Applies a fault to the master under load, repairs the group, and returns the errors. */
  private List<String> measure(String label, String key, Consumer<RedisNode> fault) {
    RedisNode old = group.master();
    try (CounterLoad load = new CounterLoad(() -> get("/count/" + key))) {
      await().until(() -> stored(old, key) > 100);
      fault.accept(old);
      RedisNode next = group.awaitMasterOtherThan(old);
      long atPromotion = stored(next, key);
      if (!sentinels.isEmpty() && old.isFrozen()) {
        // Lettuce stays connected to a frozen master, so only the end of the freeze ends its gap.
        await()
            .atMost(Waits.DEFAULT.multipliedBy(2))
            .until(() -> !load.errors().isEmpty() || stored(next, key) > atPromotion);
        old.thaw();
      }
      await().until(() -> stored(next, key) > atPromotion + 50);
      report(label, key, load, next);
      if (old.isFrozen()) {
        old.thaw();
      } else if (!old.isAlive()) {
        old.startAsReplicaOf(next);
      }
      group.awaitInSync(next);
      return load.errors();
    }
  }

  private static void report(String label, String key, CounterLoad load, RedisNode master) {
    System.out.printf(
        "Boot %s, %s: %s, %d stored%n", label, key, load.finish(), stored(master, key));
  }

  private static long stored(RedisNode node, String key) {
    return (Long)
        node.command("EVAL", "return tonumber(redis.call('GET', KEYS[1]) or 0)", "1", key);
  }

  @ParameterizedTest
  @ValueSource(strings = {BootBuild.BOOT_3, BootBuild.BOOT_4})
  void withoutThePropertyLettuceIsUnusedAndOptional(String boot) throws Exception {
    BootBuild noGateway = build(boot).without("spring-cloud");
    for (BootBuild build :
        List.of(
            noGateway,
            noGateway
                .without("lettuce")
                .without("reactor")
                .without("netty")
                .without("spring-webflux"))) {
      try (BootProcess application =
          startWithLibrary(build, "webflux.Blocking", "--jedis-failover.start-timeout=60s")) {
        assertThat(application.awaitLine("THREADS")).doesNotContain("lettuce", "reactive");
        application.awaitExit(0);
      }
    }
  }

  @Test
  void startupErrorsNameTheRemedy() throws Exception {
    BootBuild build = build(BootBuild.BOOT_4);
    String noWait = "--jedis-failover.start-timeout=0";
    try (BootProcess application = startWithLibrary(build, "webflux.Blocking", noWait)) {
      assertThat(application.awaitExit(1))
          .contains("requires RedisRateLimiter", "Set jedis-failover.reactive=true");
    }
    try (BootProcess application =
        startWithLibrary(
            build.without("lettuce"),
            "webflux.Counter",
            noWait,
            "--jedis-failover.reactive=true")) {
      assertThat(application.awaitExit(1))
          .contains("invalid: jedis-failover.reactive requires io.lettuce:lettuce-core");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {BootBuild.BOOT_3, BootBuild.BOOT_4})
  @EnabledIfSystemProperty(named = "reactive.compare", matches = "true")
  void lettuceWithSentinelsForComparison(String boot) throws Exception {
    String label = boot + " with Sentinels";
    List<Integer> ports =
        Stream.generate(() -> servers.ports().any(RedisServers.LOOPBACK)).limit(3).toList();
    group.nodes().forEach(RedisNode::kill);
    try (BootProcess application =
        start(
            build(boot),
            "webflux.Counter",
            "--spring.data.redis.sentinel.master=mymaster",
            "--spring.data.redis.sentinel.nodes="
                + ReactiveApplication.list(
                    ports.stream().map(each -> "127.0.0.1:" + each).toList()))) {
      port = application.awaitLine("PORT");
      for (int each : ports) {
        sentinels.add(startSentinel(each));
      }
      measureStart(label);
      awaitSentinels();
      measure(label, "crash", RedisNode::kill);
      awaitSentinels();
      measure(
          label,
          "switchover",
          old -> {
            try (Jedis sentinel =
                new Jedis(
                    new HostAndPort(RedisServers.LOOPBACK, ports.get(0)), tls.client().build())) {
              await().ignoreExceptions().untilAsserted(() -> sentinel.sentinelFailover("mymaster"));
            }
          });
      awaitSentinels();
      measure(label, "freeze", RedisNode::freeze);
    }
  }

  private void awaitSentinels() {
    Map<String, String> expected =
        Map.of(
            "num-slaves",
            "2",
            "num-other-sentinels",
            "2",
            "flags",
            "master",
            "port",
            "" + group.master().port());
    await()
        .untilAsserted(
            () ->
                sentinels.forEach(
                    sentinel ->
                        expected.forEach(
                            (field, value) ->
                                assertThat(sentinel.master("mymaster", field)).isEqualTo(value))));
  }

  private RealSentinel startSentinel(int tlsPort) throws IOException {
    int plainPort = servers.ports().any(RedisServers.LOOPBACK);
    String configuration =
        String.join(" ", tls.serverArguments(new NodeAddress(RedisServers.LOOPBACK, tlsPort)))
                .replace("--", "\n")
            + """

        port %d
        bind 127.0.0.1
        sentinel monitor mymaster 127.0.0.1 %d 2
        sentinel auth-pass mymaster %s
        sentinel down-after-milliseconds mymaster 3000
        sentinel failover-timeout mymaster 5000
        """
                .formatted(plainPort, group.nodes().get(0).port(), PASSWORD);
    Path file =
        Files.writeString(
            servers.scratch("sentinel-" + tlsPort).resolve("sentinel.conf"), configuration);
    return RealSentinel.startBy(servers.binary().path(), file, plainPort);
  }
}
