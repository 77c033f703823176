package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.SharedGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.Waits;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.stream.Consumer;
import org.springframework.data.redis.connection.stream.ReadOffset;
import org.springframework.data.redis.connection.stream.StreamOffset;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.stream.StreamMessageListenerContainer;
import org.springframework.data.redis.stream.StreamMessageListenerContainer.StreamMessageListenerContainerOptions;

/** Stream listeners beside the other calls of a Spring Boot application. */
class SpringConsumersIT {
  @RegisterExtension static final SharedGroup GROUP = new SharedGroup(0);

  private final RedisNode master = GROUP.group().master();

  @ParameterizedTest
  @CsvSource({
    "spring.data.redis.jedis.pool.max-idle=8, 40, 72",
    "spring.data.redis.jedis.pool.max-active=32, 31, 32",
    "jedis-failover.pool.max-total=32, 31, 32"
  })
  void listenersCountOnlyTowardsASizeOfTheApplication(String property, int listeners, int limit) {
    new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(JedisFailoverAutoConfiguration.class))
        .withPropertyValues(
            "jedis-failover.start-timeout=60s",
            "jedis-failover.nodes=" + master.address(),
            property)
        .run(context -> listen(context, listeners, limit));
  }

  private void listen(ApplicationContext context, int listeners, int limit) {
    var container =
        StreamMessageListenerContainer.create(
            context.getBean(RedisConnectionFactory.class),
            StreamMessageListenerContainerOptions.builder()
                .errorHandler(closed -> {})
                .pollTimeout(Waits.NEVER_EXPIRES)
                .build());
    AtomicInteger received = new AtomicInteger();
    for (int i = 0; i < listeners; i++) {
      master.command("XGROUP", "CREATE", "events", "group" + i, "$", "MKSTREAM");
      container.receive(
          Consumer.from("group" + i, "one"),
          StreamOffset.create("events", ReadOffset.lastConsumed()),
          entry -> received.incrementAndGet());
    }
    container.start();
    try {
      await().until(() -> master.info("clients").get("blocked_clients").equals("" + listeners));
      new StringRedisTemplate(context.getBean(RedisConnectionFactory.class))
          .opsForValue()
          .set("page", "x".repeat(10_000));
      assertThat(context.getBean(RedisFailoverClient.class).dump()).contains("max=" + limit + ",");
      master.command("XADD", "events", "*", "n", "1");
      await().until(() -> received.get() == listeners);
    } finally {
      container.stop();
    }
  }
}
