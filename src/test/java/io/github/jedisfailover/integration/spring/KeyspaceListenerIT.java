package io.github.jedisfailover.integration.spring;

import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.testsupport.Waits;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.data.redis.connection.Message;
import org.springframework.data.redis.listener.KeyspaceEventMessageListener;
import org.springframework.data.redis.listener.RedisMessageListenerContainer;

/** Spring enables keyspace events once, and its listener still gets them after a failover. */
class KeyspaceListenerIT {
  @AutoClose private final FaultStage stage = new FaultStage();
  @AutoClose private final RedisFailoverClient client = stage.client();
  private final List<String> keys = new CopyOnWriteArrayList<>();

  @Test
  void theNextMasterSendsEvents() throws Exception {
    RedisMessageListenerContainer container = new RedisMessageListenerContainer();
    container.setConnectionFactory(new FailoverConnectionFactory(client));
    container.setMaxSubscriptionRegistrationWaitingTime(Waits.DEFAULT.toMillis());
    container.afterPropertiesSet();
    container.start();
    try {
      KeyspaceEventMessageListener listener =
          new KeyspaceEventMessageListener(container) {
            @Override
            protected void doHandleMessage(Message message) {
              keys.add(new String(message.getBody(), StandardCharsets.UTF_8));
            }
          };
      listener.setKeyspaceNotificationsConfigParameter("E$");
      listener.init();
      await().until(() -> stage.master.command("PUBSUB", "NUMPAT").equals(1L));

      stage.switchToOne();

      await().until(() -> stage.one.command("PUBSUB", "NUMPAT").equals(1L));
      client.set("key", "value");
      await().until(() -> keys.contains("key"));
    } finally {
      container.destroy();
    }
  }
}
