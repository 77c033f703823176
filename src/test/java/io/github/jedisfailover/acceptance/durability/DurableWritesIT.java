package io.github.jedisfailover.acceptance.durability;

import static io.github.jedisfailover.testsupport.Waits.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.exceptions.NotReplicatedException;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.WritePromise;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.params.SetParams;

/**
 * No durable write is acknowledged while the replicas are frozen, or while the topology source
 * lacks the required guarantee or lease.
 */
class DurableWritesIT {
  private static final WritePromise ONE_COPY = new WritePromise(1, "");

  private final FaultStage stage = new FaultStage();
  private int timeoutSeconds = 20;

  @BeforeEach
  void requireOneReplica() {
    stage.source.promise = ONE_COPY;
  }

  @AfterEach
  void close() {
    stage.close();
  }

  private RedisFailoverClient client(Durability durability) {
    return stage.client(b -> b.durability(durability).copyTimeout(Waits.DEFAULT));
  }

  /** The timeout is short only while the test expects it to expire. */
  private void freezeReplicasOf(RedisFailoverClient redis) {
    freezeReplicas();
    redis.settings().change("copyTimeout", "200ms");
  }

  private void freezeReplicas() {
    stage.one.freeze();
    stage.two.freeze();
  }

  private void thawReplicas() {
    stage.one.thaw();
    stage.two.thaw();
  }

  /** Some of these writes change data. The others only return the effect of earlier writes. */
  private static final Map<String, Function<UnifiedJedis, Object>> WRITES =
      Map.ofEntries(
          Map.entry("SET", r -> r.set("k", "v")),
          Map.entry("SET EX", r -> r.set("k", "v", SetParams.setParams().ex(100))),
          Map.entry("a lock that is taken", r -> r.set("lock", "me", SetParams.setParams().nx())),
          Map.entry("DEL of nothing", r -> r.del("nothing")),
          Map.entry("INCR", r -> r.incr("n")),
          Map.entry("a set that has it", r -> r.sadd("set", "x")),
          Map.entry("a wrong type", r -> r.incr("set")),
          Map.entry(
              "a script that reads", r -> r.eval("return redis.call('get', KEYS[1])", 1, "k")),
          Map.entry("a pop", r -> r.lpop("jobs")),
          Map.entry("a blocking pop", r -> r.blpop(0.05, "jobs")));

  private static void fill(UnifiedJedis redis) {
    redis.set("lock", "somebody");
    redis.sadd("set", "x");
    redis.rpush("jobs", "a", "b", "c");
  }

  /** Forces new connections, which have made no earlier write. */
  private void renewConnections(RedisFailoverClient redis) {
    redis.settings().change("socketTimeout", ++timeoutSeconds + "s");
  }

  @Test
  @Tag("quick")
  void anUnreplicatedWriteIsNotAcknowledged() {
    try (RedisFailoverClient redis = client(Durability.REPLICATED)) {
      fill(redis);
      freezeReplicasOf(redis);
      try (RedisFailoverClient other = client(Durability.ASYNC)) {
        other.set("lock", "somebody else"); // A reply below depends on this unreplicated write.
        WRITES.forEach(
            (name, write) -> {
              renewConnections(redis);
              NotReplicatedException doubt =
                  catchThrowableOfType(
                      NotReplicatedException.class, () -> write.apply(redis.durable()));
              assertThat(doubt).as(name).isNotNull();
              assertThat(doubt.copies()).as(name).isZero();
            });
        assertThat(other.get("n")).as("applied once").isEqualTo("1");
        assertThat(redis.get("k")).as("a read").isEqualTo("v");
        assertThat(redis.durable(Durability.ASYNC).incr("n")).isEqualTo(2);
      }
      thawReplicas();
      redis.settings().change("copyTimeout", "1m");
      assertThat(redis.incr("n")).isEqualTo(3);
    }
  }

  @Test
  @Tag("quick")
  void theExceptionCarriesThePoppedElement() {
    try (RedisFailoverClient redis = client(Durability.REPLICATED)) {
      fill(redis);
      freezeReplicasOf(redis);
      assertThat(
              catchThrowableOfType(NotReplicatedException.class, () -> redis.blpop(1, "jobs"))
                  .reply())
          .contains(List.of("jobs", "a"));
      assertThat(
              catchThrowableOfType(NotReplicatedException.class, () -> redis.lpop("jobs")).reply())
          .contains("b");
    }
  }

  /** Only the caller of the durable write waits for the replicas. */
  @Test
  @Tag("quick")
  void aDurableWriteDoesNotBlockOtherCallers() throws Exception {
    try (RedisFailoverClient redis = client(Durability.ASYNC)) {
      redis.durable().set("k", "1");
      freezeReplicas();
      Future<?> waiting = stage.callers.submit(() -> redis.durable().set("k", "2"));
      stage.callers.stayBlocked(waiting);
      assertThat(redis.set("other", "x")).isEqualTo("OK");
      assertThat(waiting).isNotDone();
      thawReplicas();
      assertThat(resultOf(waiting)).isEqualTo("OK");
    }
  }

  @Test
  void aDurabilityChangeAppliesToTheNextWrite() {
    try (RedisFailoverClient redis = client(Durability.ASYNC)) {
      redis.set("k", "1");
      freezeReplicasOf(redis);
      assertThat(redis.set("k", "2")).isEqualTo("OK");
      redis.settings().durability(Durability.REPLICATED);
      assertThatThrownBy(() -> redis.set("k", "3")).isInstanceOf(NotReplicatedException.class);
      redis.settings().durability(Durability.ASYNC);
      assertThat(redis.set("k", "4")).isEqualTo("OK");
    }
  }

  /** A value may be large, and a connection may stay idle for a long time. */
  @Test
  void anIdleConnectionDoesNotRetainTheArgumentsOfAWrite() {
    try (RedisFailoverClient redis = client(Durability.REPLICATED);
        JedisFailoverPool pool = stage.pool(b -> b.durability(Durability.REPLICATED))) {
      WeakReference<CommandArguments> written = new WeakReference<>(setBy(redis));
      WeakReference<CommandArguments> byObject;
      try (Jedis jedis = pool.getResource()) {
        byObject = new WeakReference<>(setBy(jedis.getConnection()));
      }
      await()
          .until(
              () -> {
                System.gc();
                return written.get() == null && byObject.get() == null;
              });
    }
  }

  private static CommandArguments setBy(RedisFailoverClient redis) {
    CommandArguments set = new CommandArguments(Protocol.Command.SET).key("k").add("v");
    redis.executeCommand(new CommandObject<>(set, BuilderFactory.STRING));
    return set;
  }

  private static CommandArguments setBy(Connection connection) {
    CommandArguments set = new CommandArguments(Protocol.Command.SET).key("k").add("v");
    connection.executeCommand(set);
    return set;
  }

  @Test
  void theCallTimeoutLimitsTheWaitForReplicas() {
    try (RedisFailoverClient redis = stage.client(b -> b.copyTimeout(Waits.DEFAULT))) {
      redis.durable().set("k", "1");
      freezeReplicas();
      assertThatThrownBy(() -> redis.durable().within(Duration.ofMillis(200)).set("k", "2"))
          .isInstanceOf(NotReplicatedException.class)
          .hasMessageMatching(
              "SET .* only 0 of 1 replicas acknowledged it within 1?\\d?\\d ms: .*");
    }
  }

  @Test
  void aWriteIsNotSentWithoutTheDurabilityGuarantee() throws Exception {
    try (RedisFailoverClient redis =
        stage.client(
            b -> b.durability(Durability.REPLICATED).callTimeout(Duration.ofMillis(500)))) {
      redis.set("k", "1");
      stage.source.promise = new WritePromise(1, "one voter is too old");
      assertThatThrownBy(() -> redis.incr("n"))
          .isInstanceOf(MasterUnavailableException.class)
          .hasMessageContaining("one voter is too old");
      assertThatThrownBy(() -> redis.failingFast().incr("n"))
          .isInstanceOf(MasterUnavailableException.class);
      assertThat(stage.master.calls("incr")).isZero();
      Future<Long> waiting =
          stage.callers.submit(() -> redis.within(Duration.ofSeconds(20)).incr("n"));
      stage.callers.stayBlocked(waiting);
      stage.source.promise = ONE_COPY;
      assertThat(resultOf(waiting)).isEqualTo(1);
    }
  }

  @Test
  void aFencedWriteIsRejectedAfterTheLeaseExpires() {
    stage.source.leaseNanos = Long.MAX_VALUE;
    try (RedisFailoverClient redis =
        stage.client(b -> b.durability(Durability.FENCED).callTimeout(Duration.ofMillis(500)))) {
      assertThat(redis.set("k", "1")).isEqualTo("OK");
      stage.source.leaseNanos = 0;
      assertThatThrownBy(() -> redis.set("k", "2"))
          .isInstanceOf(MasterUnavailableException.class)
          .hasMessageContaining("may be partitioned");
      assertThat(redis.get("k")).isEqualTo("1");
    }
  }

  @Test
  void aLeaseThatExpiresDuringAWriteLeavesTheOutcomeUnknown() throws Exception {
    stage.source.leaseNanos = Long.MAX_VALUE;
    try (RedisFailoverClient redis = stage.client(b -> b.durability(Durability.FENCED))) {
      Future<?> pop = stage.callers.submit(() -> redis.blpop(20, "jobs"));
      stage.callers.stayBlocked(pop);
      stage.source.leaseNanos = 0;
      stage.master.command("RPUSH", "jobs", "a");
      assertThatThrownBy(() -> resultOf(pop))
          .cause()
          .isInstanceOfSatisfying(
              OutcomeUnknownException.class,
              e -> assertThat(e.reply()).contains(List.of("jobs", "a")))
          .hasMessageContaining("may be partitioned");
    }
  }

  /** The client stops renewing the lease while a pop blocks for a long time. */
  @Test
  void aPopThatOutlastsItsCallTimeoutWaitsForTheLease() throws Exception {
    stage.source.leaseNanos = 1;
    try (RedisFailoverClient redis =
        stage.client(
            b ->
                b.durability(Durability.FENCED)
                    .callTimeout(Duration.ofSeconds(2))
                    .copyTimeout(Duration.ofSeconds(2)))) {
      Future<List<String>> pop = stage.callers.submit(() -> redis.blpop(60, "jobs"));
      await().during(Duration.ofMillis(2_100)).until(() -> !pop.isDone());
      stage.source.leaseNanos = 0;
      stage.master.command("RPUSH", "jobs", "a");
      stage.callers.stayBlocked(pop);

      stage.source.leaseNanos = Long.MAX_VALUE;

      assertThat(resultOf(pop)).containsExactly("jobs", "a");
    }
  }

  @Test
  void fencedDurabilityIsRejectedIfTheSourceOffersNoLease() {
    try (RedisFailoverClient redis = stage.client()) {
      assertThatThrownBy(() -> redis.durable(Durability.FENCED).set("k", "v"))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("fenced");
      assertThat(redis.durable().set("k", "v")).as("replicated does without").isEqualTo("OK");
    }
    assertThatThrownBy(() -> client(Durability.FENCED))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("fenced");
  }

  @Test
  void aWriteNeedsNoPermissionForWait() {
    try (RedisFailoverClient redis = clientWithUser("-wait", "-publish")) {
      assertThat(redis.durable().incr("n")).isEqualTo(1);
      assertThat(redis.durable().del("nothing")).isZero();
    }
  }

  /** Only a write's own query can discover the loss, so that one write is applied. */
  @ParameterizedTest(name = "on the master: {0}")
  @ValueSource(booleans = {true, false})
  void writesAreRejectedUnsentAfterThePermissionForInfoIsLost(boolean onMaster) {
    List<RedisNode> nodes = onMaster ? List.of(stage.master) : List.of(stage.one, stage.two);
    try (RedisFailoverClient redis = clientWithUser()) {
      redis.incr("n");
      nodes.forEach(node -> node.command("ACL", "SETUSER", "shop", "-info"));
      assertThatThrownBy(() -> redis.within(Duration.ofSeconds(2)).incr("n"))
          .isInstanceOf(OutcomeUnknownException.class);

      assertThatThrownBy(() -> redis.incr("n"))
          .isInstanceOf(MasterUnavailableException.class)
          .hasMessageContainingAll(nodes.get(0).address() + " denies INFO", "+info");

      nodes.forEach(node -> node.command("ACL", "SETUSER", "shop", "+info"));
      long count =
          await()
              .ignoreException(MasterUnavailableException.class)
              .until(() -> redis.incr("n"), any -> true);
      assertThat(count).isEqualTo(3);
    }
  }

  private RedisFailoverClient clientWithUser(String... rules) {
    for (RedisNode node : List.of(stage.master, stage.one, stage.two)) {
      node.command(
          "ACL", ("SETUSER shop on >secret ~* +@all " + String.join(" ", rules)).trim().split(" "));
    }
    return stage.client(
        b ->
            b.clientConfig(
                DefaultJedisClientConfig.builder().user("shop").password("secret").build()));
  }
}
