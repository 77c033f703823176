package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.testing.RedisServers;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.ReactiveRedisTemplate;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.JedisClientConfig;

/** Checks the errors that stop an application with reactive code. */
class ReactiveStartupIT {
  private final RedisServers servers = RedisServers.open();
  private final ApplicationContextRunner application = ReactiveApplication.at(servers.start());

  record NeedsTemplate(ReactiveRedisTemplate<String, String> template) {}

  record NeedsLettuce(LettuceConnectionFactory factory) {}

  record NeedsOtherTemplate(ReactiveRedisTemplate<Long, Long> template) {}

  @AfterEach
  void stopServer() {
    servers.close();
  }

  @Test
  void anInvalidValueIsRejected() {
    application
        .withPropertyValues("jedis-failover.reactive=yes")
        .run(
            context ->
                assertThat(context)
                    .getFailure()
                    .hasMessageContaining(
                        "jedis-failover.reactive must be true or false, was 'yes'"));
  }

  @Test
  @SuppressWarnings("deprecation") // Applications still use this setting.
  void aCustomSocketFactoryIsRejected() {
    JedisClientConfig config =
        DefaultJedisClientConfig.builder()
            .ssl(true)
            .sslSocketFactory((SSLSocketFactory) SSLSocketFactory.getDefault())
            .build();
    application
        .withPropertyValues("jedis-failover.start-timeout=0")
        .withBean(
            JedisFailoverBuilderCustomizer.class, () -> builder -> builder.clientConfig(config))
        .run(
            context ->
                assertThat(context)
                    .getFailure()
                    .hasMessageContaining("cannot use a custom SSLSocketFactory"));
  }

  @Test
  void aMissingBeanGetsTheRemedyThatApplies() {
    assertThat(analysis(NeedsTemplate.class, "reactive=false").getAction())
        .startsWith("Set jedis-failover.reactive=true");
    assertThat(analysis(NeedsLettuce.class, "reactive=true").getAction())
        .startsWith("Inject RedisConnectionFactory");
    assertThat(analysis(NeedsOtherTemplate.class, "reactive=true")).isNull();
    assertThat(analysis(NeedsOtherTemplate.class, "enabled=false")).isNull();
  }

  private FailureAnalysis analysis(Class<?> bean, String setting) {
    AtomicReference<BeanFactory> beans = new AtomicReference<>();
    AtomicReference<Throwable> failure = new AtomicReference<>();
    application
        .withPropertyValues("jedis-failover." + setting)
        .withBean(bean)
        .withInitializer(context -> beans.set(context.getBeanFactory()))
        .run(context -> failure.set(context.getStartupFailure()));
    assertThat(failure.get()).isNotNull();
    return new MissingReactiveBeanFailureAnalyzer(beans.get()).analyze(failure.get());
  }
}
