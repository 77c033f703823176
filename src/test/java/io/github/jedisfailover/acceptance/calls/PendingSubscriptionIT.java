package io.github.jedisfailover.acceptance.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.testsupport.Waits;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.JedisShardedPubSub;
import redis.clients.jedis.exceptions.JedisDataException;

/** Covers the commands of a listener whose subscription still waits for its first connection. */
class PendingSubscriptionIT {
  private final FaultStage stage = new FaultStage();
  private final RedisFailoverClient client =
      stage.client(
          builder ->
              builder.settings(Map.of("pool.maxTotal", 1, "callTimeout", Waits.NEVER_EXPIRES)));
  private final List<String> events = new CopyOnWriteArrayList<>();
  private final JedisPubSub listener =
      new JedisPubSub() {
        @Override
        public void onSubscribe(String channel, int count) {
          events.add("+" + channel);
        }

        @Override
        public void onUnsubscribe(String channel, int count) {
          events.add("-" + channel);
        }

        @Override
        public void onPong(String message) {
          events.add("pong");
        }
      };

  @AfterEach
  void stop() {
    client.close();
    stage.close();
  }

  @Test
  void unsubscribingEndsTheWaitForAMaster() throws Exception {
    loseMaster();
    Future<?> call = waiting(() -> client.subscribe(listener, "a"));
    listener.unsubscribe();
    Waits.resultOf(call);
    assertThat(events).containsExactly("+a", "-a");

    call = waiting(() -> client.psubscribe(listener, "a*"));
    listener.punsubscribe();
    Waits.resultOf(call);

    JedisShardedPubSub sharded = new JedisShardedPubSub() {};
    call = waiting(() -> client.ssubscribe(sharded, "a"));
    sharded.sunsubscribe();
    Waits.resultOf(call);
  }

  @Test
  void aConnectionThatArrivesTooLateIsNotSubscribed() throws Exception {
    Future<?> call;
    try (AbstractTransaction holder = FaultStage.holdConnection(client)) {
      call = waiting(() -> client.subscribe(listener, "a"));
      listener.unsubscribe();
      holder.unwatch();
    }
    Waits.resultOf(call);
    assertThat(events).containsExactly("+a", "-a");
    assertThat(client.publish("a", "message")).isZero();
  }

  @Test
  void changesAndPingsTakeEffectAfterConnecting() throws Exception {
    loseMaster();
    Future<?> call = waiting(() -> client.subscribe(listener, "a"));
    listener.subscribe("b");
    listener.unsubscribe("a");
    listener.ping();
    stage.switchToOne();
    await().untilAsserted(() -> assertThat(events).containsExactly("+a", "+b", "-a", "pong"));
    listener.unsubscribe();
    Waits.resultOf(call);
  }

  @Test
  void theAttemptsKeepTheirBackoff() throws Exception {
    client.settings().change("retry.maxAttempts", "5");
    client.settings().change("retry.maxBackoff", "10s");
    client.settings().change("retry.initialBackoff", "10s");
    stage.master.kill();
    Future<?> call = waiting(() -> client.subscribe(listener, "a"));
    assertThatThrownBy(() -> call.get(2, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);
    stage.switchToOne();
    await().untilAsserted(() -> assertThat(events).containsExactly("+a"));
    listener.unsubscribe();
    Waits.resultOf(call);
  }

  @Test
  void theServerRejectsASubscriptionWithoutChannels() {
    assertThatThrownBy(() -> client.subscribe(listener)).isInstanceOf(JedisDataException.class);
  }

  private void loseMaster() {
    stage.master.kill();
    stage.source.say(List.of());
  }

  private static Future<?> waiting(Runnable subscription) {
    FutureTask<Boolean> call = new FutureTask<>(subscription, true);
    Thread thread = new Thread(call);
    thread.start();
    await().until(() -> thread.getState().name().endsWith("WAITING"));
    return call;
  }
}
