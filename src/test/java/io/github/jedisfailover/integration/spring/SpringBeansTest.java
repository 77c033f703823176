package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.testing.Leaks;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import redis.clients.jedis.JedisClientConfig;

/** Which beans there are, and what becomes of Boot's own settings. No server is asked. */
@Tag("slow")
class SpringBeansTest {
  private static final ApplicationContextRunner SPRING_DATA =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(DataRedisAutoConfiguration.class));
  private static final ApplicationContextRunner OURS =
      SPRING_DATA
          .withConfiguration(AutoConfigurations.of(JedisFailoverAutoConfiguration.class))
          .withPropertyValues(
              "jedis-failover.client-name=beans", "jedis-failover.start-timeout=0ms");

  /** It reserves a port on which nothing listens. */
  private final Socket closed = new Socket();

  @AfterEach
  void noThreadIsLeft() throws IOException {
    closed.close();
    assertThat(Leaks.haThreads()).noneMatch(t -> t.startsWith("ha-beans"));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "url=redis://:secret@h:1,                null, secret, false",
    "url=redis://app:secret@h:1,             app,  secret, false",
    "url=rediss://h:1,                       null, null,   true",
    "username=app;password=secret,           app,  secret, false",
    "username=;password=,                    null, null,   false",
    "ssl.enabled=true,                       null, null,   true",
  })
  void connectsAsSpringDataWould(String settings, String user, String password, boolean tls) {
    SPRING_DATA
        .withPropertyValues(settings.replaceAll("(^|;)", "$1spring.data.redis.").split(";"))
        .run(
            context -> {
              JedisClientConfig config =
                  new SpringDataDefaults(
                          Binder.get(context.getEnvironment()), SpringDataDetails.in(context))
                      .connections(true);
              assertThat(String.valueOf(config.getUser())).isEqualTo(user);
              assertThat(String.valueOf(config.getPassword())).isEqualTo(password);
              assertThat(config.isSsl()).isEqualTo(tls);
            });
  }

  @Test
  void ofTwoClientsNoneIsChosenInSilence() throws IOException {
    closed.bind(new InetSocketAddress("127.0.0.1", 0));
    String node = "127.0.0.1:" + closed.getLocalPort();
    ApplicationContextRunner two =
        OURS.withPropertyValues("jedis-failover.nodes=" + node)
            .withBean("one", RedisFailover.class, () -> offline(node))
            .withBean("two", RedisFailover.class, () -> offline(node));
    two.run(
        context ->
            assertThat(context)
                .getFailure()
                .rootCause()
                .isInstanceOf(NoSuchBeanDefinitionException.class)
                .hasMessageContaining("RedisFailoverClient"));
    two.withBean(RedisConnectionFactory.class, () -> new JedisConnectionFactory())
        .run(context -> assertThat(context).hasNotFailed());
  }

  private static RedisFailover offline(String node) {
    return RedisFailover.builder()
        .clientName("beans")
        .nodes(node)
        .startTimeout(Duration.ZERO)
        .build();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "any.other=1                                  | down,out-of-service,degraded,up,unknown",
        "management.endpoint.health.status.order=down | down"
      })
  void degradedCountsUnlessTheApplicationHasAListOfItsOwn(String setting, String order) {
    try (ConfigurableApplicationContext context =
        new SpringApplicationBuilder(Empty.class)
            .web(WebApplicationType.NONE)
            .properties(setting) // those that count least
            .run("--spring.main.banner-mode=off")) {
      assertThat(context.getEnvironment().getProperty("management.endpoint.health.status.order"))
          .isEqualTo(order);
    }
  }

  static class Empty {}
}
