package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.FailoverSession;
import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.AvoidingSource;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.Consistency;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.exceptions.ReplicaUnavailableException;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.Response;
import redis.clients.jedis.UnifiedJedis;

/** Reads use an avoided replica only if no other node can serve them. Each node names itself. */
@Tag("client")
class LastChoiceReadsIT {
  private static final String KEY = "name";
  private static final String MASTER = "master";
  private static final String HEALTHY = "healthy";
  private static final String AVOIDED = "avoided";
  private static final String SCRIPT = "while ARGV[1] do end return redis.call('GET', KEYS[1])";

  private final FaultStage stage = new FaultStage();
  private final AvoidingSource source = new AvoidingSource(stage.source);
  private final RedisNode avoided = stage.one;
  private final RedisNode healthy = stage.two;

  @BeforeEach
  void nameTheNodes() {
    stage.master.command("SET", KEY, MASTER);
    stage.syncReplicas();
    Map.of(healthy, HEALTHY, avoided, AVOIDED)
        .forEach(
            (node, name) -> {
              node.command("CONFIG", "SET", "replica-read-only", "no");
              node.command("SET", KEY, name);
            });
    source.avoid(avoided);
  }

  @AfterEach
  void close() {
    stage.close();
  }

  @Test
  void noPolicyAndNoKindOfReadPrefersIt() {
    List<ReadFrom> policies =
        List.of(
            ReadFrom.REPLICA,
            ReadFrom.REPLICA_PREFERRED,
            ReadFrom.ANY,
            ReadFrom.LOWEST_LATENCY,
            ReadFrom.REPLICA.near("avoided", avoided.address()::equals),
            ReadFrom.REPLICA.within(Duration.ofSeconds(5)),
            ReadFrom.REPLICA_PREFERRED.withinBytes(1_000_000));
    for (String consistency : List.of("eventual", "following", "monotonic", "strong")) {
      for (ReadFrom policy : policies) {
        try (RedisFailoverClient redis = client(policy, Map.of("consistency", consistency));
            FailoverSession session = redis.session()) {
          for (UnifiedJedis reader :
              List.of(redis, session, redis.reading(policy), redis.within(Waits.DEFAULT))) {
            assertThat(names(() -> reader.get(KEY))).as("%s", policy).doesNotContain(AVOIDED);
            assertThat(names(() -> pipelined(reader))).as("%s", policy).doesNotContain(AVOIDED);
          }
        }
      }
    }
  }

  /** A replica's first offset proves nothing if it arrives before the master's. */
  @Test
  void aReadWithALagBoundAwaitsTheFirstProofOfAHealthyReplica() {
    ReadFrom bounded = ReadFrom.REPLICA.within(Duration.ofSeconds(5));
    try (RedisFailoverClient redis = client(bounded, Map.of())) {
      stage.master.command("CLIENT", "PAUSE", "200");
      avoided.command("CLIENT", "PAUSE", "400");

      assertThat(names(() -> redis.get(KEY))).containsOnly(HEALTHY);
    }
  }

  @ParameterizedTest(name = "callTimeout {0}")
  @ValueSource(strings = {"2500ms", "10m"})
  void itServesAReadWithALagBoundThatTheOtherReplicaExceeds(String callTimeout) {
    healthy.command("CLIENT", "PAUSE", "600000", "WRITE");
    stage.master.command("SET", "other", "value");
    try (RedisFailoverClient redis =
        client(
            ReadFrom.REPLICA.within(Duration.ofSeconds(5)), Map.of("callTimeout", callTimeout))) {
      assertThat(names(() -> redis.get(KEY))).containsOnly(AVOIDED);
    }
  }

  @Test
  void clientsAndViewsFollowTheVerdict() {
    source.avoid();
    try (RedisFailoverClient redis = client(ReadFrom.REPLICA, Map.of())) {
      UnifiedJedis view = redis.reading(ReadFrom.REPLICA_PREFERRED);
      assertThat(names(() -> redis.get(KEY))).containsOnly(HEALTHY, AVOIDED);
      assertThat(names(() -> view.get(KEY))).containsOnly(HEALTHY, AVOIDED);

      source.avoid(avoided);
      assertThat(names(() -> redis.get(KEY))).containsOnly(HEALTHY);
      assertThat(names(() -> view.get(KEY))).containsOnly(HEALTHY);

      source.avoid(avoided, healthy);
      assertThat(names(() -> redis.get(KEY))).containsOnly(HEALTHY, AVOIDED);
      assertThat(names(() -> view.get(KEY))).containsOnly(MASTER);
    }
  }

  @Test
  void aPoolDropsItsIdleConnectionsToIt() {
    source.avoid();
    try (JedisFailoverPool pool = pool(ReadFrom.REPLICA)) {
      assertThat(borrowedTogether(pool)).containsOnly(HEALTHY, AVOIDED);

      source.avoid(avoided);
      assertThat(borrowedTogether(pool)).containsOnly(HEALTHY);
    }
  }

  @Test
  void itsLatencyDoesNotFreezeTheOrderOfTheOthers() {
    try (RedisFailoverClient redis = client(ReadFrom.LOWEST_LATENCY, Map.of())) {
      healthy.slow(Duration.ofMillis(20));
      stage.master.slow(Duration.ofMillis(90));
      await().until(() -> names(() -> redis.get(KEY)).equals(Set.of(HEALTHY)));

      healthy.slow(Duration.ofMillis(90));
      stage.master.slow(Duration.ofMillis(20));
      await().until(() -> names(() -> redis.get(KEY)).equals(Set.of(MASTER)));
    }
  }

  @ParameterizedTest(name = "{0}, frozen: {1}")
  @CsvSource({
    "replica, false",
    "replica, true",
    "replicaPreferred, false",
    "replicaPreferred, true"
  })
  void itServesWhileTheOthersAreDown(String text, boolean frozen) {
    ReadFrom policy = ReadFrom.parse(text);
    // A strong read needs two of the three nodes.
    Map<String, String> settings = Map.of("socketTimeout", "700ms", "consistency", "following");
    try (RedisFailoverClient redis = client(policy, settings);
        JedisFailoverPool pool = pool(policy)) {
      List<Supplier<String>> reads =
          List.of(() -> redis.get(KEY), () -> pipelined(redis), () -> borrowed(pool));
      stop(healthy, frozen);
      if (policy.allowsMaster()) {
        reads.forEach(read -> assertThat(names(read)).containsOnly(MASTER));
        stop(stage.master, frozen);
        pool.clear();
      }
      reads.forEach(read -> assertThat(names(read)).containsOnly(AVOIDED));

      if (frozen) {
        healthy.thaw();
        reads.forEach(read -> await().until(() -> names(read).equals(Set.of(HEALTHY))));
      }
    }
  }

  /** The failure also opens the replica's circuit breaker. */
  @ParameterizedTest
  @ValueSource(strings = {"replica", "masterPreferred"})
  void aClosedConnectionDoesNotMoveReadsToIt(String text) {
    ReadFrom policy = ReadFrom.parse(text);
    RedisNode preferred = policy.allowsMaster() ? stage.master : healthy;
    stage.source.say(
        stage.master,
        policy.allowsMaster() ? new RedisNode[] {avoided} : new RedisNode[] {avoided, healthy});
    try (RedisFailoverClient redis = client(policy, Map.of())) {
      String name = redis.get(KEY);
      FaultStage.cutWarm(preferred);

      assertThat(names(() -> redis.get(KEY))).containsOnly(name).doesNotContain(AVOIDED);
    }
  }

  @Test
  void theFallbackOfASessionComesBeforeIt() {
    try (RedisFailoverClient redis = client(ReadFrom.REPLICA, Map.of());
        FailoverSession session = redis.session()) {
      healthy.kill();

      assertThat(names(() -> session.get(KEY))).containsOnly(MASTER);
      stage.master.kill();
      assertThat(names(() -> session.get(KEY))).containsOnly(AVOIDED);
    }
  }

  @ParameterizedTest(name = "frozen: {0}")
  @ValueSource(booleans = {false, true})
  void itServesIfOnlyItHasAnAcknowledgedWriteOfTheLostMaster(boolean frozen) {
    try (RedisFailoverClient redis = client(ReadFrom.REPLICA_PREFERRED, Map.of())) {
      healthy.command("CLIENT", "PAUSE", "600000", "WRITE");
      redis.set("other", "value");
      await().until(() -> avoided.command("GET", "other") != null);
      assertThat(names(() -> redis.get(KEY))).containsOnly(MASTER);
      stop(stage.master, frozen);

      assertThat(names(() -> redis.get(KEY))).containsOnly(AVOIDED);
    }
  }

  @ParameterizedTest(name = "{0}, socketTimeout {1}")
  @CsvSource({"replica, 10m", "replica, 300ms", "replicaPreferred, 10m", "replicaPreferred, 300ms"})
  @NeedsRedis7("EVAL_RO")
  void aReadStillWaitsForAReplicaThatRunsAnOwnScript(String policy, String socketTimeout) {
    try (RedisFailoverClient redis =
        client(ReadFrom.parse(policy), Map.of("socketTimeout", socketTimeout))) {
      occupy(healthy, redis);

      stage.callers.stayBlocked(stage.callers.submit(() -> script(redis)));
      assertThat(avoided.calls("eval_ro") + stage.master.calls("eval_ro")).isZero();
      assertThat(avoided.command("GET", KEY)).as("no script runs there").isNotNull();
    }
  }

  @Test
  @NeedsRedis7("EVAL_RO")
  void noReadWaitsForItInsteadOfUsingTheMaster() throws Exception {
    stage.source.say(stage.master, avoided);
    try (RedisFailoverClient redis = client(ReadFrom.REPLICA_PREFERRED, Map.of())) {
      occupy(avoided, redis.reading(ReadFrom.REPLICA));

      Future<Object> read = stage.callers.submit(() -> script(redis));
      assertThat(Waits.resultOf(read)).isEqualTo(MASTER);
    }
  }

  @Test
  void aSubscriptionThatReceivesNothingLeavesIt() {
    source.avoid(healthy);
    try (RedisFailoverClient redis =
        client(ReadFrom.REPLICA, Map.of("subscribeByReadFrom", "true", "socketTimeout", "700ms"))) {
      stage.callers.submit(() -> redis.subscribe(new JedisPubSub() {}, "news"));
      await().until(() -> avoided.command("PUBLISH", "news", "text").equals(1L));

      source.avoid(avoided);
      await().until(() -> healthy.command("PUBLISH", "news", "text").equals(1L));
    }
  }

  @Test
  void aPolicyWithoutTheMasterFailsIfItIsDownToo() {
    try (RedisFailoverClient redis = client(ReadFrom.REPLICA, Map.of("callTimeout", "500ms"))) {
      healthy.kill();
      avoided.kill();

      assertThatThrownBy(() -> redis.get(KEY)).isInstanceOf(ReplicaUnavailableException.class);
      assertThat(stage.master.calls("get")).isZero();
    }
  }

  private void occupy(RedisNode node, UnifiedJedis redis) {
    node.command("CONFIG", "SET", "busy-reply-threshold", "1000");
    stage.callers.submit(() -> script(redis, "endless"));
    await()
        .untilAsserted(
            () -> assertThatThrownBy(() -> node.command("PING")).hasMessageContaining("BUSY"));
  }

  private static Object script(UnifiedJedis redis, String... arguments) {
    return redis.evalReadonly(SCRIPT, List.of(KEY), List.of(arguments));
  }

  private static void stop(RedisNode node, boolean frozen) {
    if (frozen) {
      node.freeze();
    } else {
      node.kill();
    }
  }

  private static Set<String> names(Supplier<String> read) {
    return Stream.generate(read).limit(6).collect(Collectors.toSet());
  }

  private static String pipelined(UnifiedJedis redis) {
    try (AbstractPipeline pipeline = redis.pipelined()) {
      Response<String> name = pipeline.get(KEY);
      pipeline.sync();
      return name.get();
    }
  }

  private static String borrowed(JedisFailoverPool pool) {
    try (Jedis jedis = pool.getResource()) {
      return jedis.get(KEY);
    }
  }

  private static List<String> borrowedTogether(JedisFailoverPool pool) {
    try (Jedis first = pool.getResource();
        Jedis second = pool.getResource()) {
      return List.of(first.get(KEY), second.get(KEY));
    }
  }

  private RedisFailoverClient client(ReadFrom policy, Map<String, String> settings) {
    return stage.client(b -> b.source(source).readFrom(policy).settings(settings));
  }

  private JedisFailoverPool pool(ReadFrom policy) {
    return stage.pool(
        b ->
            b.source(source)
                .readFrom(policy)
                .consistency(Consistency.FOLLOWING)
                .settings(Map.of("socketTimeout", "700ms", "callTimeout", "20s")));
  }
}
