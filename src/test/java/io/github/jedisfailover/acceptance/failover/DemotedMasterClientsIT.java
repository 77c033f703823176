package io.github.jedisfailover.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Workload;
import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.ReplicatedRedis;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** A switchover disconnects other clients from the former master, and fails no call of ours. */
@NullMarked
@Tag("alone") // A client has a second to leave the former master.
class DemotedMasterClientsIT {
  private static final int SWITCHOVERS = Integer.getInteger("rounds", 2);
  private static final int PIPELINED = 1_000;

  enum Mode {
    NODE_ELECTION,
    VOTERS,
    VOTERS_AS_SENTINELS
  }

  @ParameterizedTest
  @EnumSource
  void onlyOtherClientsAreDisconnected(Mode mode) {
    try (ReplicatedRedis group =
            ReplicatedRedis.builder()
                .election(mode == Mode.NODE_ELECTION ? ElectionMode.NODES : ElectionMode.VOTERS)
                .downAfter(Duration.ofSeconds(10))
                .start();
        RedisFailoverClient redis = builder(mode, group).build()) {
      AtomicLong increments = new AtomicLong();
      List<Consumer<RedisFailoverClient>> calls =
          List.of(
              client -> increments.addAndGet(Long.signum(client.incr("counter"))),
              client -> increments.addAndGet(Long.signum(client.transact(t -> t.incr("counter")))),
              client -> increments.addAndGet(pipeline(client)),
              client -> client.blpop(0.2, "empty"));
      AtomicLong messages = new AtomicLong();
      JedisPubSub subscriber =
          new JedisPubSub() {
            @Override
            public void onMessage(String channel, String message) {
              messages.incrementAndGet();
            }
          };
      CompletableFuture<Void> subscription =
          CompletableFuture.runAsync(() -> redis.subscribe(subscriber, "news"));
      Workload load =
          Workload.start("calls", calls.size(), (thread, turn) -> calls.get(thread).accept(redis));
      try (load) {
        for (int i = 0; i < SWITCHOVERS; i++) {
          load.awaitMore(100);
          switchOverUntilDisconnected(group);
          long before = messages.get();
          await().until(() -> redis.publish("news", "new master") >= 0 && messages.get() > before);
          group.awaitAllWell();
        }
      }

      assertThat(load.failures()).isEmpty();
      assertThat(load.unknown()).isZero();
      assertThat(subscription).isNotDone();
      assertThat(group.master().command("GET", "counter")).hasToString("" + increments.get());
      subscriber.unsubscribe();
    }
  }

  private static RedisFailoverClient.Builder builder(Mode mode, ReplicatedRedis group) {
    return mode == Mode.VOTERS_AS_SENTINELS
        ? RedisFailoverClient.builder()
            .sentinels(group.monitorAddresses().toArray(NodeAddress[]::new))
        : group.clientBuilder();
  }

  private static int pipeline(RedisFailoverClient client) {
    try (AbstractPipeline pipeline = client.pipelined()) {
      for (int i = 0; i < PIPELINED; i++) {
        pipeline.incr("counter");
      }
    }
    return PIPELINED;
  }

  private static void switchOverUntilDisconnected(ReplicatedRedis group) {
    RedisNode old = group.master();
    try (Jedis other = new Jedis(old.address().host(), old.port())) {
      other.ping();
      group.switchover();
      await("the other client is disconnected").until(() -> isClosed(other));
    }
  }

  private static boolean isClosed(Jedis connection) {
    try {
      connection.ping();
      return false;
    } catch (JedisConnectionException e) {
      return true;
    }
  }
}
