package io.github.jedisfailover.acceptance.stalls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.acceptance.writes.CommandProxy;
import io.github.jedisfailover.acceptance.writes.CommandProxy.Breakpoint;
import io.github.jedisfailover.config.Consistency;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.config.SharedConnections;
import io.github.jedisfailover.exceptions.ReplicaUnavailableException;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.SharedCounts;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Response;

/** The stall of one node fails no small read of a collection, however many are in flight. */
class StalledReadsIT {
  private static final int READERS = 64;
  private static final Duration TIMEOUT = Duration.ofMillis(600);

  private final FaultStage stage = new FaultStage();
  private final Map<Kind, RedisFailoverClient> clients = new LinkedHashMap<>();

  enum Stalled {
    MASTER,
    REPLICA
  }

  enum Kind {
    POOLED,
    MULTIPLEXED,
    PIPELINE,
    PIPELINE_BESIDE_MULTIPLEXING;

    boolean shares() {
      return this == MULTIPLEXED || this == PIPELINE_BESIDE_MULTIPLEXING;
    }

    Map<String, String> read(RedisFailoverClient redis, String key) {
      if (this == POOLED || this == MULTIPLEXED) {
        return redis.hgetAll(key);
      }
      try (AbstractPipeline pipeline = redis.pipelined()) {
        pipeline.hgetAll("absent");
        Response<Map<String, String>> session = pipeline.hgetAll(key);
        pipeline.sync();
        return session.get();
      }
    }
  }

  private record Read(Kind kind, String key, Future<Map<String, String>> reply) {}

  @AfterEach
  void close() {
    try (stage) {
      clients.values().forEach(RedisFailoverClient::close);
    }
  }

  @ParameterizedTest
  @EnumSource
  void readsOutlastSeveralSocketTimeouts(Stalled stalled) throws Exception {
    readThroughStall(stalled, TIMEOUT.multipliedBy(4));
  }

  @Tag("client")
  @ParameterizedTest
  @EnumSource
  void readsOutlastOneSocketTimeout(Stalled stalled) throws Exception {
    readThroughStall(stalled, TIMEOUT.plus(TIMEOUT.dividedBy(2)));
  }

  private void readThroughStall(Stalled stalled, Duration stall) throws Exception {
    RedisNode node = stalled == Stalled.MASTER ? stage.master : stage.one;
    for (int i = 0; i < READERS; i++) {
      stage.master.command("HSET", key(i), "id", key(i));
    }
    stage.syncReplicas();
    for (Kind kind : Kind.values()) {
      open(kind, stalled == Stalled.MASTER ? ReadFrom.MASTER : ReadFrom.REPLICA_PREFERRED);
    }
    fillPools(node);
    DaemonThreads.pause(1100); // A pool validates connections that became idle in its first second.
    fillPools(node);
    node.freeze();

    // Half of the connections stay idle, so a retry can be sent to the stalled node too.
    List<Read> reads = startReads(stalled == Stalled.MASTER ? READERS / 2 : READERS);
    DaemonThreads.pause(stall.toMillis()); // This is the length of the injected fault.
    node.thaw();

    assertThat(failures(reads)).as("failed reads").isEmpty();
  }

  private void open(Kind kind, ReadFrom policy) {
    SharedCounts counts = new SharedCounts();
    RedisFailoverClient redis =
        stage.client(
            builder ->
                builder
                    .readFrom(policy)
                    .consistency(Consistency.EVENTUAL)
                    .sharedConnections(
                        kind.shares() ? SharedConnections.ALL : SharedConnections.OFF)
                    .metrics(counts)
                    .settings(
                        Map.of(
                            "socketTimeout",
                            TIMEOUT.toMillis() + "ms",
                            "pool.maxTotal",
                            READERS,
                            "pool.maxIdle",
                            READERS)));
    clients.put(kind, redis);
    if (kind.shares()) {
      counts.repeatUntilShared(() -> redis.hgetAll(key(0)));
    }
  }

  /** A short pause makes the reads overlap, so that each opens a connection. */
  private void fillPools(RedisNode node) throws Exception {
    node.command("CLIENT", "PAUSE", "150");
    failures(startReads(READERS));
  }

  private List<Read> startReads(int readers) {
    List<Read> reads = new ArrayList<>();
    for (int i = 0; i < readers; i++) {
      String key = key(i);
      clients.forEach(
          (kind, redis) ->
              reads.add(new Read(kind, key, stage.callers.submit(() -> kind.read(redis, key)))));
    }
    return reads;
  }

  /** Checks the replies, and counts the exceptions for each kind of read. */
  private static Map<String, Integer> failures(List<Read> reads) throws Exception {
    Map<String, Integer> failures = new TreeMap<>();
    for (Read read : reads) {
      try {
        assertThat(Waits.resultOf(read.reply())).isEqualTo(Map.of("id", read.key()));
      } catch (ExecutionException e) {
        failures.merge(
            read.kind() + " " + e.getCause().getClass().getSimpleName(), 1, Integer::sum);
      }
    }
    return failures;
  }

  private static String key(int reader) {
    return "session:" + reader;
  }

  /** The proxies hold only this read, so each node looks healthy and the read looks slow. */
  @ParameterizedTest
  @EnumSource(names = {"POOLED", "MULTIPLEXED", "PIPELINE"})
  void aSlowReadRunsAtMostTwiceAndNotAtTheMaster(Kind kind) throws Exception {
    try (CommandProxy master = new CommandProxy(stage.master.address());
        CommandProxy one = new CommandProxy(stage.one.address());
        CommandProxy two = new CommandProxy(stage.two.address())) {
      Map<Integer, CommandProxy> proxies =
          Map.of(stage.master.port(), master, stage.one.port(), one, stage.two.port(), two);
      SharedCounts counts = new SharedCounts();
      RedisFailoverClient redis =
          stage.client(
              builder ->
                  builder
                      .addressMapper(
                          node ->
                              HostAndPort.from(proxies.get(node.getPort()).address().toString()))
                      .consistency(Consistency.EVENTUAL)
                      .sharedConnections(
                          kind.shares() ? SharedConnections.ALL : SharedConnections.OFF)
                      .metrics(counts)
                      .settings(
                          Map.of("socketTimeout", TIMEOUT.toMillis() + "ms", "callTimeout", "3s")));
      clients.put(kind, redis);
      await()
          .pollInSameThread()
          .until(
              () -> {
                IntStream.range(0, 8).forEach(i -> kind.read(redis, key(i)));
                return !one.exchanges("HGETALL").isEmpty() && !two.exchanges("HGETALL").isEmpty();
              });
      if (kind.shares()) {
        counts.repeatUntilShared(() -> redis.hgetAll("slow"));
      }
      Breakpoint atMaster = master.breakAt("slow");
      List<Breakpoint> atReplicas =
          Stream.of(one, one, one, two, two, two).map(proxy -> proxy.breakAt("slow")).toList();

      assertThatThrownBy(() -> kind.read(redis, "slow"))
          .isInstanceOf(ReplicaUnavailableException.class);

      assertThat(atReplicas).filteredOn(Breakpoint::isReached).hasSizeBetween(1, 2);
      assertThat(atMaster.isReached()).as("a run at the master").isFalse();
    }
  }
}
