package io.github.jedisfailover.acceptance.pools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.FailoverSession;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.exceptions.NotReplicatedException;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.exceptions.PoolExhaustedException;
import io.github.jedisfailover.testing.Leaks;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.NeedsVirtualThreads;
import io.github.jedisfailover.testsupport.SharedCounts;
import io.github.jedisfailover.testsupport.Threads;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.WritePromise;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Builder;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisDataException;

/** The guarantees of a call also hold on a shared connection. */
class SharedConnectionsIT {
  private static final int POOL = 4;
  private static final int CALLERS = 20;
  private static final Duration SHORT = Duration.ofMillis(200);

  private final FaultStage stage = new FaultStage();
  private final SharedCounts counts = new SharedCounts();
  private RedisFailoverClient redis;

  @AfterEach
  void close() {
    redis.close();
    stage.close();
  }

  private void start(Consumer<RedisFailoverClient.Builder> more) {
    ConnectionPoolConfig pool = new ConnectionPoolConfig();
    pool.setMaxTotal(POOL);
    redis =
        stage.client(
            b -> more.accept(b.readFrom(ReadFrom.MASTER).poolConfig(pool).metrics(counts)));
    share();
  }

  private void start() {
    start(b -> {});
  }

  private void share() {
    counts.repeatUntilShared(() -> redis.set("k", "v"));
  }

  /**
   * Waits until calls are shared consistently. In its first second a pool validates every
   * connection that was idle, and pauses on a busy machine leave connections idle.
   */
  private void awaitStableSharing() {
    await()
        .pollInterval(Duration.ofMillis(20))
        .during(Duration.ofSeconds(2))
        .until(() -> counts.shares(() -> redis.set("k", "v")));
  }

  private void freezeMaster() {
    awaitStableSharing();
    stage.master.freeze();
  }

  /** The first increment is sent. The others are queued because its reply is late. */
  private List<Future<Long>> incrementsAtAFrozenMaster() {
    freezeMaster();
    List<Future<Long>> calls =
        new ArrayList<>(List.of(stage.callers.submit(() -> redis.incr("n"))));
    stage.callers.stayBlocked(calls.get(0));
    IntStream.range(1, CALLERS)
        .forEach(i -> calls.add(stage.callers.submit(() -> redis.incr("n"))));
    counts.awaitQueued(CALLERS - 1);
    return calls;
  }

  private static List<Throwable> failures(List<? extends Future<?>> calls) throws Exception {
    List<Throwable> failures = new ArrayList<>();
    for (Future<?> call : calls) {
      try {
        Waits.resultOf(call);
      } catch (ExecutionException e) {
        failures.add(e.getCause());
      }
    }
    return failures;
  }

  @Test
  @NeedsRedis7("PEXPIRETIME")
  void aFailoverRetriesTheSentWriteAndCompletesQueuedWrites() throws Exception {
    start();
    List<Future<Long>> calls = incrementsAtAFrozenMaster();
    assertThat(redis.dump())
        .contains(
            "shared connection: 19 calls waiting, 1 writes in flight", "== Shared connections");

    stage.switchToOne();

    assertThat(failures(calls)).isEmpty();
    assertThat(redis.get("n")).isEqualTo("" + CALLERS);
    share();
  }

  @Test
  @NeedsRedis7("PEXPIRETIME")
  void aWriteThatAKilledMasterNeverReadIsRetried() throws Exception {
    start();
    stage.syncReplicas();
    freezeMaster();
    Future<Long> call = stage.callers.submit(() -> redis.incr("n"));
    stage.callers.stayBlocked(call);

    stage.master.kill();
    await().until(() -> stage.source.hints.contains(stage.master.address()));
    stage.switchToOne();

    assertThat(Waits.resultOf(call)).isEqualTo(1);
  }

  @Test
  void aWriteWithoutAMarkerThatAKilledMasterHadReadHasAnUnknownOutcome() throws Exception {
    start();
    awaitStableSharing();
    stage.master.command("CLIENT", "PAUSE", "600000", "WRITE");
    Future<Long> write = stage.callers.submit(() -> redis.publish("news", "x"));
    await().until(() -> stage.master.info("clients").get("blocked_clients").equals("1"));
    stage.master.freeze();
    stage.callers.stayBlocked(stage.callers.submit(() -> redis.get("k")));

    stage.master.kill();

    assertThat(failures(List.of(write)))
        .singleElement()
        .isInstanceOf(OutcomeUnknownException.class);
  }

  @Test
  void closingFailsAllPendingCallsAndStopsTheThread() throws Exception {
    start(b -> b.clientName("closing"));
    List<Future<Long>> calls = incrementsAtAFrozenMaster();

    redis.close();

    assertThat(failures(calls))
        .hasSize(CALLERS)
        .filteredOn(OutcomeUnknownException.class::isInstance)
        .hasSize(1);
    assertThat(Leaks.haThreads().toString()).doesNotContain("ha-closing-shared");
  }

  @Test
  void aQueuedWriteThatTimesOutOrIsInterruptedIsNotApplied() throws Exception {
    start();
    List<Future<Long>> calls = incrementsAtAFrozenMaster();

    assertThatThrownBy(() -> redis.within(Duration.ofSeconds(2)).incr("late"))
        .isInstanceOf(PoolExhaustedException.class)
        .hasMessageContaining("shared connection");
    Future<Boolean> interrupted =
        stage.callers.submit(
            () -> {
              assertThatThrownBy(() -> redis.incr("interrupted"))
                  .hasMessageContaining("Interrupted")
                  .isNotInstanceOf(OutcomeUnknownException.class);
              return Thread.interrupted();
            });
    stage.callers.stayBlocked(interrupted);
    stage.callers.interrupt(interrupted);
    assertThat(Waits.resultOf(interrupted)).as("its flag").isTrue();
    stage.master.thaw();

    assertThat(failures(calls)).isEmpty();
    assertThat(redis.mget("n", "late", "interrupted")).containsExactly("" + CALLERS, null, null);
  }

  @Test
  void theReplyToATimedOutCallIsDiscarded() throws Exception {
    start();
    freezeMaster();
    assertThatThrownBy(() -> redis.within(SHORT).incr("n"))
        .isInstanceOf(OutcomeUnknownException.class);
    Future<String> next = stage.callers.submit(() -> redis.get("k"));
    stage.callers.stayBlocked(next);

    stage.master.thaw();

    assertThat(Waits.resultOf(next)).isEqualTo("v");
    assertThat(redis.get("n")).isEqualTo("1");
  }

  @Test
  @NeedsVirtualThreads
  void interruptingAVirtualThreadFailsOnlyItsOwnCall() throws Exception {
    start();
    freezeMaster();
    FutureTask<Long> first = new FutureTask<>(() -> redis.incr("n"));
    Thread virtual = Threads.virtual().get().newThread(first);
    virtual.start();
    await().until(() -> redis.dump().contains("1 writes in flight"));
    Future<Long> other = stage.callers.submit(() -> redis.strlen("k"));
    stage.callers.stayBlocked(other);

    virtual.interrupt();

    assertThat(failures(List.of(first)))
        .singleElement()
        .isInstanceOf(OutcomeUnknownException.class);
    stage.master.thaw();
    assertThat(Waits.resultOf(other)).isEqualTo(1);
    assertThat(stage.master.calls("strlen")).as("not repeated").isEqualTo(1);
  }

  /** The server runs the write after its caller gave up, and serves other connections meanwhile. */
  @Test
  @NeedsVirtualThreads
  void aSessionSeesItsWriteThatIsAppliedLate() throws Exception {
    start(b -> b.readFrom(ReadFrom.REPLICA_PREFERRED));
    awaitStableSharing();
    FailoverSession session = redis.session();
    stage.master.command("CLIENT", "PAUSE", "600000", "WRITE");
    FutureTask<Long> write = new FutureTask<>(() -> session.rpush("list", "late"));
    Thread virtual = Threads.virtual().get().newThread(write);
    virtual.start();
    await().until(() -> redis.dump().contains("1 writes in flight"));
    virtual.interrupt();
    assertThat(failures(List.of(write))).hasSize(1);

    IntStream.range(0, 200).forEach(i -> session.lrange("list", 0, -1));
    assertThat(stage.master.calls("lrange")).isEqualTo(200);

    stage.master.command("CLIENT", "UNPAUSE");
    await().until(() -> session.lrange("list", 0, -1).contains("late") && atReplicas("lrange") > 0);
  }

  private long atReplicas(String command) {
    return stage.one.calls(command) + stage.two.calls(command);
  }

  @Test
  void aWriteWithoutAMarkerToAFrozenServerFailsWithASocketTimeoutAndSharingResumes() {
    start(
        b -> b.clientConfig(DefaultJedisClientConfig.builder().socketTimeoutMillis(1_500).build()));
    freezeMaster();

    assertThatThrownBy(() -> redis.publish("news", "x"))
        .isInstanceOf(OutcomeUnknownException.class)
        .hasRootCauseInstanceOf(SocketTimeoutException.class);

    assertThat(stage.source.hints).contains(stage.master.address());
    stage.master.thaw();
    share();
  }

  @Test
  void anErrorReplyOrAFailingDecoderAffectsOnlyItsCaller() {
    start();
    awaitStableSharing();
    long bypassed = counts.bypassed();
    IllegalStateException own = new IllegalStateException("mine");
    CommandObject<Object> unreadable =
        new CommandObject<>(
            new CommandArguments(Protocol.Command.GET).key("k"),
            new Builder<>() {
              @Override
              public Object build(Object reply) {
                throw own;
              }
            });

    assertThatThrownBy(() -> redis.executeCommand(unreadable)).isSameAs(own);
    assertThatThrownBy(() -> redis.lpush("k", "x"))
        .isInstanceOf(JedisDataException.class)
        .hasMessageStartingWith("WRONGTYPE");

    assertThat(redis.get("k")).isEqualTo("v");
    assertThat(counts.bypassed()).isEqualTo(bypassed);
  }

  @Test
  void slowCommandsLargeValuesAndCommandsWithHooksUseThePool() {
    start();
    AtomicInteger prepared = new AtomicInteger();
    CommandObject<String> hooked =
        new CommandObject<>(
                new CommandArguments(Protocol.Command.GET).key("k"), BuilderFactory.STRING)
            .withPreProcessHook(connection -> prepared.incrementAndGet());

    assertThat(counts.shares(() -> redis.executeCommand(hooked))).isFalse();
    assertThat(counts.shares(() -> redis.keys("*"))).isFalse();
    assertThat(counts.shares(() -> redis.sort("list"))).isFalse();
    assertThat(counts.shares(() -> redis.set("large", "y".repeat(40_000)))).isFalse();
    assertThat(counts.shares(() -> redis.get("large"))).isFalse();
    assertThat(prepared).hasValue(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void readsBehindALargeValueAreRetriedAndNoWriteIsAborted(boolean withWrite) throws Exception {
    start();
    String large = "x".repeat(4 << 20);
    stage.master.command("SET", "large", large);
    freezeMaster();
    Future<String> first = stage.callers.submit(() -> redis.get("large"));
    stage.callers.stayBlocked(first);
    Future<Long> read = stage.callers.submit(() -> redis.strlen("k"));
    Future<Long> last =
        stage.callers.submit(() -> withWrite ? redis.incr("n") : redis.exists("k", "none"));
    stage.callers.stayBlocked(read, last);

    stage.master.thaw();

    assertThat(Waits.resultOf(first).equals(large)).isTrue();
    assertThat(Waits.resultOf(read)).isEqualTo(1);
    assertThat(Waits.resultOf(last)).isEqualTo(1);
    assertThat(stage.master.calls("strlen")).as("asked again, another way").isEqualTo(2);
    share();
    long gets = stage.master.calls("get");
    assertThat(counts.shares(() -> redis.get("large"))).isFalse();
    assertThat(stage.master.calls("get")).as("straight to the pool").isEqualTo(gets + 1);
  }

  @Test
  void readsObserveWritesAndReturnToTheReplicas() {
    start(b -> b.readFrom(ReadFrom.REPLICA_PREFERRED));
    for (int i = 0; i < 2_000; i++) {
      redis.set("k", "v" + i);
      assertThat(redis.get("k")).isEqualTo("v" + i);
    }

    long before = atReplicas("get");
    await().until(() -> counts.shares(() -> redis.get("k")) && atReplicas("get") > before);
    assertThat(counts.shared()).isGreaterThan(3_000);
  }

  @Test
  void aReadOnASharedConnectionDoesNotWaitForAFrozenMaster() throws Exception {
    start(b -> b.readFrom(ReadFrom.REPLICA_PREFERRED));
    freezeMaster();

    assertThat(Waits.resultOf(stage.callers.submit(() -> redis.get("k")))).isEqualTo("v");
  }

  @Test
  void onAndAutoMultiplexTheSameCallsAsAll() {
    start();
    for (String name : List.of("on", "auto")) {
      redis.settings().change("sharedConnections", name);

      counts.repeatUntilShared(() -> redis.get("k"));
      counts.repeatUntilShared(() -> redis.eval("return 1"));
      counts.repeatUntilShared(() -> redis.hgetAll("hash"));
    }
  }

  @Test
  void replicatedWritesShareOffsetQueries() throws Exception {
    start();
    try (OffsetQueries queries = new OffsetQueries(stage.master)) {
      List<Future<Long>> calls = incrementsAtAFrozenMaster();

      stage.master.thaw();

      assertThat(failures(calls)).isEmpty();
      assertThat(queries.count()).isBetween(1L, CALLERS / 2L);
    }
    assertThat(redis.get("n")).isEqualTo("" + CALLERS);
  }

  @Test
  void noWriteOfAnUnreplicatedBatchIsAcknowledged() throws Exception {
    stage.source.promise = new WritePromise(1, "");
    start(b -> b.copyTimeout(Duration.ofSeconds(1)));
    awaitStableSharing();
    stage.one.freeze();
    stage.two.freeze();
    long before = counts.shared();
    List<Runnable> writes =
        List.of(
            () -> redis.del("changes nothing"),
            () -> redis.lpush("k", "an error"),
            () -> redis.incr("n"));

    assertThatThrownBy(writes.get(0)::run).isInstanceOf(NotReplicatedException.class);
    assertThat(failures(writes.stream().map(stage.callers::submit).toList()))
        .hasSize(3)
        .hasOnlyElementsOfType(NotReplicatedException.class);

    assertThat(counts.shared()).isEqualTo(before + 4);
  }
}
