package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.config.SharedConnections;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.testsupport.SharedCounts;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.Response;

/**
 * With {@code masterPreferred}, reads leave a frozen master although no timeout expires. Each case
 * has its own client, so that no other read detects the fault for it.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FrozenPreferredMasterIT {
  private static final String VALUE = "7";

  private final Map<Case, RedisFailoverClient> clients = new LinkedHashMap<>();
  private final Map<Case, CompletableFuture<String>> reads = new HashMap<>();
  private FaultStage stage;

  /** The cases share one wait, so that their failures do not take a minute each. */
  private long deadline;

  enum Kind {
    POOLED_GET,
    MULTIPLEXED_GET,
    PIPELINE,
    POOLED_HGETALL,
    MULTIPLEXED_HGETALL;

    boolean shares() {
      return this == MULTIPLEXED_GET || this == MULTIPLEXED_HGETALL;
    }

    boolean readsHash() {
      return this == POOLED_HGETALL || this == MULTIPLEXED_HGETALL;
    }

    String read(RedisFailoverClient redis, String key) {
      if (this != PIPELINE) {
        return readsHash() ? redis.hgetAll(key).get("price") : redis.get(key);
      }
      try (AbstractPipeline pipeline = redis.pipelined()) {
        pipeline.get("absent");
        Response<String> price = pipeline.get(key);
        pipeline.sync();
        return price.get();
      }
    }
  }

  enum Variant {
    OWN_KEY,
    FOREIGN_KEY,
    OWN_KEY_ONE_ATTEMPT,
    FOREIGN_KEY_ONE_ATTEMPT,
    MASTER_ONLY;

    boolean writesKey() {
      return this == OWN_KEY || this == OWN_KEY_ONE_ATTEMPT;
    }

    Map<String, String> settings() {
      return switch (this) {
        case OWN_KEY_ONE_ATTEMPT, FOREIGN_KEY_ONE_ATTEMPT -> Map.of("retry.maxAttempts", "1");
        default -> Map.of();
      };
    }
  }

  record Case(Kind kind, Variant variant) {
    String key() {
      return kind + ":" + variant;
    }
  }

  private static Stream<Case> cases() {
    return Stream.of(Kind.values())
        .flatMap(kind -> Stream.of(Variant.values()).map(variant -> new Case(kind, variant)));
  }

  static Stream<Case> preferringMaster() {
    return cases().filter(read -> read.variant() != Variant.MASTER_ONLY);
  }

  @BeforeAll
  void readFromAFrozenMaster() {
    stage = new FaultStage();
    cases().forEach(this::open);
    stage.syncReplicas();
    DaemonThreads.pause(1100); // A pool validates connections that became idle in its first second.
    clients.forEach((read, redis) -> read.kind().read(redis, read.key()));
    stage.master.freeze();
    cases().forEach(read -> reads.put(read, new CompletableFuture<>()));
    cases().forEach(this::start);
    deadline = System.nanoTime() + Waits.DEFAULT.toNanos();
  }

  private void open(Case read) {
    SharedCounts counts = new SharedCounts();
    RedisFailoverClient redis =
        stage.client(
            builder ->
                builder
                    .readFrom(
                        read.variant() == Variant.MASTER_ONLY
                            ? ReadFrom.MASTER
                            : ReadFrom.MASTER_PREFERRED)
                    .sharedConnections(
                        read.kind().shares() ? SharedConnections.ALL : SharedConnections.OFF)
                    .metrics(counts)
                    .settings(read.variant().settings()));
    clients.put(read, redis);
    write(read, redis);
    Runnable warmUp = () -> read.kind().read(redis, read.key());
    if (read.kind().shares()) {
      counts.repeatUntilShared(warmUp);
    } else {
      warmUp.run();
    }
  }

  private void write(Case read, RedisFailoverClient redis) {
    boolean own = read.variant().writesKey();
    if (read.kind().readsHash() && own) {
      redis.hset(read.key(), "price", VALUE);
    } else if (read.kind().readsHash()) {
      stage.master.command("HSET", read.key(), "price", VALUE);
    } else if (own) {
      redis.set(read.key(), VALUE);
    } else {
      stage.master.command("SET", read.key(), VALUE);
    }
  }

  private void start(Case read) {
    CompletableFuture<String> result = reads.get(read);
    CompletableFuture.supplyAsync(
            () -> read.kind().read(clients.get(read), read.key()),
            task -> stage.callers.submit(Executors.callable(task)))
        .whenComplete(
            (value, failure) -> {
              if (failure == null) {
                result.complete(value);
              } else {
                result.completeExceptionally(failure);
              }
            });
  }

  @AfterAll
  void close() {
    stage.close();
    clients.values().forEach(RedisFailoverClient::close);
  }

  @ParameterizedTest
  @MethodSource("preferringMaster")
  void aReplicaServesTheRead(Case read) throws Exception {
    if (read.kind().readsHash()) {
      // A collection read may itself be the cause of the silence, so only a later one avoids the
      // master.
      await()
          .pollInSameThread()
          .until(
              () -> {
                start(read);
                return reads.get(read).isDone();
              });
    }
    long left = deadline - System.nanoTime();
    assertThat(reads.get(read).get(left, TimeUnit.NANOSECONDS)).isEqualTo(VALUE);
  }

  @Test
  void readsFromTheMasterKeepWaiting() {
    List<CompletableFuture<String>> waiting =
        Stream.of(Kind.values())
            .map(kind -> reads.get(new Case(kind, Variant.MASTER_ONLY)))
            .toList();

    await().during(Duration.ofSeconds(1)).until(() -> waiting.stream().noneMatch(Future::isDone));
  }
}
