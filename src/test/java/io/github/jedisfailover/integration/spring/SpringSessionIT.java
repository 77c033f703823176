package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisServers;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.session.SessionRepository;
import org.springframework.session.data.redis.RedisIndexedSessionRepository;
import org.springframework.session.data.redis.config.annotation.SpringSessionRedisConnectionFactory;
import org.springframework.session.data.redis.config.annotation.web.http.RedisHttpSessionConfiguration;
import org.springframework.session.data.redis.config.annotation.web.http.RedisIndexedHttpSessionConfiguration;

/** Covers which connection factory Spring Session gets. */
class SpringSessionIT {
  private static RedisServers servers;
  private static RedisGroup group;

  @BeforeAll
  static void start() {
    servers = RedisServers.open();
    group = servers.group(1);
  }

  @AfterAll
  static void stop() {
    servers.close();
  }

  private static ApplicationContextRunner application(Class<?>... configurations) {
    return new ApplicationContextRunner()
        .withUserConfiguration(configurations)
        .withUserConfiguration(SpringBootTestIT.Application.class)
        .withPropertyValues(
            "jedis-failover.nodes="
                + group.master().address()
                + ","
                + group.replicas().get(0).address(),
            "jedis-failover.static-nodes=true",
            "jedis-failover.read-from=replica");
  }

  @ParameterizedTest
  @ValueSource(
      classes = {RedisHttpSessionConfiguration.class, RedisIndexedHttpSessionConfiguration.class})
  void onlySessionsAreReadFromTheMaster(Class<?> sessions) {
    application(sessions)
        .run(
            context -> {
              assertThat(context).hasSingleBean(RedisConnectionFactory.class);
              assertThat(masterReadsOfALookup(context)).isOne();
              context.getBean(StringRedisTemplate.class).opsForValue().get("k");
              assertThat(group.master().calls("get")).isZero();
            });
  }

  @Test
  void theClientSideCacheServesNoSession() {
    application(RedisHttpSessionConfiguration.class)
        .withPropertyValues("jedis-failover.cache.enabled=true", "jedis-failover.read-from=")
        .run(
            context -> {
              for (int i = 0; i < 20; i++) {
                assertThat(masterReadsOfALookup(context)).isOne();
              }
            });
  }

  @ParameterizedTest
  @ValueSource(classes = {SecondFactory.class, OnlyFactory.class})
  void theApplicationsFactoryIsKept(Class<?> factory) {
    application(RedisHttpSessionConfiguration.class, factory)
        .run(context -> assertThat(masterReadsOfALookup(context)).isZero());
  }

  @Test
  void sessionEventsComeFromTheConfiguredDatabase() {
    application(RedisIndexedHttpSessionConfiguration.class)
        .withPropertyValues("jedis-failover.database=3")
        .run(
            context ->
                assertThat(
                        context
                            .getBean(RedisIndexedSessionRepository.class)
                            .getSessionExpiredChannel())
                    .isEqualTo("__keyevent@3__:expired"));
  }

  private static long masterReadsOfALookup(ApplicationContext context) {
    long before = group.master().calls("hgetall");
    context.getBean(SessionRepository.class).findById("id");
    return group.master().calls("hgetall") - before;
  }

  static class SecondFactory {
    @Bean(defaultCandidate = false)
    @SpringSessionRedisConnectionFactory
    RedisConnectionFactory sessions(RedisFailoverClient client) {
      return new FailoverConnectionFactory(client);
    }
  }

  static class OnlyFactory {
    @Bean
    @SpringSessionRedisConnectionFactory
    RedisConnectionFactory sessions(RedisFailoverClient client) {
      return new FailoverConnectionFactory(client);
    }
  }
}
