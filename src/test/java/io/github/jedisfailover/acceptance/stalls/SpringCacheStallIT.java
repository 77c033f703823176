package io.github.jedisfailover.acceptance.stalls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Callers;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.integration.spring.JedisFailoverAutoConfiguration;
import io.github.jedisfailover.integration.spring.JedisFailoverCacheAutoConfiguration;
import io.github.jedisfailover.integration.spring.JedisVersionAutoConfiguration;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.ApplicationContext;
import redis.clients.jedis.exceptions.JedisException;

/** Boot's cache reads leave a frozen master, unless they may use only the master. */
@NeedsRedis7("PEXPIRETIME")
class SpringCacheStallIT {
  private static final String LETTUCE = "jedis-failover.compatibility=lettuce";

  private final RedisServers servers = RedisServers.open();
  private final RedisGroup group = servers.group(2);
  private final RedisNode master = group.master();
  private final Callers callers = new Callers();

  @AfterEach
  void close() {
    callers.close();
    servers.close();
  }

  @Test
  void aReplicaServesTheRead() {
    assertServedByAReplica();
  }

  @Tag("client")
  @Test
  void aReplicaServesTheReadWithOneAttempt() {
    assertServedByAReplica("jedis-failover.retry.max-attempts=1");
  }

  @Tag("client")
  @Test
  void aReplicaServesTheReadOfALettuceApplicationThatPrefersTheMaster() {
    assertServedByAReplica(LETTUCE, "jedis-failover.read-from=master-preferred");
  }

  @Test
  void theReadOfALettuceApplicationWaitsForTheMaster() {
    application(LETTUCE)
        .run(
            context -> {
              Future<String> read = readAtFrozenMaster(context);
              try {
                await().during(Duration.ofSeconds(1)).until(() -> !read.isDone());
              } finally {
                master.thaw();
              }
              assertThat(Waits.resultOf(read)).isEqualTo("7");
              assertThat(group.replicas()).allMatch(replica -> replica.calls("get") == 0);
            });
  }

  private void assertServedByAReplica(String... properties) {
    application(properties)
        .run(
            context -> {
              Future<String> read = readAtFrozenMaster(context);
              try {
                assertThat(Waits.resultOf(read)).isEqualTo("7");
              } finally {
                master.thaw();
              }
            });
  }

  private Future<String> readAtFrozenMaster(ApplicationContext context) {
    Cache prices = context.getBean(CacheManager.class).getCache("prices");
    RedisFailoverClient redis = context.getBean(RedisFailoverClient.class);
    prices.put("apple", "7");
    await("a known replica")
        .ignoreExceptionsInstanceOf(JedisException.class)
        .until(() -> redis.reading(ReadFrom.REPLICA).exists("prices::apple"));
    group.awaitReplicated();
    // A pool validates connections that became idle in its first second.
    await().during(Duration.ofMillis(1100)).until(() -> prices.get("apple") != null);
    master.freeze();
    return callers.submit(() -> prices.get("apple", String.class));
  }

  /** Neither a timeout nor a failover can end a read. */
  private ApplicationContextRunner application(String... properties) {
    return new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                JedisVersionAutoConfiguration.class,
                JedisFailoverAutoConfiguration.class,
                JedisFailoverCacheAutoConfiguration.class,
                CacheAutoConfiguration.class))
        .withUserConfiguration(SpringStallIT.Caching.class)
        .withPropertyValues(
            "spring.cache.type=redis",
            "spring.data.redis.timeout=" + Waits.NEVER_EXPIRES,
            "jedis-failover.nodes="
                + Stream.of(group.addresses())
                    .map(Object::toString)
                    .collect(Collectors.joining(",")),
            "jedis-failover.start-timeout=60s",
            "jedis-failover.call-timeout=10m",
            "jedis-failover.down-after=10m")
        .withPropertyValues(properties);
  }
}
