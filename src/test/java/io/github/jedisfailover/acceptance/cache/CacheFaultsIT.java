package io.github.jedisfailover.acceptance.cache;

import static io.github.jedisfailover.acceptance.cache.Caching.cache;
import static io.github.jedisfailover.acceptance.cache.Caching.enable;
import static io.github.jedisfailover.acceptance.cache.Caching.eventually;
import static io.github.jedisfailover.acceptance.cache.Caching.isHit;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.FailoverView;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.acceptance.fixture.Workload;
import io.github.jedisfailover.config.CacheLimits;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.exceptions.ReplicaUnavailableException;
import io.github.jedisfailover.testing.Partition;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.ReplicatedRedis;
import io.github.jedisfailover.testsupport.SlowLink;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.HostAndPortMapper;
import redis.clients.jedis.params.SetParams;

/**
 * Checks that no fault makes the cache serve an old value for longer than {@code maxStaleness}. Use
 * {@code -Dtries=20 -Dstaleness=1000} for a longer run.
 */
class CacheFaultsIT {
  private static final int TRIES = Integer.getInteger("tries", 4);
  private static final Duration BOUND = Duration.ofMillis(Long.getLong("staleness", 300));

  /** A test that partitions this address must run alone. */
  private static final String ROUTE_HOST = "127.0.37.1";

  private final FaultStage stage = new FaultStage();

  @AfterEach
  void end() {
    stage.close();
  }

  private static RedisFailoverClient.Builder bounded(RedisFailoverClient.Builder builder) {
    return enable(builder).cacheLimits(CacheLimits.DEFAULT.withMaxStaleness(BOUND));
  }

  /** Reads for twice the bound, and returns how long after the fault the last hit began. */
  private static Duration lastHit(RedisFailoverClient client, String atReplicas) {
    long faultAt = System.nanoTime();
    long lastAt = faultAt;
    for (long now = faultAt; now - faultAt < 2 * BOUND.toNanos(); now = System.nanoTime()) {
      lastAt = isHit(client, () -> client.get("k")) ? now : lastAt;
      LockSupport.parkNanos(200_000);
    }
    eventually(() -> assertThat(client.get("k")).isEqualTo(atReplicas));
    return Duration.ofNanos(lastAt - faultAt);
  }

  @Test
  @Tag("alone")
  void aClientThatIsPartitionedFromTheMasterServesNothingOlderThanTheBound() {
    assumeTrue(Partition.missing().isEmpty(), Partition.missing());
    // A read fails if it waits at the master for its socket timeout instead of using a replica.
    Map<String, String> limits = Map.of("socketTimeout", "5s", "callTimeout", "5s");
    try (SlowLink route = SlowLink.at(ROUTE_HOST, stage.master, Duration.ZERO);
        RedisFailoverClient client =
            stage.client(b -> bounded(b).settings(limits).addressMapper(through(route)))) {
      List<Duration> stale = new ArrayList<>();
      for (int i = 0; i < TRIES; i++) {
        cache(client, () -> client.get("k"));
        try (Partition partition = Partition.open()) {
          partition.around(ROUTE_HOST);
          stage.master.command("SET", "k", "v" + i);
          stale.add(lastHit(client, "v" + i));
        }
        client.getCache().flush();
      }
      System.out.println(
          "last hits after a partition, in ms: " + stale.stream().map(Duration::toMillis).toList());
      assertThat(stale)
          .allMatch(time -> time.compareTo(BOUND) <= 0)
          .anyMatch(time -> !time.isZero());
    }
  }

  private HostAndPortMapper through(SlowLink route) {
    return node ->
        node.getPort() == stage.master.port()
            ? new HostAndPort(ROUTE_HOST, route.address().port())
            : node;
  }

  @Test
  void whileTheMasterIsFrozenReadsGoToTheReplicasAndEntriesSurvive() {
    stage.master.command("SET", "k", "v");
    stage.syncReplicas();
    try (RedisFailoverClient client = stage.client(CacheFaultsIT::bounded)) {
      cache(client, () -> client.get("k"));
      stage.master.freeze();
      assertThat(lastHit(client, "v")).isLessThanOrEqualTo(BOUND);
      assertThat(client.sunion("a", "b")).isEmpty();
      stage.master.thaw();
      cache(client, () -> client.get("k"));
      assertThat(client.getCache().getStats().getLoadCount()).isOne();
    }
  }

  /** The former master keeps running with its old data, and its connections stay intact. */
  @Test
  void nothingFromTheFormerMasterIsServedOnceTheClientKnowsTheNewOne() {
    try (RedisFailoverClient client = stage.client(Caching::enable)) {
      RedisNode from = stage.master;
      RedisNode to = stage.one;
      stage.one.promote();
      for (int i = 0; i < 20; i++) {
        String old = "old " + i;
        from.command("SET", "k", old);
        cache(client, () -> assertThat(client.get("k")).isEqualTo(old));
        to.command("SET", "k", "new " + i);
        stage.source.say(to);
        assertThat(client.get("k")).isEqualTo("new " + i);
        RedisNode former = from;
        from = to;
        to = former;
      }
    }
  }

  /** The client's topology still names the former master, which no longer gets the writes. */
  @Test
  void aDemotedMasterProvesNothing() {
    try (RedisFailoverClient client =
        stage.client(b -> enable(b).readFrom(ReadFrom.MASTER_PREFERRED))) {
      cache(client, () -> client.get("k"));
      stage.master.command("REPLICAOF", "127.0.0.1", "1");
      FailoverView fresh =
          client
              .reading(ReadFrom.REPLICA_PREFERRED.within(Duration.ofMillis(10)))
              .within(Duration.ofMillis(300));
      eventually(
          () -> {
            catchThrowable(() -> fresh.get("k"));
            assertThat(client.getCache().getSize()).isZero();
          });
      // If a new connection has shown the demotion, no node may serve the read, and it throws.
      Runnable read =
          () -> catchThrowableOfType(ReplicaUnavailableException.class, () -> client.get("k"));
      assertThat(Stage.holds(Duration.ofMillis(500), () -> !isHit(client, read))).isTrue();
    }
  }

  @Test
  void aCallWithLittleMoreTimeThanOneRoundTripDoesNotWaitForTheCache() {
    try (SlowLink route = SlowLink.at(ROUTE_HOST, stage.master, Duration.ofMillis(200));
        RedisFailoverClient client =
            stage.client(
                b -> enable(b).readFrom(ReadFrom.MASTER_PREFERRED).addressMapper(through(route)))) {
      client.uncached().get("opens a connection");
      eventually(
          () ->
              assertThat(
                      catchThrowable(
                          () ->
                              client
                                  .within(Duration.ofMillis(330))
                                  .get(UUID.randomUUID().toString())))
                  .isNull());
    }
  }

  @Test
  void theCacheFollowsRealFailovers() {
    try (ReplicatedRedis redis = ReplicatedRedis.start();
        RedisFailoverClient client = enable(redis.clientBuilder()).build()) {
      List<Runnable> faults =
          List.of(redis::switchover, () -> redis.awaitMasterOtherThan(redis.killMaster()));
      for (Runnable fault : faults) {
        client.set("k", "old");
        cache(client, () -> client.get("k"));
        redis.awaitAllWell();
        fault.run();
        redis.master().command("SET", "k", "new");
        eventually(() -> assertThat(client.get("k")).isEqualTo("new"));
        cache(client, () -> assertThat(client.get("k")).isEqualTo("new"));
        assertThat(client.dump()).contains("tracked by " + redis.master().address());
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"id", "redir"})
  void theLossOfEitherConnectionEndsAllEntries(String field) {
    try (RedisFailoverClient client = stage.client(Caching::enable)) {
      cache(client, () -> client.get("k"));
      String id =
          stage
              .master
              .command("CLIENT", "LIST")
              .toString()
              .lines()
              .filter(line -> line.contains(" flags=t "))
              .findFirst()
              .orElseThrow()
              .replaceFirst("(?:^|.* )" + field + "=(\\d+).*", "$1");
      stage.master.command("CLIENT", "KILL", "ID", id);
      stage.master.command("SET", "k", "new");
      client.set("barrier", "x");
      assertThat(client.get("k")).isEqualTo("new");
      cache(client, () -> assertThat(client.get("k")).isEqualTo("new"));
      assertThat(client.getCache().getStats().getFlushCount()).isOne();
    }
  }

  @Test
  void aRestartedMasterEndsAllEntries() {
    try (RedisFailoverClient client =
        stage.client(b -> enable(b).readFrom(ReadFrom.MASTER_PREFERRED))) {
      client.set("k", "v");
      cache(client, () -> client.get("k"));
      stage.master.empty();
      eventually(() -> assertThat(client.get("k")).isNull());
      cache(client, () -> assertThat(client.get("k")).isNull());
    }
  }

  @Test
  void keysThatAFullTrackingTableDropsAreNotServed() {
    stage.master.command("CONFIG", "SET", "tracking-table-max-keys", "5");
    try (RedisFailoverClient client = stage.client(Caching::enable)) {
      IntStream.range(0, 50).forEach(i -> client.get("k" + i));
      IntStream.range(0, 50).forEach(i -> stage.master.command("SET", "k" + i, "v"));
      client.set("barrier", "x");
      IntStream.range(0, 50).forEach(i -> assertThat(client.get("k" + i)).isEqualTo("v"));
    }
  }

  /** Redis 6.2 would put the invalidation of an expired key into the middle of the MGET reply. */
  @Test
  void concurrentReadsOfKeysThatExpireAndAreDeletedGetTheirOwnValues() {
    try (RedisFailoverClient client = stage.client(CacheFaultsIT::bounded);
        Workload load =
            Workload.start(
                "cached",
                6,
                (thread, turn) -> {
                  String key = "k" + thread;
                  String value = turn % 3 == 0 ? null : key + ":" + turn;
                  client.set("brief", "b", SetParams.setParams().px(1));
                  if (value == null) {
                    client.del(key);
                  } else {
                    client.set(key, value);
                  }
                  for (int i = 0; i < 3; i++) {
                    assertThat(client.get(key)).isEqualTo(value);
                    assertThat(client.mget("none", "brief", key).get(2)).isEqualTo(value);
                  }
                })) {
      eventually(
          () ->
              assertThat(client.getCache().getStats().getInvalidationCount()).isGreaterThan(2_000));
      assertThat(load.failures()).isEmpty();
      assertThat(client.getCache().getStats().getHitCount()).isPositive();
    }
  }

  @Test
  void aClosedClientServesNoHitAndLeavesNoConnection() {
    RedisFailoverClient client = stage.client(Caching::enable);
    cache(client, () -> client.get("k"));
    client.close();
    assertThatThrownBy(() -> client.get("k")).hasMessageContaining("is closed");
    eventually(
        () -> assertThat(stage.master.info("clients")).containsEntry("connected_clients", "1"));
    assertThat(client.getCache().getSize()).isZero();
  }
}
