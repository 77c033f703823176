package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.FailoverSession;
import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.event.FailoverListener;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Waits;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.Advisor;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.StaticMethodMatcherPointcut;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanDefinitionHolder;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Role;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.data.redis.RedisConnectionFailureException;
import org.springframework.data.redis.connection.ReactiveRedisConnectionFactory;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.core.ReactiveStringRedisTemplate;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.listener.ChannelTopic;
import org.springframework.data.redis.listener.RedisMessageListenerContainer;
import org.springframework.session.SessionRepository;
import org.springframework.session.data.redis.config.annotation.web.http.RedisHttpSessionConfiguration;
import org.springframework.web.context.request.RequestScope;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPool;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisException;

/** Spring can proxy the library's beans, and everything that uses them still works. */
@Tag("spring")
class ProxiedBeansIT {
  private static final Queue<String> ADVISED = new ConcurrentLinkedQueue<>();
  private static final AtomicInteger DATABASE = new AtomicInteger();
  private static RedisServers servers;
  private static RedisGroup group;

  private final ReplacingScope scope = new ReplacingScope();

  @BeforeAll
  static void start() {
    servers = RedisServers.open();
    group = servers.group(1);
  }

  @AfterAll
  static void stop() {
    servers.close();
  }

  @AfterEach
  void reset() {
    scope.replace();
    DATABASE.set(0);
  }

  private static String uri() {
    return "redis+failover://%s,%s?staticNodes=true"
        .formatted(group.master().address(), group.replicas().get(0).address());
  }

  private ApplicationContextRunner application(Class<?>... configurations) {
    return new ApplicationContextRunner()
        .withInitializer(
            context -> context.getBeanFactory().registerScope(ReplacingScope.NAME, scope))
        .withUserConfiguration(configurations)
        .withUserConfiguration(
            Caching.class, RedisHttpSessionConfiguration.class, SpringBootTestIT.Application.class)
        .withPropertyValues("jedis-failover.uri=" + uri(), "spring.cache.type=redis");
  }

  @ParameterizedTest(name = "subclasses: {0}")
  @ValueSource(booleans = {true, false})
  void anAspectOnTheFactorySeesTemplatesCachesAndSessions(boolean subclasses) {
    application(AspectOnFactories.class)
        .withPropertyValues(
            "spring.aop.proxy-target-class=" + subclasses, "jedis-failover.reactive=true")
        .run(
            context -> {
              assertWorks(context);
              List<Runnable> users =
                  List.of(
                      () -> context.getBean(StringRedisTemplate.class).hasKey("key"),
                      () -> cache(context).get("key"),
                      () -> context.getBean(SessionRepository.class).findById("id"),
                      () -> reactiveGet(context));
              for (Runnable user : users) {
                ADVISED.clear();
                user.run();
                assertThat(ADVISED).anyMatch(method -> method.matches("get.*Connection"));
              }
            });
  }

  @Test
  void aspectsMayAdviseEveryMethodOfTheClientsAndClosingReachesThem() {
    application(AspectOnClients.class)
        .withPropertyValues("jedis-failover.reactive=true", "jedis-failover.database=2")
        .run(
            context -> {
              RedisFailoverClient client = context.getBean(RedisFailoverClient.class);
              JedisFailoverPool pool = context.getBean(JedisFailoverPool.class);
              assertThat(List.of(client, pool, context.getBean(RedisFailover.class)))
                  .allMatch(AopUtils::isCglibProxy);
              assertWorks(context);
              assertThat(reactiveGet(context)).isEqualTo("value");
              assertThat(context.getBean(FailoverConnectionFactory.class).getPort())
                  .isEqualTo(group.master().port());
              try (Jedis jedis = pool.getResource()) {
                assertThat(jedis.ping()).isEqualTo("PONG");
              }
              assertThat(pool.getNumActive()).isZero();

              pool.close();
              client.close();
              assertThatThrownBy(pool::getResource).isInstanceOf(JedisException.class);
              assertThat(client.isClosed()).isTrue();
            });
  }

  @Test
  void aListenerMayInjectTheClientLazily() {
    application(LazyUsers.class)
        .run(
            context -> {
              assertWorks(context);
              LazyListener listener = context.getBean(LazyListener.class);
              assertThat(listener.client().session().get("key")).isEqualTo("value");
              try (RedisConnection connection = listener.factory().getConnection()) {
                assertThat(connection.execute("PING")).isNotNull();
              }
              assertThat(listener.factory().getPort()).isEqualTo(group.master().port());
            });
  }

  @Test
  void aFactoryOverARequestScopedSessionStartsOutsideARequest() {
    application(SessionPerRequest.class).run(context -> assertThat(context).hasNotFailed());
  }

  @ParameterizedTest
  @ValueSource(classes = {ScopedClient.class, ScopedPair.class, ScopedFactory.class})
  void everythingUsesTheClientThatReplacesAScopedOne(Class<?> scoped) {
    application(scoped)
        .run(
            context -> {
              assertWorks(context);
              var first = context.getBean(RedisFailoverClient.class).failingFast();

              DATABASE.set(1);
              scope.replace();
              assertThatThrownBy(first::ping).hasMessageContaining("closed");
              assertThat(context.getBean(RedisFailoverClient.class).database()).isOne();
              assertWorks(context);
              assertThat(context.getBean(JedisFailoverHealthIndicator.class).health().getStatus())
                  .isNotEqualTo(Status.DOWN);
            });
  }

  @Test
  void listenersAndReactiveCallsContinueWithTheNextClient() {
    application(ScopedClient.class, Listening.class)
        .withPropertyValues("jedis-failover.reactive=true")
        .run(
            context -> {
              assertWorks(context);
              assertThat(reactiveGet(context)).isEqualTo("value");

              DATABASE.set(-1); // The next clients fail to start.
              scope.replace();
              assertThatThrownBy(() -> context.getBean(StringRedisTemplate.class).hasKey("key"))
                  .isInstanceOf(RedisConnectionFailureException.class)
                  .hasMessageContaining("wrong database");
              Listening listening = context.getBean(Listening.class);
              await().until(() -> listening.failures.get() > 1);
              DATABASE.set(0);
              await()
                  .until(
                      () -> {
                        group.master().command("PUBLISH", "news", "text");
                        return listening.messages.get() > 0;
                      });
              await().ignoreExceptions().until(() -> "value".equals(reactiveGet(context)));
            });
  }

  @Test
  @SuppressWarnings("deprecation") // Jedis 8 has deprecated JedisPool.
  void listenersContinueIfTheRefreshFirstClosesAPoolWithABorrower() {
    application(ScopedClient.class, Listening.class)
        .run(
            context -> {
              Listening listening = context.getBean(Listening.class);
              JedisPool pool = context.getBean(RedisFailoverClient.class).asPool();
              try (Jedis borrowed = pool.getResource()) {
                pool.close();
                await().until(() -> listening.failures.get() > 0);
                assertThat(borrowed.ping()).isEqualTo("PONG");
              }

              scope.replace();

              await()
                  .until(
                      () -> {
                        group.master().command("PUBLISH", "news", "text");
                        return listening.messages.get() > 0;
                      });
            });
  }

  @Test
  void theNextClientConfirmsAReactiveWrite() {
    application(ScopedClient.class)
        .withPropertyValues("jedis-failover.reactive=true")
        .run(
            context -> {
              var values = context.getBean(ReactiveStringRedisTemplate.class).opsForValue();
              values.set("key", "value").block();
              List<RedisNode> replicas = group.replicas();
              replicas.forEach(node -> node.command("CLIENT", "PAUSE", "60000", "WRITE"));
              CompletableFuture<Long> write = values.increment("confirmed").toFuture();
              assertThat(values.get("confirmed").block()).isEqualTo("1");

              scope.replace();

              assertThat(reactiveGet(context)).isEqualTo("value");
              await().during(Duration.ofMillis(500)).until(() -> !write.isDone());
              replicas.forEach(node -> node.command("CLIENT", "UNPAUSE"));
              assertThat(Waits.resultOf(write)).isOne();
            });
  }

  @Test
  void theAutoConfiguredSuccessorStartsDuringAnOutage() {
    RedisNode server = servers.start();
    application(ScopedAutoConfiguration.class)
        .withPropertyValues(
            "jedis-failover.uri=redis+failover://"
                + server.address()
                + "?staticNodes=true&startTimeout=3s")
        .run(
            context -> {
              StringRedisTemplate template = context.getBean(StringRedisTemplate.class);
              template.opsForValue().set("key", "value");
              server.kill();
              scope.replace();

              template.getRequiredConnectionFactory().getConnection().close();
              server.start();
              assertThat(template.opsForValue().increment("n")).isOne();
            });
  }

  @Test
  void reactiveCallsDoNotStayInTheFormerDatabase() {
    application(ScopedClient.class)
        .withPropertyValues("jedis-failover.reactive=true", "spring.data.redis.timeout=1s")
        .run(
            context -> {
              DATABASE.set(1);
              scope.replace();

              var jobs = context.getBean(ReactiveStringRedisTemplate.class).opsForList();
              assertThatThrownBy(
                      () -> jobs.leftPop("jobs", Duration.ofSeconds(1)).block(Waits.DEFAULT))
                  .hasStackTraceContaining("cannot move from database 0 to 1");
            });
  }

  /** Templates may use replicas, but caches and sessions read from the master. */
  private static void assertWorks(ApplicationContext context) {
    RedisFailoverClient client = context.getBean(RedisFailoverClient.class);
    StringRedisTemplate template = context.getBean(StringRedisTemplate.class);
    client.flushAll();
    template.opsForValue().set("key", "value");
    assertThat(client.get("key")).isEqualTo("value");
    try (RedisConnection connection = template.getRequiredConnectionFactory().getConnection()) {
      assertThat(connection.execute("DBSIZE")).isEqualTo(1L);
    }
    cache(context).putIfAbsent("key", "cached");
    assertThat(client.exists("things::key")).isTrue();
    await().until(() -> group.replicas().get(0).isInSyncWith(group.master().address()));
    long reads = group.master().calls("get") + group.master().calls("hgetall");
    for (int i = 0; i < 10; i++) {
      assertThat(cache(context).get("key", String.class)).isEqualTo("cached");
      context.getBean(SessionRepository.class).findById("id");
    }
    assertThat(group.master().calls("get") + group.master().calls("hgetall")).isEqualTo(reads + 20);
  }

  private static Cache cache(ApplicationContext context) {
    return context.getBean(CacheManager.class).getCache("things");
  }

  private static String reactiveGet(ApplicationContext context) {
    var values = context.getBean(ReactiveStringRedisTemplate.class).opsForValue();
    return values.get("key").block(Waits.DEFAULT);
  }

  private static Advisor advisor(Class<?>... types) {
    StaticMethodMatcherPointcut pointcut =
        new StaticMethodMatcherPointcut() {
          @Override
          public boolean matches(Method method, Class<?> target) {
            return List.of(types).stream().anyMatch(type -> type.isAssignableFrom(target));
          }
        };
    MethodInterceptor record =
        call -> {
          ADVISED.add(call.getMethod().getName());
          return call.proceed();
        };
    return new DefaultPointcutAdvisor(pointcut, record);
  }

  private static DefaultJedisClientConfig database() {
    if (DATABASE.get() < 0) {
      throw new IllegalArgumentException("wrong database");
    }
    return DefaultJedisClientConfig.builder().database(DATABASE.get()).build();
  }

  @EnableCaching
  static class Caching {}

  static class AspectOnFactories {
    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static Advisor onFactories() {
      return advisor(RedisConnectionFactory.class, ReactiveRedisConnectionFactory.class);
    }
  }

  static class AspectOnClients {
    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static Advisor onClients() {
      return advisor(UnifiedJedis.class, RedisFailover.class, JedisFailoverPool.class);
    }

    @Bean
    JedisFailoverPool pool() {
      return JedisFailoverPool.builder().uri(uri()).clientName("pool").build();
    }
  }

  record LazyListener(RedisFailoverClient client, FailoverConnectionFactory factory)
      implements FailoverListener {}

  static class LazyUsers {
    @Bean
    LazyListener listener(@Lazy RedisFailoverClient client) {
      FailoverConnectionFactory factory = new FailoverConnectionFactory(client);
      factory.afterPropertiesSet(); // The client does not exist before its listeners.
      return new LazyListener(client, factory);
    }
  }

  static class SessionPerRequest {
    @Bean
    static BeanFactoryPostProcessor requests() {
      return beans -> beans.registerScope("request", new RequestScope());
    }

    @Bean
    @Scope(value = "request", proxyMode = ScopedProxyMode.TARGET_CLASS)
    FailoverSession session(RedisFailoverClient client) {
      return client.session();
    }

    @Bean
    RedisConnectionFactory factory(FailoverSession session) {
      return new FailoverConnectionFactory(session);
    }
  }

  static class ScopedClient {
    @Bean
    @Scope(value = ReplacingScope.NAME, proxyMode = ScopedProxyMode.TARGET_CLASS)
    RedisFailoverClient client() {
      return RedisFailoverClient.builder().clientConfig(database()).uri(uri()).build();
    }
  }

  static class ScopedPair {
    @Bean
    @Scope(value = ReplacingScope.NAME, proxyMode = ScopedProxyMode.TARGET_CLASS)
    RedisFailover failover() {
      return RedisFailover.builder().clientConfig(database()).uri(uri()).build();
    }
  }

  static class ScopedFactory extends ScopedClient {
    @Bean
    @Scope(value = ReplacingScope.NAME, proxyMode = ScopedProxyMode.TARGET_CLASS)
    RedisConnectionFactory factory(RedisFailoverClient client) {
      return new FailoverConnectionFactory(client);
    }
  }

  /** Changes the definition as Spring Cloud's {@code extra-refreshable} does. */
  static class ScopedAutoConfiguration {
    @Bean
    static BeanFactoryPostProcessor scoping() {
      return beans -> {
        BeanDefinition definition = beans.getBeanDefinition("redisFailover");
        definition.setScope(ReplacingScope.NAME);
        var registry = (BeanDefinitionRegistry) beans;
        var holder = new BeanDefinitionHolder(definition, "redisFailover");
        registry.removeBeanDefinition("redisFailover");
        registry.registerBeanDefinition(
            "redisFailover",
            ScopedProxyUtils.createScopedProxy(holder, registry, true).getBeanDefinition());
      };
    }
  }

  static class Listening {
    final AtomicInteger messages = new AtomicInteger();
    final AtomicInteger failures = new AtomicInteger();

    @Bean
    RedisMessageListenerContainer news(RedisConnectionFactory factory) {
      RedisMessageListenerContainer container = new RedisMessageListenerContainer();
      container.setConnectionFactory(factory);
      container.setRecoveryBackoff(
          () ->
              () -> {
                failures.incrementAndGet();
                return 100;
              });
      container.addMessageListener(
          (message, pattern) -> messages.incrementAndGet(), ChannelTopic.of("news"));
      return container;
    }
  }
}
