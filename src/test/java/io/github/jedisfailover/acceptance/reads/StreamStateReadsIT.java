package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.AvoidingSource;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.Consistency;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.integration.spring.FailoverConnectionFactory;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.Waits;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.data.domain.Range;
import org.springframework.data.redis.core.StreamOperations;
import org.springframework.data.redis.core.StringRedisTemplate;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Response;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.params.XPendingParams;
import redis.clients.jedis.resps.StreamPendingEntry;

/**
 * XPENDING and XINFO use the master while it responds. The master and the replicas each have their
 * own delivery count for the one pending entry.
 */
class StreamStateReadsIT {
  private static final long AT_MASTER = 7;
  private static final long AT_REPLICA = 1;
  private static final XPendingParams ALL = XPendingParams.xPendingParams("-", "+", 10);

  private final FaultStage stage = new FaultStage();

  @BeforeEach
  void deliverOneEntryRepeatedly() {
    stage.master.command("XADD", "s", "1-1", "field", "value");
    stage.master.command("XGROUP", "CREATE", "s", "g", "0");
    stage.master.command("XREADGROUP", "GROUP", "g", "c", "STREAMS", "s", ">");
    for (int i = 1; i < AT_MASTER; i++) {
      stage.master.command("XREADGROUP", "GROUP", "g", "c", "STREAMS", "s", "0");
    }
    stage.syncReplicas();
  }

  @AfterEach
  void close() {
    stage.close();
  }

  @Test
  void everyPolicyThatAllowsTheMasterUsesIt() {
    List<String> policies =
        List.of("replicaPreferred", "any", "lowestLatency", "replicaPreferred;within=5s");
    for (String consistency : List.of("eventual", "following", "monotonic", "strong")) {
      for (String policy : policies) {
        try (RedisFailoverClient redis =
            client(Map.of("readFrom", policy, "consistency", consistency))) {
          for (UnifiedJedis reader :
              List.of(
                  redis,
                  redis.session(),
                  redis.reading(ReadFrom.parse(policy)),
                  redis.within(Waits.DEFAULT))) {
            reader.xlen("s");
            assertThat(List.of(deliveries(reader), pipelined(reader))).containsOnly(AT_MASTER);
            reader.xinfoStream("s");
            reader.xinfoStreamFull("s");
            reader.xinfoGroups("s");
            reader.xinfoConsumers2("s", "g");
            reader.executeCommand(raw("xpending").add("s").add("g"));
            reader.executeCommand(raw("xinfo").add("groups").add("s"));
          }
        }
      }
    }
    assertNoReplicaWasAsked();
  }

  @Test
  void springAndThePoolUseTheMaster() {
    try (RedisFailoverClient redis = client(Map.of())) {
      StreamOperations<String, Object, Object> streams =
          new StringRedisTemplate(new FailoverConnectionFactory(redis)).opsForStream();

      assertThat(streams.pending("s", "g", Range.unbounded(), 10).get(0).getTotalDeliveryCount())
          .isEqualTo(AT_MASTER);
      streams.pending("s", "g");
      streams.info("s");
      streams.groups("s");
      streams.consumers("s", "g");
      assertThat(redis.dump()).contains("and 0 because no replica answered");
    }
    try (JedisFailoverPool pool = stage.pool();
        Jedis jedis = pool.getResource()) {
      assertThat(jedis.xpending("s", "g", ALL).get(0).getDeliveredTimes()).isEqualTo(AT_MASTER);
    }
    assertNoReplicaWasAsked();
  }

  @Test
  void aPolicyWithoutTheMasterUsesAReplica() {
    try (RedisFailoverClient redis = client(Map.of("readFrom", "replica"))) {
      assertThat(List.of(deliveries(redis), pipelined(redis), deliveries(redis.session())))
          .containsOnly(AT_REPLICA);
    }
  }

  @Test
  void aClosedConnectionDoesNotMoveThemToAReplica() {
    try (RedisFailoverClient redis = client(Map.of("consistency", "eventual"))) {
      stage.warmUpTrusted(redis, 1);
      FaultStage.cutWarm(stage.master);

      assertThat(deliveries(redis)).isEqualTo(AT_MASTER);
    }
  }

  /** The socket timeout never expires, and no failover happens. */
  @ParameterizedTest(name = "{0}, frozen: {1}")
  @CsvSource({
    "client, false",
    "client, true",
    "writer, false",
    "writer, true",
    "session, false",
    "session, true",
    "pipeline, true",
    "within, true"
  })
  void aReplicaServesThemWhileTheMasterIsDown(String kind, boolean frozen) throws Exception {
    assertServedByReplica(kind, frozen);
  }

  /** The probe of the master must end within the view's short timeout. */
  @Test
  @Tag("alone")
  void aReplicaServesAViewThatFailsFast() throws Exception {
    assertServedByReplica("failingFast", true);
  }

  private void assertServedByReplica(String kind, boolean frozen) throws Exception {
    try (RedisFailoverClient redis = client(Map.of())) {
      FaultStage.awaitStrongReads(redis, stage.one, stage.two);
      UnifiedJedis reader =
          switch (kind) {
            case "session" -> redis.session();
            case "within" -> redis.within(Waits.NEVER_EXPIRES);
            case "failingFast" -> redis.failingFast();
            default -> redis;
          };
      Function<UnifiedJedis, Long> read =
          "pipeline".equals(kind) ? StreamStateReadsIT::pipelined : StreamStateReadsIT::deliveries;
      assertThat(read.apply(reader)).isEqualTo(AT_MASTER);
      if ("writer".equals(kind)) {
        redis.xadd("s", StreamEntryID.NEW_ENTRY, Map.of("a", "b"));
      }
      if (frozen) {
        stage.master.freeze();
      } else {
        stage.master.kill();
      }

      for (int i = 0; i < 3; i++) {
        assertThat(Waits.resultOf(stage.callers.submit(() -> read.apply(reader))))
            .isEqualTo(AT_REPLICA);
      }
      if (frozen) {
        stage.master.thaw();
        await().until(() -> read.apply(reader) == AT_MASTER);
      }
    }
  }

  @ParameterizedTest(name = "the topology has a master: {0}")
  @ValueSource(booleans = {false, true})
  void anAvoidedReplicaIsStillTheLastChoice(boolean listed) {
    AvoidingSource source = new AvoidingSource(stage.source);
    source.avoid(stage.one);
    try (RedisFailoverClient redis = stage.client(b -> b.source(source))) {
      FaultStage.awaitStrongReads(redis, stage.two);
      stage.master.kill();
      stage.source.say(listed ? stage.master : null, stage.one, stage.two);
      for (int i = 0; i < 4; i++) {
        assertThat(deliveries(redis.within(Duration.ofSeconds(30)))).isEqualTo(AT_REPLICA);
      }
      assertThat(stage.one.calls("xpending")).isZero();

      stage.two.kill();
      redis.settings().consistency(Consistency.FOLLOWING); // A strong read needs two nodes.
      assertThat(deliveries(redis)).isEqualTo(AT_REPLICA);
    }
  }

  private void assertNoReplicaWasAsked() {
    for (RedisNode replica : List.of(stage.one, stage.two)) {
      assertThat(replica.info("commandstats").keySet())
          .noneMatch(name -> name.contains("xpending") || name.contains("xinfo"));
    }
  }

  private static CommandArguments raw(String name) {
    return new CommandArguments(() -> name.getBytes(StandardCharsets.UTF_8));
  }

  private static long deliveries(UnifiedJedis redis) {
    return redis.xpending("s", "g", ALL).get(0).getDeliveredTimes();
  }

  private static long pipelined(UnifiedJedis redis) {
    try (AbstractPipeline pipeline = redis.pipelined()) {
      pipeline.xlen("s");
      Response<List<StreamPendingEntry>> pending = pipeline.xpending("s", "g", ALL);
      pipeline.sync();
      return pending.get().get(0).getDeliveredTimes();
    }
  }

  private RedisFailoverClient client(Map<String, String> settings) {
    return stage.client(b -> b.settings(settings));
  }
}
