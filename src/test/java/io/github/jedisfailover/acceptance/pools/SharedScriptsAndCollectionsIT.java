package io.github.jedisfailover.acceptance.pools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.Consistency;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.exceptions.NotReplicatedException;
import io.github.jedisfailover.exceptions.ReplicaUnavailableException;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.SharedCounts;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.WritePromise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;

/** With {@code sharedConnections: all}, scripts and collection reads keep the pool's rules. */
@Tag("client")
class SharedScriptsAndCollectionsIT {
  private static final String INCREMENT = "return redis.call('incr', KEYS[1])";
  private static final String READ = "redis.call('incr', 'runs') return redis.call('get', KEYS[1])";
  private static final String LARGE = "x".repeat(4 << 20);
  private static final int CALLERS = 30;

  private final FaultStage stage = new FaultStage();
  private final SharedCounts counts = new SharedCounts();
  private RedisFailoverClient redis;

  @AfterEach
  void close() {
    redis.close();
    stage.close();
  }

  private void start(Consumer<RedisFailoverClient.Builder> more) {
    redis =
        stage.client(
            b ->
                more.accept(
                    b.consistency(Consistency.EVENTUAL).readFrom(ReadFrom.MASTER).metrics(counts)));
  }

  private void startWithOneReplica(Map<String, String> settings) {
    stage.source.say(stage.master, stage.one);
    start(b -> b.readFrom(ReadFrom.REPLICA_PREFERRED).settings(settings));
    awaitSharing();
  }

  /** In its first second, a pool checks each connection that was idle. */
  private void awaitSharing() {
    await()
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(20))
        .during(Duration.ofSeconds(2))
        .until(
            () ->
                counts.shares(() -> redis.eval(INCREMENT, 1, "warm"))
                    && counts.shares(() -> redis.incr("warm"))
                    && counts.shares(() -> redis.get("warm"))
                    && counts.shares(() -> redis.smembers("none")));
  }

  private <T> Future<T> blocked(Callable<T> call) {
    Future<T> result = stage.callers.submit(call);
    stage.callers.stayBlocked(result);
    return result;
  }

  /** On a busy machine, a large value takes longer than a node's own connection waits. */
  private void storeLarge(Consumer<Jedis> write) {
    HostAndPort master = new HostAndPort(stage.master.address().host(), stage.master.port());
    try (Jedis direct = new Jedis(master, FaultStage.CONNECTIONS)) {
      write.accept(direct);
    }
  }

  private long runs(String command) {
    return List.of(stage.master, stage.one, stage.two).stream()
        .mapToLong(node -> node.calls(command))
        .sum();
  }

  @Test
  @NeedsRedis7("EVAL_RO")
  void readOnlyScriptsBlockingCommandsCursorsAndSetOperationsUseThePool() {
    start(b -> {});
    awaitSharing();
    long before = counts.shared();

    redis.evalReadonly("return 1", List.of(), List.of());
    redis.blpop(0.01, "list");
    redis.hscan("hash", "0");
    redis.sinter("a", "b");

    assertThat(counts.shared()).isEqualTo(before);
  }

  @Test
  void aCollectionReadRunsOnceWhileQuickReadsLeaveItsReplica() throws Exception {
    startWithOneReplica(Map.of());
    stage.one.freeze();
    Future<Long> quick = stage.callers.submit(() -> redis.strlen("k"));
    Future<Map<String, String>> read = blocked(() -> redis.hgetAll("hash"));

    assertThat(Waits.resultOf(quick)).isZero();
    assertThat(stage.master.calls("strlen")).isEqualTo(1);
    stage.one.thaw();

    assertThat(Waits.resultOf(read)).isEmpty();
    assertThat(runs("hgetall")).isEqualTo(1);
  }

  @Test
  void collectionReadsBehindALateOneAreNotSentAndLeaveAFrozenReplica() throws Exception {
    startWithOneReplica(Map.of());
    stage.one.freeze();
    List<Future<List<String>>> reads = new ArrayList<>();
    await()
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(5))
        .until(
            () -> {
              reads.add(stage.callers.submit(() -> redis.lrange("list", 0, -1)));
              return reads.size() >= CALLERS;
            });

    await("all but the first batch").until(() -> stage.master.calls("lrange") > CALLERS * 3 / 4);
    stage.one.thaw();

    for (Future<List<String>> read : reads) {
      assertThat(Waits.resultOf(read)).isEmpty();
    }
    assertThat(runs("lrange")).isEqualTo(CALLERS);
  }

  /** The master has no probe here, so the second read stays queued until the first times out. */
  @Test
  void aCollectionReadDoesNotTimeOutWithAnEarlierOne() throws Exception {
    start(b -> b.settings(Map.of("socketTimeout", "3s")));
    awaitSharing();
    stage.master.freeze();
    Future<Map<String, String>> first = blocked(() -> redis.hgetAll("hash"));
    Future<List<String>> second = blocked(() -> redis.hvals("hash"));

    await().until(() -> stage.source.hints.contains(stage.master.address()));
    stage.master.thaw();

    assertThat(Waits.resultOf(first)).isEmpty();
    assertThat(Waits.resultOf(second)).isEmpty();
    assertThat(runs("hvals")).isEqualTo(1);
  }

  @Test
  void aQueuedCollectionReadFailsAtItsDeadlineAsOnThePool() {
    stage.source.say(stage.master, stage.one);
    start(b -> b.readFrom(ReadFrom.REPLICA));
    awaitSharing();
    stage.one.freeze();
    blocked(() -> redis.hgetAll("hash"));

    assertThatThrownBy(() -> redis.within(Duration.ofMillis(50)).hvals("hash"))
        .isInstanceOf(ReplicaUnavailableException.class);
  }

  /** The server holds the replies of all reads in flight, which count towards its memory. */
  @Test
  void atMost256ReadsAreInFlight() throws Exception {
    start(b -> {});
    awaitSharing();
    stage.master.freeze();
    List<Future<String>> reads =
        IntStream.range(0, 256 + CALLERS)
            .mapToObj(i -> stage.callers.submit(() -> redis.get("none")))
            .toList();
    counts.awaitQueued(CALLERS);

    stage.master.thaw();

    for (Future<String> read : reads) {
      assertThat(Waits.resultOf(read)).isNull();
    }
  }

  @ParameterizedTest(name = "{0} bytes")
  @CsvSource({"20000, true", "40000, false"})
  void valuesUpTo32KibStayMultiplexed(int bytes, boolean multiplexed) {
    start(b -> {});
    awaitSharing();
    redis.set("own", "x".repeat(bytes));
    stage.master.command("SET", "foreign", "x".repeat(bytes));
    redis.get("foreign");

    assertThat(counts.shares(() -> redis.get("own"))).isEqualTo(multiplexed);
    assertThat(counts.shares(() -> redis.get("foreign"))).isEqualTo(multiplexed);
  }

  @ParameterizedTest(name = "at a replica: {0}")
  @ValueSource(booleans = {false, true})
  void aLargeCollectionIsReadOnceAndThenUsesThePool(boolean atReplica) {
    storeLarge(direct -> direct.hset("large", "field", LARGE));
    stage.syncReplicas();
    if (atReplica) {
      startWithOneReplica(Map.of());
    } else {
      start(b -> {});
      awaitSharing();
    }

    assertThat(counts.shares(() -> assertThat(redis.hgetAll("large")).hasSize(1))).isTrue();

    assertThat(runs("hgetall")).isEqualTo(1);
    counts.repeatUntilShared(() -> redis.smembers("none"));
    assertThat(counts.shares(() -> redis.hgetAll("large"))).isFalse();
  }

  @ParameterizedTest
  @EnumSource(names = {"ASYNC", "REPLICATED"})
  @Tag("gate")
  void aScriptWithALargeReplyRunsOnceAndOnlyItsKeyUsesThePool(Durability durability)
      throws Exception {
    storeLarge(direct -> direct.set("large", LARGE));
    stage.source.promise = new WritePromise(1, "");
    start(b -> b.durability(durability).copyTimeout(Duration.ofSeconds(10)));
    awaitSharing();
    stage.master.freeze();
    Future<Object> script = blocked(() -> redis.eval(READ, 1, "large"));
    Future<Long> behind = blocked(() -> redis.strlen("k"));

    stage.master.thaw();

    assertThat(LARGE.equals(Waits.resultOf(script))).isTrue();
    assertThat(Waits.resultOf(behind)).isZero();
    assertThat(runs("strlen")).isEqualTo(1);
    assertThat(redis.get("runs")).isEqualTo("1");
    counts.repeatUntilShared(() -> redis.eval(READ, 1, "small"));
    assertThat(counts.shares(() -> redis.eval(READ, 1, "large"))).isFalse();
  }

  @ParameterizedTest
  @EnumSource(names = {"ASYNC", "REPLICATED"})
  void aNodeWithoutTheScriptGetsItsText(Durability durability) {
    stage.source.promise = new WritePromise(1, "");
    start(b -> b.durability(durability));
    String digest = redis.scriptLoad(INCREMENT);
    awaitSharing();
    stage.master.command("SCRIPT", "FLUSH");

    assertThat(counts.shares(() -> redis.evalsha(digest, 1, "n"))).isTrue();

    assertThat(redis.get("n")).isEqualTo("1");
  }

  @ParameterizedTest
  @EnumSource(names = {"ASYNC", "REPLICATED"})
  @Tag("gate")
  void aScriptThatImitatesBusyIsNotRetried(Durability durability) {
    stage.source.promise = new WritePromise(1, "");
    start(b -> b.durability(durability));
    awaitSharing();
    String script = "redis.call('incr', KEYS[1]) return redis.error_reply('BUSY seat is taken')";
    long before = counts.shared();

    assertThatThrownBy(() -> redis.eval(script, 1, "n"))
        .isInstanceOf(JedisDataException.class)
        .hasMessageContaining("seat is taken");

    assertThat(counts.shared()).isEqualTo(before + 1);
    assertThat(redis.get("n")).isEqualTo("1");
  }

  /** Redis runs a whole batch before it replies, so the batch must fit into the socket timeout. */
  @ParameterizedTest
  @CsvSource({"eval, ASYNC", "eval, REPLICATED", "lpos, ASYNC"})
  void slowScriptsAndCollectionReadsAreSentInSmallBatches(String command, Durability durability)
      throws Exception {
    stage.source.promise = new WritePromise(1, "");
    start(
        b ->
            b.durability(durability)
                .copyTimeout(Duration.ofSeconds(10))
                .sharedWriteLimit(CALLERS)
                .settings(Map.of("pool.maxTotal", 4)));
    String fill = "for i = 1, 500 do redis.call('rpush', 'list', unpack(ARGV)) end";
    redis.eval(fill, List.of(), Collections.nCopies(2_000, "element"));
    // Each call takes milliseconds, because it searches a million elements.
    Callable<Object> call =
        "eval".equals(command)
            ? () -> redis.eval("return redis.call('lpos', KEYS[1], 'none')", 1, "list")
            : () -> redis.lpos("list", "none");
    awaitSharing();
    stage.master.freeze();
    blocked(call);
    List<Future<Object>> calls =
        IntStream.range(0, CALLERS).mapToObj(i -> stage.callers.submit(call)).toList();
    counts.awaitQueued(CALLERS);

    stage.master.thaw();

    for (Future<Object> queued : calls) {
      Waits.resultOf(queued);
    }
    assertThat(counts.largestBatch()).isBetween(4L, 8L);
  }

  @ParameterizedTest
  @EnumSource(names = {"ASYNC", "REPLICATED"})
  void shortWritesGetBusyWhileAMultiplexedScriptRuns(Durability durability) throws Exception {
    stage.source.promise = new WritePromise(1, "");
    start(b -> b.durability(durability));
    awaitSharing();
    RedisNode master = stage.master;
    master.command("CONFIG", "SET", "lua-time-limit", "10");
    blocked(() -> redis.eval("while true do end"));
    long before = counts.shared();
    Future<Long> write = stage.callers.submit(() -> redis.incr("n"));
    await("a reply to the write").until(() -> counts.shared() > before);

    master.command("SCRIPT", "KILL");

    assertThat(Waits.resultOf(write)).isEqualTo(1);
  }

  @Test
  void aScriptThatABusyMasterRefusesIsRetried() throws Exception {
    start(b -> {});
    awaitSharing();
    RedisNode master = stage.master;
    master.command("CONFIG", "SET", "lua-time-limit", "10");
    stage.callers.submit(() -> master.command("EVAL", "while true do end", "0"));
    await()
        .untilAsserted(
            () -> assertThatThrownBy(() -> master.command("PING")).hasMessageContaining("BUSY"));
    Future<Object> script = blocked(() -> redis.eval(INCREMENT, 1, "n"));

    master.command("SCRIPT", "KILL");

    assertThat(Waits.resultOf(script)).isEqualTo(1L);
  }

  @ParameterizedTest
  @EnumSource(names = {"ASYNC", "REPLICATED"})
  @Tag("gate")
  void aScriptThatADemotedMasterRefusesRunsAtTheNextOne(Durability durability) throws Exception {
    stage.source.promise = new WritePromise(1, "");
    start(b -> b.durability(durability));
    String digest = redis.scriptLoad(INCREMENT);
    awaitSharing();
    stage.master.command("REPLICAOF", "127.0.0.1", "1");
    long before = counts.shared();
    Future<Object> script = blocked(() -> redis.evalsha(digest, 1, "n"));
    await().until(() -> counts.shared() > before);

    stage.switchToOne();

    assertThat(Waits.resultOf(script)).isEqualTo(1L);
  }

  @Test
  @Tag("gate")
  @NeedsRedis7("PEXPIRETIME")
  void aFailoverRunsTheSentScriptAndTheQueuedOneOnce() throws Exception {
    start(b -> {});
    awaitSharing();
    stage.master.freeze();
    Future<Object> sent = blocked(() -> redis.eval(INCREMENT, 1, "sent"));
    Future<Object> queued = blocked(() -> redis.eval(INCREMENT, 1, "queued"));

    stage.switchToOne();

    assertThat(Waits.resultOf(sent)).isEqualTo(1L);
    assertThat(Waits.resultOf(queued)).isEqualTo(1L);
    assertThat(redis.mget("sent", "queued")).containsExactly("1", "1");
  }

  @Test
  @Tag("gate")
  void aReplicatedScriptNeedsItsAcknowledgement() {
    stage.source.promise = new WritePromise(1, "");
    start(b -> b.durability(Durability.REPLICATED).copyTimeout(Duration.ofSeconds(1)));
    awaitSharing();
    stage.one.freeze();
    stage.two.freeze();
    long before = counts.shared();

    assertThatThrownBy(() -> redis.eval("return redis.call('get', KEYS[1])", 1, "lock"))
        .isInstanceOf(NotReplicatedException.class);

    assertThat(counts.shared()).isEqualTo(before + 1);
  }

  @Test
  void collectionReadsObserveScriptsAndReturnToTheReplicas() {
    start(b -> b.readFrom(ReadFrom.REPLICA_PREFERRED).consistency(Consistency.FOLLOWING));
    for (int i = 0; i < 2_000; i++) {
      redis.eval("redis.call('hset', KEYS[1], 'f', ARGV[1])", 1, "hash", "v" + i);
      assertThat(redis.hgetAll("hash")).isEqualTo(Map.of("f", "v" + i));
    }

    long before = runs("hgetall") - stage.master.calls("hgetall");
    await()
        .pollInSameThread()
        .until(
            () ->
                counts.shares(() -> redis.hgetAll("hash"))
                    && runs("hgetall") - stage.master.calls("hgetall") > before);
  }

  /** A late reply holds further writes back, so they are queued first and then sent together. */
  @ParameterizedTest(name = "limit {0}")
  @ValueSource(ints = {2, CALLERS})
  void theWriteLimitIsIndependentOfThePoolSize(int limit) throws Exception {
    start(b -> b.sharedWriteLimit(limit));
    try (OffsetQueries queries = new OffsetQueries(stage.master)) {
      awaitSharing();
      stage.master.freeze();
      blocked(() -> redis.incr("n"));
      List<Future<Long>> calls =
          IntStream.range(0, CALLERS)
              .mapToObj(i -> stage.callers.submit(() -> redis.incr("n")))
              .toList();
      counts.awaitQueued(CALLERS);

      stage.master.thaw();

      for (Future<Long> call : calls) {
        Waits.resultOf(call);
      }
      assertThat(queries.count()).isEqualTo(1 + CALLERS / limit);
    }
  }
}
