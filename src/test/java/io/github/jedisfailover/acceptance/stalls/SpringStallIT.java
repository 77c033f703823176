package io.github.jedisfailover.acceptance.stalls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.acceptance.fixture.Callers;
import io.github.jedisfailover.integration.spring.JedisFailoverAutoConfiguration;
import io.github.jedisfailover.integration.spring.JedisFailoverCacheAutoConfiguration;
import io.github.jedisfailover.integration.spring.JedisVersionAutoConfiguration;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.Waits;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ApplicationContext;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;

/**
 * Spring's templates outlast a stall. Boot's timeout ends only a {@code PUBLISH}. The cache
 * fallback never waits.
 */
@NeedsRedis7("PEXPIRETIME")
class SpringStallIT {
  private final RedisServers servers = RedisServers.open();
  private final RedisNode master = servers.start();
  private final Callers callers = new Callers();

  @EnableCaching
  static class Caching {}

  static class Prices {
    @Cacheable("prices")
    public String of(String item) {
      return "price of " + item;
    }
  }

  @AfterEach
  void close() {
    callers.close();
    servers.close();
  }

  @Test
  void aTemplateWaitsForTheReplyToItsWrite() {
    ApplicationContextRunner application =
        new ApplicationContextRunner()
            .withConfiguration(
                AutoConfigurations.of(
                    JedisVersionAutoConfiguration.class,
                    JedisFailoverAutoConfiguration.class,
                    JedisFailoverCacheAutoConfiguration.class,
                    CacheAutoConfiguration.class))
            .withUserConfiguration(Caching.class)
            .withBean(Prices.class)
            .withPropertyValues(
                "spring.cache.type=redis",
                "jedis-failover.nodes=" + master.address(),
                "jedis-failover.cacheable-fallback=true",
                "jedis-failover.call-timeout=10m");
    application.run(
        defaults ->
            application
                .withPropertyValues("spring.data.redis.timeout=2s")
                .run(named -> pauseWrites(defaults, named)));
  }

  private void pauseWrites(ApplicationContext defaults, ApplicationContext named) throws Exception {
    Prices prices = defaults.getBean(Prices.class);
    increment(defaults, "warm-up");
    prices.of("apple");
    increment(named, "warm-up");
    Prices namedPrices = named.getBean(Prices.class);
    namedPrices.of("plum");
    master.command("CLIENT", "PAUSE", "600000", "WRITE");

    Future<Long> waiting = callers.submit(() -> increment(defaults, "waiting"));
    Future<Long> outlasting = callers.submit(() -> increment(named, "named"));
    callers.stayBlocked(waiting, outlasting);
    Future<Long> timedOut = callers.submit(() -> template(named).convertAndSend("news", "text"));
    Future<String> namedPrice = callers.submit(() -> namedPrices.of("fig"));
    Future<String> price = callers.submit(() -> prices.of("pear"));

    assertThat(Waits.resultOf(price)).isEqualTo("price of pear");
    assertThat(Waits.resultOf(namedPrice)).isEqualTo("price of fig");
    assertThatThrownBy(() -> Waits.resultOf(timedOut))
        .hasStackTraceContaining("OutcomeUnknownException");
    callers.stayBlocked(waiting, outlasting);
    master.command("CLIENT", "UNPAUSE");
    assertThat(Waits.resultOf(waiting)).isOne();
    assertThat(master.command("GET", "waiting")).isEqualTo("1");
    assertThat(Waits.resultOf(outlasting)).isOne();
    assertThat(master.command("GET", "named")).isEqualTo("1");
  }

  private static Long increment(ApplicationContext context, String key) {
    return template(context).opsForValue().increment(key);
  }

  private static StringRedisTemplate template(ApplicationContext context) {
    return new StringRedisTemplate(context.getBean(RedisConnectionFactory.class));
  }
}
