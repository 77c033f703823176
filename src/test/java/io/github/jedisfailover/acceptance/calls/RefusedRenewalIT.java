package io.github.jedisfailover.acceptance.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.event.GapListener;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.JedisPubSub;

/**
 * Moves a subscription to a master that refuses it. Of the matrix' servers, only a full Redis 8.8
 * replies OOM.
 */
class RefusedRenewalIT {
  private final FaultStage stage = new FaultStage();
  private final RedisFailoverClient redis = stage.client();
  private final Listener listener = new Listener();
  private Future<?> subscription;

  private static final class Listener extends JedisPubSub implements GapListener {
    final List<String> events = new CopyOnWriteArrayList<>();

    @Override
    public void onMessage(String channel, String message) {
      events.add(message);
    }

    @Override
    public void onGap(Duration atMost) {
      events.add("gap");
    }
  }

  @BeforeEach
  void subscribe() {
    subscription = stage.callers.submit(() -> redis.subscribe(listener, "news"));
    await().until(listener::isSubscribed);
  }

  @AfterEach
  void close() {
    redis.close();
    stage.close();
  }

  @Test
  void aSubscriptionResumesWhenAFullMasterHasMemoryAgain() {
    try (LogLines log = LogLines.from(Level.WARN)) {
      failOverToFullMaster();

      stage.one.command("CONFIG", "SET", "maxmemory", "0");

      await().until(() -> listener.events.contains("gap") || subscription.isDone());
      assertThat(subscription).isNotDone();
      stage.one.command("PUBLISH", "news", "after");
      await().untilAsserted(() -> assertThat(listener.events).containsExactly("gap", "after"));
      assertThat(log.with("OOM")).hasSize(Math.min(1, refusals()));
    }
  }

  @Test
  void theListenerCanUnsubscribeMeanwhile() throws Exception {
    failOverToFullMaster();

    listener.unsubscribe();

    Waits.resultOf(subscription);
    assertThat(listener.isSubscribed()).isFalse();
  }

  @Test
  void aMissingPermissionEndsTheSubscription() {
    stage.one.command("ACL", "SETUSER", "default", "-subscribe");

    stage.master.kill();
    stage.switchToOne();

    assertThatThrownBy(() -> Waits.resultOf(subscription)).hasMessageContaining("NOPERM");
  }

  private void failOverToFullMaster() {
    stage.one.command("CONFIG", "SET", "maxmemory", "1");
    stage.master.kill();
    stage.switchToOne();
    await()
        .until(() -> refusals() >= 3 || listener.events.contains("gap") || subscription.isDone());
  }

  private int refusals() {
    return Integer.parseInt(
        stage
            .one
            .info("errorstats")
            .getOrDefault("errorstat_OOM", "count=0")
            .replace("count=", ""));
  }
}
