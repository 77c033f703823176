package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.mock.env.MockEnvironment;

class LettuceSettingsTest {
  @Test
  void onlyTheConfiguredLettucePropertiesAreListed() {
    MockEnvironment environment =
        new MockEnvironment()
            .withProperty("spring.data.redis.lettuce.pool.max-active", "64")
            .withProperty("spring.data.redis.lettuce.shutdown-timeout", "1s")
            .withProperty("spring.data.redis.jedis.pool.max-active", "8");
    assertThat(LettuceSettings.namesIn(environment))
        .containsExactly(
            "spring.data.redis.lettuce.pool.max-active",
            "spring.data.redis.lettuce.shutdown-timeout");
    assertThat(LettuceSettings.namesIn(new MockEnvironment())).isEmpty();
  }
}
