package io.github.jedisfailover.acceptance.pools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.acceptance.fixture.SharedGroup;
import io.github.jedisfailover.config.Preset;
import io.github.jedisfailover.exceptions.PoolExhaustedException;
import io.github.jedisfailover.health.HealthStatus;
import io.github.jedisfailover.internal.base.jedis.JedisOverClient;
import io.github.jedisfailover.metrics.ClientFigures;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.metrics.PoolFigures;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.SharedCounts;
import io.github.jedisfailover.testsupport.Waits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.params.XReadParams;

/** Blocking commands and subscriptions beside the other calls of a client. */
@Tag("client")
class ConsumersIT {
  private static final int SIZE = 32;
  private static final int ALLOWANCE = 64;
  private static final String FILLED =
      "blocking commands, subscriptions and bound Jedis objects hold all";
  private static final String LARGE = "x".repeat(10_000); // It is never multiplexed.

  @RegisterExtension static final SharedGroup GROUP = new SharedGroup(2);

  private final FaultStage stage = new FaultStage(GROUP);
  private final FailoverMetrics metrics =
      new FailoverMetrics() {
        @Override
        public FailoverMetrics ofClient(ClientFigures ofClient) {
          figures = ofClient;
          return this;
        }
      };
  private ClientFigures figures;

  @AfterEach
  void close() {
    stage.close();
    for (RedisNode node : GROUP.group().nodes()) {
      awaitConsumers(node, 0);
    }
  }

  private RedisFailoverClient client(Map<String, ?> settings) {
    return stage.client(b -> b.settings(settings).metrics(metrics));
  }

  private List<Future<?>> start(int consumers, Runnable consumer) {
    return IntStream.range(0, consumers)
        .<Future<?>>mapToObj(i -> stage.callers.submit(consumer))
        .toList();
  }

  private static void awaitConsumers(RedisNode node, int consumers) {
    await()
        .untilAsserted(
            () ->
                assertThat(node.command("CLIENT", "LIST").toString().lines())
                    .filteredOn(line -> line.matches(".* flags=[bP] .*"))
                    .hasSize(consumers));
  }

  private PoolFigures masterPool() {
    return figures.pools().get(0);
  }

  private static Connection borrow(RedisFailoverClient redis) {
    return redis.as(RedisClient.class).getPool().getResource();
  }

  private static List<Connection> borrow(RedisFailoverClient redis, int connections) {
    return Stream.generate(() -> borrow(redis)).limit(connections).toList();
  }

  private static void push(RedisNode master, String key, int jobs) {
    for (int i = 0; i < jobs; i++) {
      master.command("RPUSH", key, "job");
    }
  }

  private static void awaitAll(List<Future<?>> calls) throws Exception {
    for (Future<?> call : calls) {
      Waits.resultOf(call);
    }
  }

  /** Checks that other calls get exactly the default size. The client must not wait for long. */
  private void assertWholePoolIsFree(RedisFailoverClient redis) {
    List<Connection> held = borrow(redis, SIZE);
    assertThatThrownBy(() -> redis.set("page", LARGE)).isInstanceOf(PoolExhaustedException.class);
    assertThat(masterPool().used()).isEqualTo(masterPool().max());
    held.forEach(Connection::close);
  }

  private static Named<Consumer<RedisFailoverClient>> kind(
      String name, Consumer<RedisFailoverClient> consumer) {
    return Named.of(name, consumer);
  }

  static Stream<Named<Consumer<RedisFailoverClient>>> singleCommands() {
    return Stream.of(
        kind("BLPOP", redis -> redis.blpop(0, "jobs")),
        kind(
            "raw BLPOP",
            redis -> redis.executeCommand(new CommandArguments(Command.BLPOP).add("jobs").add(0))),
        kind(
            "XREAD",
            redis ->
                redis.xread(
                    XReadParams.xReadParams().block(0), Map.of("events", new StreamEntryID()))),
        kind("SUBSCRIBE", redis -> redis.subscribe(new JedisPubSub() {}, "news")),
        kind("BLPOP of Spring Boot 3.5", redis -> new JedisOverClient(redis).blpop(0, "jobs")));
  }

  static Stream<Named<Consumer<RedisFailoverClient>>> borrowers() {
    return Stream.of(
        kind(
            "pipeline",
            redis -> {
              try (AbstractPipeline pipeline = redis.pipelined()) {
                pipeline.blpop(0, "jobs");
              }
            }),
        kind(
            "BLPOP of Spring Boot 3.5 after SELECT",
            redis -> {
              try (Jedis jedis = new JedisOverClient(redis)) {
                jedis.select(1);
                jedis.blpop(0, "jobs");
              }
            }),
        kind(
            "SUBSCRIBE on a borrowed connection",
            redis -> {
              try (Connection connection = borrow(redis)) {
                new JedisPubSub() {}.proceed(connection, "news");
              }
            }));
  }

  @ParameterizedTest
  @MethodSource("singleCommands")
  void consumersStartAlthoughOtherCallsFillThePool(Consumer<RedisFailoverClient> consumer) {
    try (RedisFailoverClient redis = client(Map.of("pool.maxWait", "50ms"))) {
      List<Connection> held = borrow(redis, SIZE);
      for (int i = 1; i <= 2; i++) {
        start(1, () -> consumer.accept(redis));
        awaitConsumers(stage.master, i);
      }
      held.forEach(Connection::close);
      assertWholePoolIsFree(redis);
    }
  }

  @ParameterizedTest
  @MethodSource("borrowers")
  void aBorrowerThatBlocksLeavesItsPlaceToOtherCalls(Consumer<RedisFailoverClient> consumer) {
    try (RedisFailoverClient redis = client(Map.of("pool.maxWait", "50ms"))) {
      start(2, () -> consumer.accept(redis));
      awaitConsumers(stage.master, 2);
      assertWholePoolIsFree(redis);
    }
  }

  @Test
  void aBlockingCommandInATransactionIsNoConsumer() {
    try (RedisFailoverClient redis = client(Map.of());
        Jedis jedis = new Jedis(borrow(redis))) {
      jedis.multi().blpop(0, "jobs");
      assertThat(masterPool().max()).isEqualTo(SIZE);
    }
  }

  @Test
  void subscriptionsOnAReplicaDoNotCountEither() {
    stage.source.say(stage.master, stage.one);
    try (RedisFailoverClient redis =
        client(Map.of("readFrom", "replica", "subscribeByReadFrom", true))) {
      start(SIZE + 1, () -> redis.subscribe(new JedisPubSub() {}, "news"));
      awaitConsumers(stage.one, SIZE + 1);
      assertThat(redis.keys("*")).isEmpty();
    }
  }

  @Test
  @Tag("gate")
  void consumersBeyondTheAllowanceCountUntilAnyOthersEnd() throws Exception {
    try (LogLines log = LogLines.from(Level.WARN);
        RedisFailoverClient redis = client(Map.of("pool.maxWait", "500ms"))) {
      List<Future<?>> first = start(ALLOWANCE, () -> redis.blpop(0, "first"));
      awaitConsumers(stage.master, ALLOWANCE);
      assertThat(redis.health().status()).isEqualTo(HealthStatus.UP);
      List<Future<?>> second = start(SIZE, () -> redis.blpop(0, "second"));
      awaitConsumers(stage.master, ALLOWANCE + SIZE);

      assertThatThrownBy(() -> redis.blpop(0, "third"))
          .isInstanceOf(PoolExhaustedException.class)
          .hasMessageContaining("96 in use, 96 of them by blocking commands");
      assertThat(redis.health().status()).isEqualTo(HealthStatus.DEGRADED);
      await().until(() -> log.with(FILLED + " 96 connections").size() == 1);

      push(stage.master, "first", ALLOWANCE);
      awaitAll(first);
      assertThat(redis.health().status()).isEqualTo(HealthStatus.UP);
      assertWholePoolIsFree(redis);

      push(stage.master, "second", SIZE);
      awaitAll(second);
      assertThat(masterPool().max()).isEqualTo(SIZE);
      assertThat(masterPool().maxIdle()).isEqualTo(SIZE);
    }
  }

  @Test
  void consumersThatPollKeepTheirConnections() throws Exception {
    try (RedisFailoverClient redis = client(Map.of())) {
      List<String> opened = new ArrayList<>();
      for (int poll = 0; poll < 2; poll++) {
        List<Future<?>> consumers = start(ALLOWANCE, () -> redis.blpop(0, "jobs"));
        awaitConsumers(stage.master, ALLOWANCE);
        opened.addAll(
            stage
                .master
                .command("CLIENT", "LIST")
                .toString()
                .lines()
                .filter(line -> line.contains(" flags=b "))
                .map(line -> line.split(" ")[0])
                .toList());
        push(stage.master, "jobs", ALLOWANCE);
        awaitAll(consumers);
      }
      assertThat(opened.stream().distinct()).hasSize(ALLOWANCE);
    }
  }

  @Test
  void surplusConnectionsCloseAfterTheirConsumersHaveEnded() throws Exception {
    try (RedisFailoverClient redis = client(Map.of("pool.timeBetweenEvictionRuns", "200ms"))) {
      List<Future<?>> consumers = start(ALLOWANCE, () -> redis.blpop(0, "jobs"));
      awaitConsumers(stage.master, ALLOWANCE);
      push(stage.master, "jobs", ALLOWANCE);
      awaitAll(consumers);
      await().until(() -> masterPool().idle() == SIZE);
    }
  }

  @Test
  @Tag("gate")
  void theAllowanceOutlastsAChangeOfSettingsAndAFailover() throws Exception {
    try (FaultStage own = new FaultStage();
        RedisFailoverClient redis =
            own.client(b -> b.settings(Map.of("pool.maxWait", "1s")).metrics(metrics))) {
      start(ALLOWANCE, () -> redis.subscribe(new JedisPubSub() {}, "news"));
      awaitConsumers(own.master, ALLOWANCE);
      redis.settings().change("retry.maxAttempts", "500");
      own.switchToOne();
      awaitConsumers(own.one, ALLOWANCE);
      assertWholePoolIsFree(redis);
    }
  }

  static Stream<Named<Consumer<RedisFailoverClient.Builder>>> ownSizes() {
    ConnectionPoolConfig config = new ConnectionPoolConfig();
    config.setMaxTotal(SIZE);
    return Stream.of(
        Named.of("setting", b -> b.settings(Map.of("pool.maxTotal", SIZE))),
        Named.of("URI", b -> b.uri(uri("pool.maxTotal=" + SIZE))),
        Named.of("poolConfig", b -> b.poolConfig(config)),
        Named.of("preset", b -> b.preset(Preset.READ_HEAVY)));
  }

  private static String uri(String query) {
    return "redis+failover://" + GROUP.group().master().address() + "?" + query;
  }

  @ParameterizedTest
  @MethodSource("ownSizes")
  void anyOtherSizeIsALimitForAll(Consumer<RedisFailoverClient.Builder> size) {
    try (RedisFailoverClient redis =
        stage.client(
            size.andThen(b -> b.settings(Map.of("pool.maxWait", "50ms")).metrics(metrics)))) {
      int limit = masterPool().max();
      start(1, () -> redis.blpop(0, "jobs"));
      awaitConsumers(stage.master, 1);
      borrow(redis, limit - 1);
      assertThatThrownBy(() -> redis.set("page", LARGE)).isInstanceOf(PoolExhaustedException.class);
      assertThatThrownBy(() -> redis.blpop(0, "jobs")).isInstanceOf(PoolExhaustedException.class);
      assertThat(redis.health().status()).isEqualTo(HealthStatus.UP);
    }
  }

  @Test
  void aFilledPoolIsLoggedAndDegradesHealthOnceACallWaits() throws Exception {
    try (LogLines log = LogLines.from(Level.WARN);
        RedisFailoverClient redis = stage.client(b -> b.settings(Map.of("pool.maxTotal", 2)))) {
      start(2, () -> redis.blpop(0, "jobs"));
      await().until(() -> log.with(FILLED + " 2 connections").size() == 1);
      assertThat(redis.health().status()).isEqualTo(HealthStatus.UP);
      assertThat(redis.health().nodes().get(0).detail()).contains("hold 2 and fill the pool");

      Future<String> write = stage.callers.submit(() -> redis.set("page", LARGE));
      await().until(() -> redis.health().status() == HealthStatus.DEGRADED);
      assertThat(redis.health().reasons())
          .singleElement()
          .asString()
          .contains("fill the pool of " + stage.master.address());

      push(stage.master, "jobs", 2);
      assertThat(Waits.resultOf(write)).isEqualTo("OK");
      await().until(() -> redis.health().status() == HealthStatus.UP);
      assertThat(log.with(FILLED)).hasSize(1);
    }
  }

  @Test
  @Tag("gate")
  void aQueuedCallTakesTheSharedConnectionThatBecomesReady() throws Exception {
    SharedCounts counts = new SharedCounts();
    Map<String, ?> settings = Map.of("pool.maxTotal", 1, "retry.maxAttempts", 1);
    try (RedisFailoverClient redis = stage.client(b -> b.settings(settings).metrics(counts))) {
      start(1, () -> redis.blpop(0, "jobs"));
      awaitConsumers(stage.master, 1);
      assertThat(Waits.resultOf(stage.callers.submit(() -> redis.incr("n")))).isOne();
      assertThat(counts.shared()).isPositive();
      assertThat(counts.bypassed()).isZero();
    }
  }

  @Test
  void aQueuedScriptTakesASharedConnectionThatTheServerRejectsAtFirst() throws Exception {
    try (RedisFailoverClient redis = client(Map.of("pool.maxTotal", 1));
        Jedis admin = new Jedis(stage.master.address().host(), stage.master.port())) {
      start(1, () -> redis.blpop(0, "jobs"));
      awaitConsumers(stage.master, 1);
      String limit = admin.configGet("maxclients").get("maxclients");
      admin.configSet("maxclients", "1");
      Future<Object> script;
      try {
        script = stage.callers.submit(() -> redis.eval("return 1", 1, "lock"));
        await().until(() -> !admin.info("stats").matches("(?s).*rejected_connections:[0-3]\\s.*"));
      } finally {
        admin.configSet("maxclients", limit);
      }
      assertThat(Waits.resultOf(script)).isEqualTo(1L);
    }
  }
}
