package io.github.jedisfailover.acceptance.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.github.jedisfailover.FailoverPipeline;
import io.github.jedisfailover.FailoverSession;
import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.acceptance.fixture.MigrationTool;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.exceptions.NotReplicatedException;
import io.github.jedisfailover.integration.spring.FailoverConnectionFactory;
import io.github.jedisfailover.topology.WritePromise;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.data.redis.core.RedisOperations;
import org.springframework.data.redis.core.SessionCallback;
import org.springframework.data.redis.core.StringRedisTemplate;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.Response;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.UnifiedJedis;

/** No entry point acknowledges a durable write that could be lost. */
class DurableEntryPointsIT {
  private final FaultStage stage = new FaultStage();
  private final Map<String, Supplier<Object>> doors = new LinkedHashMap<>();

  @BeforeEach
  void requireOneReplica() {
    stage.source.promise = new WritePromise(1, "");
  }

  @AfterEach
  void close() {
    stage.close();
  }

  private RedisFailoverClient client() {
    return stage.client(
        b ->
            b.durability(Durability.REPLICATED)
                .copyTimeout(Duration.ofMillis(150))
                .readFrom(ReadFrom.MASTER));
  }

  private JedisFailoverPool pool() {
    return stage.pool(b -> b.durability(Durability.REPLICATED).copyTimeout(Duration.ofMillis(150)));
  }

  private void freezeReplicas() {
    stage.one.freeze();
    stage.two.freeze();
  }

  private void thawReplicas() {
    stage.one.thaw();
    stage.two.thaw();
  }

  /** The last write changes nothing, so its reply depends on earlier writes of other callers. */
  private static Object piped(AbstractPipeline pipeline) {
    try (pipeline) {
      pipeline.incr("n");
      Response<Long> last = pipeline.sadd("set", "x");
      pipeline.sync();
      return last.get();
    }
  }

  private static Object executed(AbstractTransaction transaction) {
    try (transaction) {
      transaction.incr("n");
      transaction.sadd("set", "x");
      return transaction.exec();
    }
  }

  private static Object beforeMulti(AbstractTransaction transaction) {
    try (transaction) {
      return transaction.sadd("set", "x").get();
    }
  }

  private static Object jedis(JedisFailoverPool pool, Function<Jedis, Object> use) {
    try (Jedis jedis = pool.getResource()) {
      return use.apply(jedis);
    }
  }

  private void openAll(RedisFailoverClient redis, JedisFailoverPool pool) {
    FailoverSession session = redis.session();
    UnifiedJedis genuine = redis.as(RedisClient.class);
    FailoverConnectionFactory factory = new FailoverConnectionFactory(redis);
    factory.afterPropertiesSet();
    factory.start();
    StringRedisTemplate template = new StringRedisTemplate(factory);

    doors.put("pipeline", () -> piped(redis.pipelined()));
    doors.put("transaction", () -> executed(redis.multi()));
    doors.put("transaction, before MULTI", () -> beforeMulti(redis.transaction(false)));
    doors.put("transact", () -> redis.transact(t -> t.sadd("set", "x")));
    doors.put("view", () -> piped(redis.within(Duration.ofSeconds(5)).pipelined()));
    doors.put("session", () -> session.sadd("set", "x"));
    doors.put("session's pipeline", () -> piped(session.pipelined()));
    doors.put("session's transaction", () -> executed(session.multi()));
    doors.put("RedisClient", () -> genuine.sadd("set", "x"));
    doors.put("RedisClient's pipeline", () -> piped((Pipeline) genuine.pipelined()));
    doors.put("RedisClient's transaction", () -> executed(genuine.multi()));
    doors.put("pool", () -> jedis(pool, j -> j.sadd("set", "x")));
    doors.put("pool's pipeline", () -> jedis(pool, j -> piped(j.pipelined())));
    doors.put("pool's transaction", () -> jedis(pool, j -> executed(j.multi())));
    doors.put("Spring", () -> template.opsForSet().add("set", "x"));
    doors.put(
        "Spring's pipeline",
        () -> template.executePipelined((SessionCallback<Object>) new Adding(false)));
    doors.put("Spring's transaction", () -> template.execute(new Adding(true)));
  }

  private static final class Adding implements SessionCallback<Object> {
    private final boolean inMulti;

    Adding(boolean inMulti) {
      this.inMulti = inMulti;
    }

    @Override
    @SuppressWarnings("unchecked") // The template's keys and values are strings.
    public <K, V> Object execute(RedisOperations<K, V> redis) {
      if (inMulti) {
        redis.multi();
      }
      redis.opsForSet().add((K) "set", (V) "x");
      return inMulti ? redis.exec() : null;
    }
  }

  @Test
  void aMigrationToolDoesNotCountAsAReplica() throws IOException {
    MigrationTool tool = new MigrationTool(stage.master, 0, true);
    try (tool) {
      noEntryPointAcknowledgesAnUnreplicatedWrite();
    }
  }

  @Test
  void noEntryPointAcknowledgesAnUnreplicatedWrite() {
    try (RedisFailoverClient redis = client();
        JedisFailoverPool pool = pool()) {
      redis.sadd("set", "x");
      openAll(redis, pool);
      doors.forEach((name, door) -> assertThat(door.get()).as(name).isNotNull());
      freezeReplicas();
      stage.master.command("INCR", "n"); // Only the master has this write.
      doors.forEach(
          (name, door) ->
              assertThatThrownBy(door::get)
                  .as(name)
                  .satisfiesAnyOf(
                      e -> assertThat(e).isInstanceOf(NotReplicatedException.class),
                      e -> assertThat(e).hasRootCauseInstanceOf(NotReplicatedException.class)));
      thawReplicas();
      doors.forEach((name, door) -> assertThat(door.get()).as(name).isNotNull());
    }
  }

  /** Jedis asks for the replies again when it closes a pipeline whose {@code sync()} has thrown. */
  @ParameterizedTest(name = "bound to a connection: {0}")
  @ValueSource(booleans = {false, true})
  void aFailedPipelineDoesNotWaitForRepliesThatWereRead(boolean bound) {
    try (JedisFailoverPool pool = pool();
        Jedis jedis = pool.getResource()) {
      if (bound) {
        jedis.clientSetname("bound");
      }
      jedis.sadd("set", "x");
      freezeReplicas();
      Pipeline pipeline = jedis.pipelined();
      pipeline.sadd("set", "y");
      assertThatThrownBy(pipeline::sync).isInstanceOf(NotReplicatedException.class);

      assertThatThrownBy(pipeline::close)
          .hasMessageContaining("broken")
          .satisfiesAnyOf(
              e -> assertThat(e).hasNoCause(),
              e -> assertThat(e).hasCauseInstanceOf(NotReplicatedException.class));
    } finally {
      thawReplicas();
    }
  }

  @Test
  void noEntryPointSendsAWriteWithoutTheDurabilityGuarantee() {
    try (RedisFailoverClient redis =
            stage.client(
                b -> b.durability(Durability.REPLICATED).callTimeout(Duration.ofMillis(200)));
        JedisFailoverPool pool =
            stage.pool(
                b -> b.durability(Durability.REPLICATED).callTimeout(Duration.ofMillis(200)))) {
      redis.sadd("set", "x");
      openAll(redis, pool);
      stage.source.promise = new WritePromise(1, "one voter is too old");
      long before = stage.master.calls("sadd");
      doors.forEach(
          (name, door) ->
              assertThatThrownBy(door::get)
                  .as(name)
                  .satisfiesAnyOf(
                      e -> assertThat(e).isInstanceOf(MasterUnavailableException.class),
                      e -> assertThat(e).hasRootCauseInstanceOf(MasterUnavailableException.class))
                  .hasStackTraceContaining("one voter is too old"));
      assertThat(stage.master.calls("sadd")).isEqualTo(before);
    }
  }

  @Test
  void eachCommandOfAPipelineHasItsOutcome() {
    try (RedisFailoverClient redis = client()) {
      redis.rpush("jobs", "a", "b");
      freezeReplicas();
      FailoverPipeline pipeline = redis.pipelined();
      Response<String> job = pipeline.lpop("jobs");
      Response<Long> left = pipeline.llen("jobs");
      assertThatThrownBy(pipeline::sync)
          .isInstanceOf(NotReplicatedException.class)
          .hasMessageContaining("2 commands: 1 completed, 1 with unknown outcome");
      assertThat(catchThrowableOfType(NotReplicatedException.class, job::get).reply())
          .contains("a");
      assertThat(left.get()).as("a read").isEqualTo(1);
      pipeline.get("k");
      assertThat(pipeline.syncAndReturnAll()).as("only reads").hasSize(1);
    }
  }

  @Test
  void theExceptionCarriesTheRepliesOfAnUnreplicatedTransaction() {
    try (RedisFailoverClient redis = client()) {
      redis.rpush("jobs", "a", "b");
      freezeReplicas();
      assertThat(
              catchThrowableOfType(
                      NotReplicatedException.class,
                      () ->
                          redis.transact(
                              t -> {
                                t.lpop("jobs");
                                return t.llen("jobs");
                              }))
                  .reply())
          .contains(List.of("a", 1L));
      long left = redis.transact(t -> t.llen("jobs"));
      assertThat(left).as("only reads").isEqualTo(1);
    }
  }

  @Test
  void theExceptionCarriesTheElementThatAPooledJedisPopped() {
    try (JedisFailoverPool pool = pool();
        Jedis jedis = pool.getResource()) {
      jedis.rpush("jobs", "a", "b", "c");
      freezeReplicas();
      assertThat(
              catchThrowableOfType(NotReplicatedException.class, () -> jedis.blpop(1, "jobs"))
                  .reply())
          .contains(List.of("jobs", "a"));
      assertThat(jedis.llen("jobs")).as("it goes on").isEqualTo(2);
      try (Transaction transaction = jedis.multi()) {
        transaction.lpop("jobs");
        assertThatThrownBy(transaction::exec).isInstanceOf(NotReplicatedException.class);
      }
      assertThat(jedis.llen("jobs")).isEqualTo(1);
    }
  }
}
