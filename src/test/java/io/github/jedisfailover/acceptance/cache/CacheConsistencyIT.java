package io.github.jedisfailover.acceptance.cache;

import static io.github.jedisfailover.acceptance.cache.Caching.RELAXED;
import static io.github.jedisfailover.acceptance.cache.Caching.cache;
import static io.github.jedisfailover.acceptance.cache.Caching.enable;
import static io.github.jedisfailover.acceptance.cache.Caching.eventually;
import static io.github.jedisfailover.acceptance.cache.Caching.isHit;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.FailoverSession;
import io.github.jedisfailover.FailoverView;
import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.acceptance.fixture.SharedGroup;
import io.github.jedisfailover.config.Consistency;
import io.github.jedisfailover.config.ReadFrom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.Response;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.params.SetParams;

/**
 * Checks when the cache must wait for invalidations. A proxy withholds them until the client asks,
 * so each test first sees that the old value would be served without the rule.
 */
class CacheConsistencyIT {
  @RegisterExtension static final SharedGroup GROUP = new SharedGroup(2);

  private final FaultStage stage = new FaultStage(GROUP);
  private final LateInvalidations proxy = new LateInvalidations(stage.master);
  private final RedisFailoverClient client = client(builder -> {});

  private RedisFailoverClient client(Consumer<RedisFailoverClient.Builder> more) {
    return stage.client(builder -> more.accept(enable(builder).addressMapper(proxy::map)));
  }

  @AfterEach
  void end() {
    client.close();
    proxy.close();
    stage.close();
  }

  /** Leaves the reader with the cached value "old", which another process has changed to "new". */
  private void outdate(UnifiedJedis reader, String key) {
    eventually(
        () -> {
          stage.master.command("SET", key, "old");
          reader.set("unrelated", "x");
          assertThat(reader.get(key)).isEqualTo("old");
          cache(reader, () -> reader.get(key));
          stage.master.command("SET", key, "new");
          stage.syncReplicas();
          assertThat(reader.get(key)).isEqualTo("old");
        });
  }

  private String getOnAnotherThread(String key) throws Exception {
    return stage.callers.submit(() -> client.get(key)).get();
  }

  @Test
  void aThreadSeesAllEarlierWritesAfterItHasWritten() {
    outdate(client, "k");
    client.set("other", "x");
    assertThat(client.get("k")).isEqualTo("new");
  }

  @Test
  void everyThreadSeesAWriteOfThisJvm() throws Exception {
    outdate(client, "k");
    client.set("k", "own");
    assertThat(getOnAnotherThread("k")).isEqualTo("own");

    outdate(client, "k");
    try (AbstractPipeline pipeline = client.pipelined()) {
      pipeline.del("k");
    }
    assertThat(getOnAnotherThread("k")).isNull();

    outdate(client, "k");
    client.flushDB();
    assertThat(getOnAnotherThread("k")).isNull();
  }

  @Test
  void aWriteOfAnotherClientInThisJvmIsSeen() throws Exception {
    try (JedisFailoverPool pool =
        JedisFailoverPool.builder().nodes(GROUP.group().addresses()).staticNodes().build()) {
      outdate(client, "k");
      try (Jedis jedis = pool.getResource()) {
        jedis.set("k", "pooled");
      }
      assertThat(getOnAnotherThread("k")).isEqualTo("pooled");
    }
  }

  @Test
  void aReadAfterWatchIsCurrent() {
    outdate(client, "k");
    try (AbstractTransaction transaction = client.transaction(false)) {
      transaction.watch("k");
      assertThat(client.get("k")).isEqualTo("new");
    }
  }

  @Test
  void aReadUnderALockOrForAJobIsCurrent() throws Exception {
    outdate(client, "k");
    client.set("lock", "me", SetParams.setParams().nx());
    assertThat(getOnAnotherThread("k")).isEqualTo("new");

    outdate(client, "k");
    stage.master.command("RPUSH", "jobs", "k");
    assertThat(getOnAnotherThread(client.blpop(5, "jobs").get(1))).isEqualTo("new");
  }

  @Test
  void aReadForAMessageIsCurrent() throws Exception {
    BlockingQueue<String> messages = new LinkedBlockingQueue<>();
    JedisPubSub listener =
        new JedisPubSub() {
          @Override
          public void onMessage(String channel, String message) {
            messages.add(message);
          }
        };
    stage.callers.submit(() -> client.subscribe(listener, "news"));
    eventually(() -> assertThat(listener.isSubscribed()).isTrue());
    outdate(client, "k");
    stage.master.command("PUBLISH", "news", "k");
    assertThat(client.get(messages.poll(30, TimeUnit.SECONDS))).isEqualTo("new");
  }

  @Test
  void aSessionSeesItsWritesAndThoseOfItsTokenEvenIfReadsAreEventual() {
    try (RedisFailoverClient eventual = client(b -> b.consistency(Consistency.EVENTUAL))) {
      stage.master.command("SET", "k", "old");
      FailoverSession writer = eventual.session();
      cache(eventual, () -> writer.get("k"));
      writer.set("k", "new");
      assertThat(writer.get("k")).isEqualTo("new");

      cache(eventual, () -> eventual.get("k"));
      writer.set("k", "newer");
      assertThat(eventual.get("k")).isEqualTo("new");
      assertThat(eventual.session(writer.token()).get("k")).isEqualTo("newer");
    }
  }

  @Test
  void aMaximumLagHolds() {
    Duration lag = Duration.ofMillis(50);
    FailoverView fresh = client.reading(ReadFrom.REPLICA_PREFERRED.within(lag));
    outdate(client, "k");
    long written = System.nanoTime();
    eventually(() -> assertThat(System.nanoTime() - written).isGreaterThan(lag.toNanos()));
    assertThat(client.get("k")).isEqualTo("old");
    assertThat(fresh.get("k")).isEqualTo("new");
    cache(client, () -> fresh.get("k"));
  }

  @Test
  void monotonicReadsNeverGoBackInTime() throws Exception {
    try (RedisFailoverClient monotonic = client(b -> b.consistency(Consistency.MONOTONIC))) {
      List<Runnable> laterReads =
          List.of(
              () -> monotonic.get("a miss"),
              () -> monotonic.ttl("not cacheable"),
              () -> monotonic.uncached().get("k"),
              () -> monotonic.reading(ReadFrom.MASTER).get("k"));
      for (Runnable later : laterReads) {
        outdate(monotonic, "k");
        later.run();
        assertThat(monotonic.get("k")).isEqualTo("new");
      }
      outdate(monotonic, "k");
      stage.callers.submit(() -> cache(monotonic, () -> monotonic.get("loaded elsewhere"))).get();
      monotonic.get("loaded elsewhere");
      assertThat(monotonic.get("k")).isEqualTo("new");
    }
  }

  @Test
  void theMasterPolicyAnUncachedViewAndAPipelineBypassTheCache() {
    outdate(client, "k");
    assertThat(client.reading(ReadFrom.MASTER).get("k")).isEqualTo("new");
    assertThat(client.uncached().get("k")).isEqualTo("new");
    assertThat(client.uncached().within(Duration.ofSeconds(9)).get("k")).isEqualTo("new");
    try (AbstractPipeline pipeline = client.pipelined()) {
      Response<String> reply = pipeline.get("k");
      pipeline.sync();
      assertThat(reply.get()).isEqualTo("new");
    }
  }

  @Test
  void swappedDatabasesAreReadAgain() {
    stage.master.command("SET", "k", "v");
    cache(client, () -> client.get("k"));
    client.executeCommand(new CommandArguments(Protocol.Command.SWAPDB).add(0).add(1));
    assertThat(client.get("k")).isNull();
  }

  @Test
  void anEntryIsReadAgainAtItsMaximumAge() {
    try (RedisFailoverClient aging =
        client(b -> b.cacheLimits(RELAXED.withMaxAge(Duration.ofMillis(300))))) {
      stage.master.command("SET", "k", "v");
      cache(aging, () -> aging.get("k"));
      stage.master.command("SWAPDB", "0", "1");
      eventually(() -> assertThat(aging.get("k")).isNull());
    }
  }

  @Test
  void noEntryOutlivesTheTtlOfAnyOfItsKeys() {
    stage.master.command("SET", "lasting", "v");
    eventually(
        () -> {
          client.set("brief", "v", SetParams.setParams().px(400));
          client.mget("lasting", "brief");
          assertThat(isHit(client, () -> client.mget("lasting", "brief"))).isTrue();
        });
    eventually(() -> assertThat(stage.master.command("EXISTS", "brief")).isEqualTo(0L));
    stage.syncReplicas();
    assertThat(client.mget("lasting", "brief")).containsExactly("v", null);
  }

  @Test
  void concurrentMissesSendOneRead() throws Exception {
    stage.master.command("SET", "k", "v");
    stage.syncReplicas();
    long before = stage.master.calls("get");
    Runnable release = proxy.holdMisses();
    List<Future<String>> reads = new ArrayList<>();
    for (int i = 0; i < 32; i++) {
      reads.add(stage.callers.submit(() -> client.reading(ReadFrom.REPLICA).get("k")));
    }
    for (Future<String> read : reads) {
      assertThat(read.get()).isEqualTo("v"); // The replicas serve them, since the master is late.
    }
    release.run();
    cache(client, () -> client.get("k"));
    assertThat(stage.master.calls("get") - before).isOne();
  }

  /** If the read were repeated at a node, it would find the master busy and take it for failed. */
  @Test
  void aSlowMissIsAwaitedAndItsReplyIsShared() throws Exception {
    stage.master.command("HSET", "hash", "field", "v");
    stage.syncReplicas();
    Callable<Map<String, String>> read = () -> client.reading(ReadFrom.REPLICA).hgetAll("hash");
    long before = stage.master.calls("hgetall");
    Runnable release = proxy.holdMisses();
    Deque<Future<Map<String, String>>> reads = new ArrayDeque<>();
    eventually(
        () -> {
          // On a stalled machine, the check before the read times out and a replica serves it.
          if (stage.master.calls("hgetall") == before && reads.stream().allMatch(Future::isDone)) {
            reads.clear();
            reads.add(stage.callers.submit(read));
          }
          assertThat(stage.master.calls("hgetall")).isGreaterThan(before);
        });
    reads.add(stage.callers.submit(read));
    stage.callers.stayBlocked(reads.getFirst(), reads.getLast());
    release.run();
    for (Future<Map<String, String>> result : reads) {
      assertThat(result.get()).isEqualTo(Map.of("field", "v"));
    }
    assertThat(stage.master.calls("hgetall") - before).isOne();
    assertThat(client.getCache().getStats().getHitCount()).isOne();
  }

  @Test
  void aSlowMissLeavesTimeForAReplica() {
    proxy.holdMisses();
    assertThat(client.within(Duration.ofSeconds(3)).hgetAll("hash")).isEmpty();
  }

  @Test
  void aMissInAForkJoinPoolRunsNoOtherTask() throws Exception {
    ForkJoinPool pool = new ForkJoinPool(1);
    Runnable release = proxy.holdMisses();
    Callable<Boolean> ranMeanwhile =
        () -> {
          CompletableFuture<Void> other = CompletableFuture.runAsync(() -> {}, pool);
          client.reading(ReadFrom.REPLICA).get("k");
          return other.isDone();
        };
    assertThat(pool.submit(ranMeanwhile).get()).isFalse();
    release.run();
    pool.shutdown();
  }

  @Test
  void aReplyThatItsInvalidationHasOvertakenIsNotKept() throws Exception {
    stage.master.command("MSET", "k", "old", "marker", "1");
    cache(client, () -> client.get("marker"));
    long before = stage.master.calls("get");
    Runnable release = proxy.holdMisses();
    client.reading(ReadFrom.REPLICA).get("k");
    eventually(() -> assertThat(stage.master.calls("get")).isGreaterThan(before));
    client.getCache().deleteByRedisKey("k"); // The store treats it as it does an invalidation.
    stage.master.command("SET", "k", "new");
    release.run();
    cache(client, () -> client.get("a later miss"));
    stage.syncReplicas();
    assertThat(client.get("k")).isEqualTo("new");
  }
}
