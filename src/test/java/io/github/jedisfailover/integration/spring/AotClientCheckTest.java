package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.RedisFailoverClient;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.mock.env.MockEnvironment;

/** Checks which applications may start from AOT artifacts that contain no client. */
class AotClientCheckTest {
  private final MockEnvironment environment = new MockEnvironment();
  private final DefaultListableBeanFactory beans = new DefaultListableBeanFactory();

  @SpringBootApplication(exclude = JedisFailoverAutoConfiguration.class)
  interface Excluding {}

  @ParameterizedTest
  @CsvSource({
    "true,  jedis-failover.nodes=a",
    "true,  jedis-failover.uri=redis://a",
    "true,  jedis-failover.enabled=true spring.data.redis.sentinel.nodes=a",
    "false, spring.data.redis.sentinel.nodes=a",
    "false, jedis-failover.nodes=a jedis-failover.enabled=false",
    "false, jedis-failover.nodes=a spring.autoconfigure.exclude=io.github.jedisfailover.integration.spring.JedisFailoverAutoConfiguration"
  })
  void thePropertiesDecide(boolean stops, String properties) {
    define(LettuceConnectionFactory.class);
    assertThat(stopsWith(properties)).isEqualTo(stops);
  }

  @ParameterizedTest
  @ValueSource(classes = {RedisFailoverClient.class, RedisFailover.class, Excluding.class})
  void aClientOrAnExclusionPermitsTheStart(Class<?> bean) {
    define(LettuceConnectionFactory.class);
    define(bean);
    assertThat(stopsWith("jedis-failover.nodes=a")).isFalse();
  }

  @Test
  void aContextWithoutRedisStarts() {
    assertThat(stopsWith("jedis-failover.nodes=a")).isFalse();
  }

  private void define(Class<?> type) {
    beans.registerBeanDefinition(type.getName(), new RootBeanDefinition(type));
  }

  private boolean stopsWith(String properties) {
    Stream.of(properties.split(" "))
        .map(p -> p.split("="))
        .forEach(p -> environment.setProperty(p[0], p[1]));
    try {
      AotClientCheck.check(environment, beans);
      return false;
    } catch (IllegalStateException e) {
      assertThat(e).hasMessageContaining("contain no client");
      return true;
    }
  }
}
