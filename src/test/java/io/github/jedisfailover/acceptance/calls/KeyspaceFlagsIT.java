package io.github.jedisfailover.acceptance.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.LogLines;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;

/** The client repeats the application's keyspace flags on a later master before it subscribes. */
@SuppressWarnings("deprecation") // Jedis 8 has deprecated JedisPool.
class KeyspaceFlagsIT {
  private static final String SETTING = "notify-keyspace-events";
  private static final String DELETIONS = "__keyevent@0__:del";

  @AutoClose private final FaultStage stage = new FaultStage();
  private final List<String> deleted = new CopyOnWriteArrayList<>();

  private final JedisPubSub listener =
      new JedisPubSub() {
        @Override
        public void onMessage(String channel, String key) {
          deleted.add(key);
        }
      };

  private void awaitSubscriber(RedisNode node) {
    await().until(() -> node.command("PUBSUB", "NUMSUB", DELETIONS).equals(List.of(DELETIONS, 1L)));
  }

  private void assertDeletionIsReported(RedisNode master) {
    awaitSubscriber(master);
    master.command("SET", "key", "value");
    master.command("DEL", "key");
    await().until(() -> deleted.contains("key"));
  }

  private static String flagsOf(RedisNode node) {
    return (String) ((List<?>) node.command("CONFIG", "GET", SETTING)).get(1);
  }

  @Test
  void missingFlagsAreAddedAndNoneIsRemoved() {
    stage.one.command("CONFIG", "SET", SETTING, "Kl");
    try (RedisFailoverClient client = stage.client()) {
      client.configSet(SETTING, "Eg");
      stage.callers.submit(() -> client.subscribe(listener, DELETIONS));
      awaitSubscriber(stage.master);

      stage.switchToOne();

      assertDeletionIsReported(stage.one);
      assertThat(flagsOf(stage.one)).contains("K", "l", "E", "g");
    }
  }

  @Test
  void theyAreAddedWhenTheApplicationSubscribesAgain() {
    try (JedisFailoverPool pool = stage.pool();
        Jedis jedis = pool.getResource()) {
      jedis.select(3);
      jedis.configSet(SETTING, "Eg");
      stage.switchToOne();

      stage.callers.submit(() -> jedis.subscribe(listener, DELETIONS));

      assertDeletionIsReported(stage.one);
    }
  }

  @Test
  void flagsThatTheApplicationHasClearedAreNotRepeated() {
    try (RedisFailoverClient client = stage.client()) {
      client.configSet(SETTING, "Eg");
      client.configSet(SETTING, "");
      stage.switchToOne();

      stage.callers.submit(() -> client.subscribe(listener, DELETIONS));

      awaitSubscriber(stage.one);
      assertThat(flagsOf(stage.one)).isEmpty();
    }
  }

  @Test
  void aRefusalIsLoggedAndDoesNotStopTheSubscription() {
    stage.one.command("ACL", "SETUSER", "default", "-config");
    try (RedisFailoverClient client = stage.client();
        LogLines log = LogLines.from(Level.WARN)) {
      client.configSet(SETTING, "Eg");
      stage.callers.submit(() -> client.subscribe(listener, DELETIONS));
      awaitSubscriber(stage.master);

      stage.switchToOne();

      awaitSubscriber(stage.one);
      await().until(() -> log.with("refuses to set notify-keyspace-events").size() == 1);
    }
  }
}
