package io.github.jedisfailover.acceptance.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.event.GapListener;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** A subscription of {@code asPool()} throws as in Jedis, unless its server has changed. */
@SuppressWarnings("deprecation") // Jedis 8 has deprecated JedisPool.
class BrokenSubscriptionIT {
  @AutoClose private final FaultStage stage = new FaultStage();
  @AutoClose private final RedisFailoverClient client = stage.client();
  @AutoClose private final Jedis jedis = client.asPool().getResource();

  private static class Listener extends JedisPubSub {
    final List<String> messages = new CopyOnWriteArrayList<>();

    @Override
    public void onMessage(String channel, String message) {
      messages.add(message);
    }
  }

  private static final class GapAwareListener extends Listener implements GapListener {
    @Override
    public void onGap(Duration atMost) {
      messages.add("gap");
    }
  }

  private Future<?> subscribe(JedisPubSub listener) {
    Future<?> subscription = stage.callers.submit(() -> jedis.subscribe(listener, "news"));
    await().until(listener::isSubscribed);
    return subscription;
  }

  private static void assertReceives(Listener listener, RedisNode master) {
    await().until(() -> master.command("PUBLISH", "news", "later").equals(1L));
    await().until(() -> listener.messages.contains("later"));
  }

  @Test
  void itThrowsAfterItsMessagesIfTheMasterKeepsRunning() throws Exception {
    CountDownLatch broken = new CountDownLatch(1);
    Listener listener =
        new Listener() {
          @Override
          public void onMessage(String channel, String message) {
            await().until(() -> broken.getCount() == 0);
            super.onMessage(channel, message);
          }
        };
    Future<?> subscription = subscribe(listener);
    stage.master.command("PUBLISH", "news", "first");
    stage.master.command("PUBLISH", "news", "second");
    stage.master.command("CLIENT", "KILL", "TYPE", "pubsub");
    broken.countDown();

    assertThatThrownBy(() -> Waits.resultOf(subscription))
        .cause()
        .isInstanceOf(JedisConnectionException.class)
        .hasMessageContaining("messages may have been lost");
    assertThat(listener.messages).containsExactly("first", "second");
    Listener again = new Listener();
    subscribe(again);
    assertReceives(again, stage.master);
  }

  @Test
  void aGapListenerContinues() {
    Listener listener = new GapAwareListener();
    subscribe(listener);

    stage.master.command("CLIENT", "KILL", "TYPE", "pubsub");

    assertReceives(listener, stage.master);
    assertThat(listener.messages).startsWith("gap");
  }

  @Test
  void itContinuesThroughARestart() {
    Listener listener = new Listener();
    subscribe(listener);

    stage.master.restart();

    assertReceives(listener, stage.master);
  }

  /** The monitors close the connections of a demoted master before the client learns of it. */
  @Test
  void itContinuesThroughASwitchover() {
    Listener listener = new Listener();
    subscribe(listener);
    stage.one.promote();
    stage.master.replicaOf(stage.one);

    stage.master.command("CLIENT", "KILL", "TYPE", "pubsub");
    await().until(() -> !stage.source.hints.isEmpty());
    stage.source.say(stage.one, stage.master);

    assertReceives(listener, stage.one);
  }
}
