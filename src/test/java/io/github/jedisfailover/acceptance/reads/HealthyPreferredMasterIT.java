package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.acceptance.writes.CommandProxy;
import io.github.jedisfailover.acceptance.writes.CommandProxy.Breakpoint;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.config.SharedConnections;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.testsupport.SharedCounts;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.HostAndPort;

/** With {@code masterPreferred}, a master that responds serves every read, without extra checks. */
class HealthyPreferredMasterIT {
  /** A read leaves an unresponsive master well within this time. */
  private static final Duration DELAY = Duration.ofMillis(700);

  private final FaultStage stage = new FaultStage();
  private final CommandProxy proxy = new CommandProxy(stage.master.address());
  private RedisFailoverClient redis;

  @AfterEach
  void close() {
    try (stage;
        proxy) {
      if (redis != null) {
        redis.close();
      }
    }
  }

  @Test
  void aFullPoolSendsNoReadToAReplica() throws Exception {
    open(SharedConnections.OFF, Map.of("pool.maxTotal", "1", "pool.maxWait", "10m"));
    List<Future<String>> reads;
    try (AbstractTransaction holder = redis.transaction(false)) {
      holder.get("warm-up");
      reads = List.of(startRead("own"), startRead("foreign"));
      await().during(DELAY).until(() -> reads.stream().noneMatch(Future::isDone));
    }

    assertThat(Waits.resultOf(reads.get(0))).isEqualTo("own");
    assertThat(Waits.resultOf(reads.get(1))).isEqualTo("foreign");
    assertThat(readsAtReplicas()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"OFF, own", "OFF, foreign", "ALL, own", "ALL, foreign"})
  void oneDelayedConnectionSendsNoReadToAReplica(SharedConnections shared, String key)
      throws Exception {
    open(shared, Map.of());
    long before = stage.master.calls("get");
    Breakpoint delayed = proxy.breakAt(key);

    Future<String> read = startRead(key);
    delayed.execute();
    DaemonThreads.pause(DELAY.toMillis()); // This is the length of the injected fault.
    delayed.deliverReply();

    assertThat(Waits.resultOf(read)).isEqualTo(key);
    assertThat(stage.master.calls("get") - before).as("GET commands at the master").isOne();
    assertThat(readsAtReplicas()).isZero();
  }

  /** A busy machine can delay a reply enough for a probe, so one round without checks suffices. */
  @ParameterizedTest
  @EnumSource(names = {"OFF", "ALL"})
  void readsOfOwnWritesCauseNoChecks(SharedConnections shared) {
    open(shared, Map.of());

    await()
        .pollInSameThread()
        .untilAsserted(
            () -> {
              long queries = queriesBesideCommands();
              int pings = proxy.exchanges("PING").size();
              for (int i = 0; i < 200; i++) {
                redis.set("price:" + i, "7");
                assertThat(redis.get("price:" + i)).isEqualTo("7");
              }
              DaemonThreads.pause(150); // An idle master needs no check either.
              assertThat(redis.hgetAll("absent")).isEmpty();
              assertThat(redis.get("own")).isEqualTo("own");
              assertThat(proxy.exchanges("PING").size()).as("PING commands").isEqualTo(pings);
              assertThat(queriesBesideCommands())
                  .as("INFO commands, of which each write needs one")
                  .isEqualTo(queries + 200);
            });

    assertThat(readsAtReplicas()).isZero();
  }

  /** The client also queries the master each second, on a connection without commands. */
  private long queriesBesideCommands() {
    Set<Integer> used =
        Stream.of("SET", "GET", "HGETALL")
            .flatMap(command -> proxy.exchanges(command).stream())
            .map(exchange -> exchange.request().connection())
            .collect(Collectors.toSet());
    return proxy.exchanges("INFO").stream()
        .filter(exchange -> used.contains(exchange.request().connection()))
        .count();
  }

  /** Opens the client. It writes the key {@code own}, and another program {@code foreign}. */
  private void open(SharedConnections shared, Map<String, String> settings) {
    SharedCounts counts = new SharedCounts();
    redis =
        stage.client(
            builder ->
                builder
                    .readFrom(ReadFrom.MASTER_PREFERRED)
                    .addressMapper(this::throughProxy)
                    .sharedConnections(shared)
                    .metrics(counts)
                    .settings(settings));
    redis.set("own", "own");
    stage.master.command("SET", "foreign", "foreign");
    stage.syncReplicas();
    if (shared == SharedConnections.ALL) {
      counts.repeatUntilShared(() -> redis.set("warm-up", "7"));
      counts.repeatUntilShared(() -> redis.strlen("warm-up"));
    }
  }

  private HostAndPort throughProxy(HostAndPort node) {
    return node.getPort() == stage.master.port()
        ? HostAndPort.from(proxy.address().toString())
        : node;
  }

  private Future<String> startRead(String key) {
    return stage.callers.submit(() -> redis.get(key));
  }

  private long readsAtReplicas() {
    return stage.one.calls("get") + stage.two.calls("get");
  }
}
