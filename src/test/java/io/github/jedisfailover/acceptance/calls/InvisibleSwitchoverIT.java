package io.github.jedisfailover.acceptance.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Callers;
import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.acceptance.fixture.Workload;
import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.event.GapListener;
import io.github.jedisfailover.testing.Access;
import io.github.jedisfailover.testing.Readiness;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.Switchovers;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.JedisShardedPubSub;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.Transaction;

/** Subscribers and transactions with {@code WATCH} notice no planned switchover. */
@Tag("alone") // The monitors give the clients a fixed time.
@SuppressWarnings("deprecation") // Jedis 8 has deprecated JedisPool.
class InvisibleSwitchoverIT {
  private static final String NEWS = "news";
  private static final String SCRIPT =
      "redis.call('publish', ARGV[1], ARGV[2]) redis.call('incr', KEYS[1])";

  @AutoClose private final Callers callers = new Callers();

  /** Records the numbers that each publisher has sent, as {@code publisher:number}. */
  private static class Listener extends JedisPubSub implements GapListener {
    final Map<String, List<Long>> numbers = new ConcurrentHashMap<>();
    final AtomicInteger subscribes = new AtomicInteger();
    final AtomicInteger gaps = new AtomicInteger();

    @Override
    public void onMessage(String channel, String message) {
      String[] parts = message.split(":");
      numbers
          .computeIfAbsent(parts[0], any -> Collections.synchronizedList(new ArrayList<>()))
          .add(Long.parseLong(parts[1]));
    }

    @Override
    public void onPMessage(String pattern, String channel, String message) {
      if (!channel.startsWith("__")) { // The monitors use such channels.
        onMessage(channel, message);
      }
    }

    @Override
    public void onSubscribe(String channel, int count) {
      subscribes.incrementAndGet();
    }

    @Override
    public void onGap(Duration atMost) {
      gaps.incrementAndGet();
    }

    List<Long> of(int publisher) {
      return List.copyOf(numbers.getOrDefault(Integer.toString(publisher), List.of()));
    }
  }

  private <T extends JedisPubSub> T start(T listener, Consumer<T> subscription) {
    callers.submit(() -> subscription.accept(listener));
    await().until(listener::isSubscribed);
    return listener;
  }

  private static void publish(RedisFailoverClient client, int way, String message) {
    switch (way) {
      case 0 -> client.publish(NEWS, message);
      case 1 -> client.eval(SCRIPT, List.of("scripts"), List.of(NEWS, message));
      case 2 -> client.transact(t -> t.publish(NEWS, message));
      default -> {
        try (Jedis jedis = client.asPool().getResource()) {
          jedis.select(way - 3);
          Pipeline pipeline = jedis.pipelined();
          pipeline.publish(NEWS, message);
          pipeline.sync();
        }
      }
    }
  }

  /** Each thread has its own key, so no conflict is possible. */
  private static void increment(RedisFailoverClient client, int way) {
    String key = "job:" + way;
    if (way == 0) {
      try (AbstractTransaction transaction = client.transaction(false)) {
        transaction.exists(key); // The connection is older than the watch.
        transaction.watch(key);
        transaction.multi();
        transaction.incr(key);
        assertThat(transaction.exec()).isNotNull();
      }
      return;
    }
    try (Jedis jedis = client.asPool().getResource()) {
      jedis.select(way - 1);
      jedis.watch(key);
      jedis.get(key);
      jedis.watch("other"); // The transaction is open, so this call must not wait.
      Transaction transaction = jedis.multi();
      transaction.incr(key);
      assertThat(transaction.exec()).isNotNull();
    }
  }

  private static void switchOver(Stage stage, RedisFailoverClient... others) {
    Readiness.await(stage.group(), stage.client());
    Readiness.await(stage.group(), others);
    Switchovers.afterTheLastChange(stage.client()::switchover);
  }

  @ParameterizedTest
  @EnumSource(ElectionMode.class)
  void noMessageIsLostOrDoubledAndNoTransactionFails(ElectionMode mode) {
    Access access = Access.password("secret");
    try (Stage stage = Stage.open(mode, access, 2);
        RedisFailoverClient other =
            other(stage, mode).clientConfig(access.client().build()).build();
        RedisFailoverClient resp3 =
            stage
                .builder("resp3")
                .clientConfig(access.client().resp3().build())
                .settings(Map.of("subscribeByReadFrom", "true"))
                .build()) {
      List<Listener> listeners =
          List.of(
              start(new Listener(), l -> stage.client().subscribe(l, NEWS)),
              start(new Listener(), l -> other.asPool().getResource().subscribe(l, NEWS)),
              start(new Listener(), l -> resp3.subscribe(l, NEWS)));
      Listener ofAll = start(new Listener(), l -> other.psubscribe(l, "*"));
      AtomicLongArray sent = new AtomicLongArray(5);
      Workload messages =
          Workload.start(
              "messages",
              sent.length(),
              (way, turn) -> {
                publish(other, way, way + ":" + turn);
                sent.set(way, turn);
              });
      Workload jobs = Workload.start("jobs", 3, (way, turn) -> increment(other, way));
      try (messages;
          jobs) {
        for (int i = 0; i < 2; i++) {
          switchOver(stage, other, resp3);
          messages.awaitMore(1_500); // That outlasts the former master's connections.
        }
      }

      assertThat(messages.failures()).isEmpty();
      assertThat(jobs.failures()).isEmpty();
      assertThat(messages.unknown() + jobs.unknown()).isZero();
      listeners.forEach(listener -> assertReceived(listener, sent));
      assertThat(listeners).allMatch(l -> l.gaps.get() == 0 && l.subscribes.get() == 1);
      assertReceived(ofAll, sent);
      assertThat(ofAll.numbers).hasSize(sent.length());
      assertThat(ofAll.gaps).as("its pattern matches keyspace events").hasValue(2);
    }
  }

  /** With voters, it receives the announcement as an event. */
  private static RedisFailoverClient.Builder other(Stage stage, ElectionMode mode) {
    return mode == ElectionMode.VOTERS ? stage.observerBuilder() : stage.builder("other");
  }

  private static void assertReceived(Listener listener, AtomicLongArray sent) {
    for (int i = 0; i < sent.length(); i++) {
      int way = i;
      await().until(() -> listener.of(way).contains(sent.get(way)));
      assertThat(listener.of(way))
          .isEqualTo(LongStream.rangeClosed(1, sent.get(way)).boxed().toList());
    }
  }

  @Test
  void anIdleSubscriptionMovesAndCanStillEnd() throws Exception {
    try (Stage stage = Stage.open(ElectionMode.NODES, Access.OPEN, 2)) {
      // The demoted master then rejects PING until it replicates.
      stage.group().master().command("CONFIG", "SET", "replica-serve-stale-data", "no");
      Listener listener = new Listener();
      Future<?> subscription = callers.submit(() -> stage.client().subscribe(listener, NEWS));
      await().until(listener::isSubscribed);

      switchOver(stage);

      RedisNode master = stage.group().master();
      await().until(() -> master.command("PUBLISH", NEWS, "0:1").equals(1L));
      listener.unsubscribe();
      Waits.resultOf(subscription);
      assertThat(listener.gaps).hasValue(0);
    }
  }

  @Test
  void anIdleSubscriptionToKeyspaceEventsGetsItsGapAtOnce() {
    try (Stage stage = Stage.open(ElectionMode.NODES, Access.OPEN, 2)) {
      Listener listener =
          start(new Listener(), l -> stage.client().subscribe(l, "__keyevent@0__:expired"));

      switchOver(stage);

      await().until(() -> listener.gaps.get() == 1);
    }
  }

  @Test
  @Tag("client")
  void anotherProgramThatLearnsOfTheNewMasterALittleLaterLosesNoMessage() throws Exception {
    try (Stage stage = Stage.open(ElectionMode.NODES, Access.OPEN, 2)) {
      Listener listener = start(new Listener(), l -> stage.client().subscribe(l, NEWS));
      RedisNode former = stage.group().master();
      Future<?> switchover = callers.submit(() -> switchOver(stage));
      await()
          .pollInterval(Duration.ofMillis(5))
          .until(() -> !Stage.knows(stage.client().topology(), former));

      LockSupport.parkNanos(Duration.ofMillis(50).toNanos()); // That is the other program's lag.
      former.command("PUBLISH", NEWS, "0:1");

      await().until(() -> listener.of(0).equals(List.of(1L)));
      Waits.resultOf(switchover);
    }
  }

  @Test
  @Tag("client")
  @NeedsRedis7("SSUBSCRIBE")
  void aShardChannelMovesToo() {
    try (Stage stage = Stage.open(ElectionMode.NODES, Access.OPEN, 2)) {
      Listener received = new Listener();
      JedisShardedPubSub listener =
          new JedisShardedPubSub() {
            @Override
            public void onSMessage(String channel, String message) {
              received.onMessage(channel, message);
            }
          };
      callers.submit(() -> stage.client().ssubscribe(listener, NEWS));
      await().until(listener::isSubscribed);
      AtomicLongArray sent = new AtomicLongArray(1);
      try (Workload messages =
          Workload.start(
              "messages",
              1,
              (way, turn) -> {
                stage.client().sendCommand(Protocol.Command.SPUBLISH, NEWS, way + ":" + turn);
                sent.set(way, turn);
              })) {
        switchOver(stage);
        messages.awaitMore(300);
      }

      assertReceived(received, sent);
    }
  }

  @Test
  void aListenerThatIsBehindMissesNothing() {
    try (Stage stage = Stage.open(ElectionMode.NODES, Access.OPEN, 2)) {
      AtomicBoolean slow = new AtomicBoolean(true);
      Listener listener =
          new Listener() {
            @Override
            public void onMessage(String channel, String message) {
              LockSupport.parkNanos(slow.get() ? 50_000_000 : 0);
              super.onMessage(channel, message);
            }
          };
      start(listener, l -> stage.client().subscribe(l, NEWS));
      AtomicLongArray sent = new AtomicLongArray(1);
      try (Workload messages =
          Workload.start(
              "messages",
              1,
              (way, turn) -> {
                publish(stage.client(), way, way + ":" + turn);
                sent.set(way, turn);
              })) {
        for (int i = 0; i < 2; i++) {
          switchOver(stage);
          messages.awaitMore(300);
        }
      }
      slow.set(false);

      assertReceived(listener, sent);
      assertThat(listener.gaps).hasValue(0);
    }
  }

  @Test
  void aBlockedListenerDelaysNothingAndGetsAGap() {
    try (Stage stage = Stage.open(ElectionMode.NODES, Access.OPEN, 2)) {
      CountDownLatch entered = new CountDownLatch(1);
      CountDownLatch released = new CountDownLatch(1);
      Listener listener =
          new Listener() {
            @Override
            public void onMessage(String channel, String message) {
              entered.countDown();
              await().until(() -> released.getCount() == 0);
              super.onMessage(channel, message);
            }
          };
      start(listener, l -> stage.client().subscribe(l, NEWS));
      RedisNode former = stage.group().master();
      stage.client().publish(NEWS, "0:1");
      await().until(() -> entered.getCount() == 0);

      switchOver(stage);
      stage.client().set("key", "written");
      await()
          .ignoreExceptions()
          .until(
              () ->
                  former.command("PUBSUB", "NUMSUB", NEWS) instanceof List<?> count
                      && count.contains(0L));
      released.countDown();

      await().until(() -> listener.gaps.get() == 1);
      stage.client().publish(NEWS, "0:2");
      await().until(() -> listener.of(0).equals(List.of(1L, 2L)));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"-publish", "resetchannels &news &__jedis_failover__:* &__sentinel__:hello"})
  void aUserWhoCannotSendTheMarkGetsAGap(String rules) {
    try (Stage stage = Stage.open(ElectionMode.VOTERS, Access.OPEN, 2)) {
      for (RedisNode node : stage.group().nodes()) {
        node.command("ACL", ("SETUSER app on >secret ~* &* +@all " + rules).split(" "));
      }
      JedisClientConfig login =
          DefaultJedisClientConfig.builder().user("app").password("secret").build();
      try (RedisFailoverClient app = stage.observerBuilder().clientConfig(login).build()) {
        Listener listener = start(new Listener(), l -> app.subscribe(l, NEWS));

        switchOver(stage, app);

        await().until(() -> listener.gaps.get() == 1);
        stage.client().publish(NEWS, "0:1");
        await().until(() -> listener.of(0).equals(List.of(1L)));
      }
    }
  }
}
