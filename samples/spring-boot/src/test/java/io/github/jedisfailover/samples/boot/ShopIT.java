package io.github.jedisfailover.samples.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.util.StringUtils.collectionToCommaDelimitedString;

import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.testing.ReplicatedRedis;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** Tests the whole application against three servers. */
@SpringBootTest
class ShopIT {
  // Redis stops with the JVM, because Spring caches the context.
  static final ReplicatedRedis REDIS =
      ReplicatedRedis.builder().election(ElectionMode.NODES).start();

  @DynamicPropertySource
  static void redis(DynamicPropertyRegistry properties) {
    properties.add("jedis-failover.nodes", () -> collectionToCommaDelimitedString(REDIS.nodes()));
  }

  @Test
  void notesSurviveACrashOfTheMaster(@Autowired ShopController shop) {
    REDIS.awaitAllWell();
    shop.write("a", "before");
    REDIS.awaitReplicasInSync();

    REDIS.killMaster();

    shop.write("b", "after");
    assertThat(shop.read("a")).isEqualTo("before");
    assertThat(shop.read("b")).isEqualTo("after");
  }
}
