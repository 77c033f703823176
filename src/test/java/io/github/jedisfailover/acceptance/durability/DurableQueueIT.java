package io.github.jedisfailover.acceptance.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.exceptions.NotReplicatedException;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.topology.WritePromise;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisDataException;

/** A worker with replicated writes and few permissions drains and polls a queue. */
class DurableQueueIT {
  private final FaultStage stage = new FaultStage();

  @BeforeEach
  void countCopies() {
    stage.source.promise = new WritePromise(1, "");
  }

  @AfterEach
  void close() {
    stage.close();
  }

  private RedisFailoverClient worker() {
    return worker(b -> {});
  }

  private RedisFailoverClient worker(Consumer<RedisFailoverClient.Builder> more) {
    List<String> rule =
        List.of("SETUSER", "app", "on", ">pw", "~*", "+@all", "-@dangerous", "+info");
    for (RedisNode node : List.of(stage.master, stage.one, stage.two)) {
      node.command("ACL", rule.toArray(String[]::new));
    }
    JedisClientConfig login = DefaultJedisClientConfig.builder().user("app").password("pw").build();
    return stage.client(b -> more.accept(b.clientConfig(login).copyTimeout(Duration.ofSeconds(2))));
  }

  @Test
  void aQueueIsDrainedAtMaxmemory() {
    try (RedisFailoverClient worker = worker()) {
      for (int i = 0; i < 200; i++) {
        worker.rpush("jobs", "x".repeat(20_000));
      }
      worker.set("done", "yes");
      stage.master.command("CONFIG", "SET", "maxmemory", "2mb");

      assertThat(worker.lpop("jobs")).hasSize(20_000);
      assertThat(worker.blpop(1, "jobs")).hasSize(2);
      assertThat(worker.del("done", "absent")).isEqualTo(1);
      assertThatThrownBy(() -> worker.set("more", "x"))
          .isInstanceOf(JedisDataException.class)
          .hasMessageStartingWith("OOM");
      assertThat(stage.master.command("LLEN", "jobs")).isEqualTo(198L);
      assertThat(stage.master.command("KEYS", "*")).isEqualTo(List.of("jobs"));
    }
  }

  @Test
  @Tag("alone") // It asserts elapsed time.
  void aWriteAtMaxmemoryWaitsForOneTimeout() throws Exception {
    try (RedisFailoverClient worker = worker(b -> b.copyTimeout(Duration.ofSeconds(3)))) {
      worker.set("large", "x".repeat(3_000_000));
      stage.master.command("CONFIG", "SET", "maxmemory", "2mb");
      worker.del("warm-up");
      stage.one.freeze();
      stage.two.freeze();

      Future<Throwable> call =
          stage.callers.submit(() -> catchThrowable(() -> worker.expire("large", 100)));

      assertThat(call.get(5, TimeUnit.SECONDS)).isInstanceOf(OutcomeUnknownException.class);
    }
  }

  @Test
  void writesCauseNoRepeatedDenials() {
    try (RedisFailoverClient worker = worker()) {
      for (int i = 0; i < 100; i++) {
        worker.sadd("seen", "x");
      }

      String denials = stage.master.info("errorstats").getOrDefault("errorstat_NOPERM", "count=0");
      assertThat(Long.parseLong(denials.substring("count=".length()))).isLessThan(10);
    }
  }

  @Test
  void pollingAnEmptyQueueChangesNothingButItsMarker() {
    try (RedisFailoverClient worker = worker(b -> b.retryWrites(false))) {
      worker.set("warm", "up");
      String changes = stage.master.info("persistence").get("rdb_changes_since_last_save");

      assertThat(worker.lpop("jobs")).isNull();
      assertThat(worker.blpop(0.01, "jobs")).isNull();
      assertThat(worker.zpopmin("jobs", 1)).isEmpty();

      assertThat(stage.master.info("persistence"))
          .containsEntry("rdb_changes_since_last_save", changes);
      assertThat(stage.master.calls("publish")).isZero();
    }
  }

  @Test
  void aJobThatEndsABlockingPopIsNotConfirmedWithoutAReplica() throws Exception {
    try (RedisFailoverClient worker = worker()) {
      worker.set("warm", "up");
      stage.syncReplicas();
      Future<Throwable> pop =
          stage.callers.submit(() -> catchThrowable(() -> worker.blpop(30, "jobs")));
      await().until(() -> "1".equals(stage.master.info("clients").get("blocked_clients")));
      stage.one.freeze();
      stage.two.freeze();

      stage.master.command("RPUSH", "jobs", "a");

      assertThat(pop.get(30, TimeUnit.SECONDS)).isInstanceOf(NotReplicatedException.class);
    }
  }
}
