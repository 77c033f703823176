package io.github.jedisfailover.acceptance.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.topology.WritePromise;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.Response;

/** Durable writes on a connection that the application holds: a Jedis object or its pipeline. */
class HeldConnectionIT {
  private final FaultStage stage = new FaultStage();

  @BeforeEach
  void countCopies() {
    stage.source.promise = new WritePromise(1, "");
  }

  @AfterEach
  void close() {
    stage.close();
  }

  private JedisFailoverPool pool() {
    return stage.pool(b -> b.durability(Durability.REPLICATED));
  }

  /** {@code CLIENT SETNAME} makes the object hold one connection until it is closed. */
  private static Jedis bound(JedisFailoverPool pool) {
    Jedis jedis = pool.getResource();
    jedis.clientSetname("held");
    return jedis;
  }

  private RedisFailover failover(Duration callTimeout) {
    return RedisFailover.builder()
        .nodes(stage.master.address())
        .source(stage.source)
        .durability(Durability.REPLICATED)
        .callTimeout(callTimeout)
        .build();
  }

  @Test
  void repliesBelongToTheirCommandsAfterASubscription() {
    stage.master.command("MSET", "a", "A", "b", "B");
    try (JedisFailoverPool pool = pool();
        Jedis jedis = bound(pool)) {
      jedis.subscribe(
          new JedisPubSub() {
            @Override
            public void onSubscribe(String channel, int count) {
              stage.master.command("PUBLISH", channel, "now");
            }

            @Override
            public void onMessage(String channel, String message) {
              if (channel.equals("second")) {
                unsubscribe();
              }
            }
          },
          "first",
          "second");

      assertThat(List.of(jedis.set("c", "C"), jedis.get("a"), jedis.get("b")))
          .containsExactly("OK", "A", "B");
    }
  }

  @Test
  void repliesBelongToTheirCommandsInAPipelineThatIsFetchedEarly() {
    try (RedisFailover failover = failover(Duration.ofSeconds(30));
        AbstractPipeline pipeline = failover.redisClient().pipelined()) {
      List<Response<Long>> counts = new ArrayList<>();
      for (int i = 0; i < 25_000; i++) {
        counts.add(pipeline.incr("n"));
      }
      pipeline.sync();

      for (int i = 0; i < counts.size(); i++) {
        assertThat(counts.get(i).get()).isEqualTo(i + 1);
      }
    }
  }

  @Test
  void theTimeForReplicationStartsWhenAPipelineIsSent() {
    Duration callTimeout = Duration.ofSeconds(2);
    try (RedisFailover failover = failover(callTimeout);
        AbstractPipeline pipeline = failover.redisClient().pipelined()) {
      Response<String> first = pipeline.set("row:1", "read from a file");
      long filled = System.nanoTime() + callTimeout.toNanos();
      await().until(() -> System.nanoTime() - filled > 0);
      stage.one.command("CLIENT", "PAUSE", "100", "WRITE");
      stage.two.command("CLIENT", "PAUSE", "100", "WRITE");

      pipeline.sync();

      assertThat(first.get()).isEqualTo("OK");
    }
  }

  @Test
  void aPipelineThatADemotedMasterRefusesDoesNotReturnNormally() {
    try (JedisFailoverPool pool = pool();
        Jedis jedis = bound(pool)) {
      stage.one.promote();
      stage.master.replicaOf(stage.one);
      AbstractPipeline pipeline = jedis.pipelined();
      pipeline.set("a", "1");
      pipeline.set("b", "2");

      assertThatThrownBy(pipeline::sync).isInstanceOf(OutcomeUnknownException.class);
    }
  }

  @Test
  void earlierWritesAreNotRetained() {
    try (JedisFailoverPool pool = pool();
        Jedis jedis = bound(pool)) {
      WeakReference<CommandArguments> earlier = new WeakReference<>(set(jedis));
      set(jedis);

      await()
          .until(
              () -> {
                System.gc();
                return earlier.get() == null;
              });
    }
  }

  private static CommandArguments set(Jedis jedis) {
    CommandArguments command = new CommandArguments(Command.SET).key("k").add("v");
    jedis.getConnection().executeCommand(command);
    return command;
  }
}
