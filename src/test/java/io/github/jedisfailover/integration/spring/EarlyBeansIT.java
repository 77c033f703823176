package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.LogLines;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;
import org.springframework.data.redis.listener.ChannelTopic;
import org.springframework.data.redis.listener.RedisMessageListenerContainer;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/** The corrections and warnings reach the beans that an application's post-processor needs. */
class EarlyBeansIT {
  record Scanner(List<Object> needed) implements BeanPostProcessor, Ordered {
    @Override
    public int getOrder() {
      return HIGHEST_PRECEDENCE;
    }
  }

  static class Application {
    final Queue<String> received = new ConcurrentLinkedQueue<>();

    @Bean
    static Scanner scanner(
        StringRedisTemplate redis,
        RedisMessageListenerContainer container,
        LettuceConnectionFactory fixed) {
      return new Scanner(List.of(redis, container, fixed));
    }

    @Bean
    FailoverConnectionFactory ours(RedisFailoverClient client) {
      return new FailoverConnectionFactory(client);
    }

    @Bean
    StringRedisTemplate redis(FailoverConnectionFactory factory) {
      return new StringRedisTemplate(factory);
    }

    @Bean
    LettuceConnectionFactory fixed(Environment environment) {
      return new LettuceConnectionFactory(
          "127.0.0.1", environment.getRequiredProperty("port", int.class));
    }

    @Bean
    ThreadPoolTaskExecutor oneThread() {
      return new ThreadPoolTaskExecutor();
    }

    @Bean
    RedisMessageListenerContainer container(
        FailoverConnectionFactory factory, ThreadPoolTaskExecutor oneThread) {
      RedisMessageListenerContainer container = new RedisMessageListenerContainer();
      container.setConnectionFactory(factory);
      container.setTaskExecutor(oneThread);
      container.setMaxSubscriptionRegistrationWaitingTime(60_000);
      container.addMessageListener(
          (message, pattern) -> received.add(message.toString()), new ChannelTopic("news"));
      return container;
    }
  }

  @Test
  void earlyBeansAreCorrectedAndReported() {
    try (RedisServers servers = RedisServers.open();
        LogLines log = LogLines.from(Level.WARN)) {
      RedisGroup group = servers.group(1);
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  JedisFailoverAutoConfiguration.class, SpringDataBeansAutoConfiguration.class))
          .withUserConfiguration(Application.class)
          .withPropertyValues(
              "jedis-failover.nodes=" + StringUtils.arrayToCommaDelimitedString(group.addresses()),
              "jedis-failover.static-nodes=true",
              "port=" + group.master().port())
          .run(
              context -> {
                StringRedisTemplate redis = context.getBean(StringRedisTemplate.class);
                Object number = redis.execute(RedisScript.of("return '7'", Long.class), List.of());
                assertThat(number).isEqualTo(7L);
                redis.convertAndSend("news", "text");
                await().until(() -> context.getBean(Application.class).received.contains("text"));
              });

      assertThat(log.with("'fixed'")).hasSize(1);
    }
  }

  /** Spring orders post-processors by the declared types of their methods. */
  @Test
  void everyPostProcessorOfTheLibraryIsEarly() {
    ClassLoader loader = getClass().getClassLoader();
    List<Method> processors =
        ImportCandidates.load(AutoConfiguration.class, loader).getCandidates().stream()
            .filter(name -> name.startsWith(getClass().getPackageName()))
            .<Class<?>>map(name -> ClassUtils.resolveClassName(name, loader))
            .flatMap(type -> Stream.concat(Stream.of(type), Stream.of(type.getDeclaredClasses())))
            .flatMap(type -> Stream.of(type.getDeclaredMethods()))
            .filter(method -> BeanPostProcessor.class.isAssignableFrom(method.getReturnType()))
            .toList();

    assertThat(processors)
        .hasSizeGreaterThan(8)
        .allMatch(method -> EarlyPostProcessor.class.isAssignableFrom(method.getReturnType()));
  }
}
