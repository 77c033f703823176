package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Callers;
import io.github.jedisfailover.acceptance.fixture.HandFedSource;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Waits;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.target.AbstractLazyCreationTargetSource;
import org.springframework.aop.target.HotSwappableTargetSource;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.data.redis.connection.MessageListener;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.listener.ChannelTopic;
import org.springframework.data.redis.listener.PatternTopic;
import org.springframework.data.redis.listener.RedisMessageListenerContainer;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;
import org.springframework.util.ClassUtils;

/** Checks that the listeners of a container bean receive their messages with any task executor. */
class ListenerContainerIT {
  private static RedisServers servers;
  private static RedisNode node;

  private final HandFedSource source = HandFedSource.of(node);
  private final RedisFailoverClient client =
      RedisFailoverClient.builder().nodes(node.address()).source(source).build();
  private final FailoverConnectionFactory factory = new FailoverConnectionFactory(client);
  private final CustomizableThreadFactory threads = new CustomizableThreadFactory("tasks-");
  private final ExecutorService tasks = Executors.newSingleThreadExecutor(threads);
  private final List<String> received = new CopyOnWriteArrayList<>();
  private final MessageListener listener =
      (message, pattern) -> received.add(new String(message.getBody(), StandardCharsets.UTF_8));

  @BeforeAll
  static void start() {
    servers = RedisServers.open();
    node = servers.start();
  }

  @AfterAll
  static void stop() {
    servers.close();
  }

  @AfterEach
  void close() {
    client.close();
    tasks.shutdownNow();
    await().until(() -> subscribers().isEmpty());
  }

  private ApplicationContextRunner application(
      RedisConnectionFactory connections, Consumer<RedisMessageListenerContainer> more) {
    RedisMessageListenerContainer container = new RedisMessageListenerContainer();
    container.setConnectionFactory(connections);
    container.setTaskExecutor(tasks);
    container.setMaxSubscriptionRegistrationWaitingTime(Waits.DEFAULT.toMillis());
    container.addMessageListener(listener, List.of(ChannelTopic.of("news"), PatternTopic.of("p*")));
    more.accept(container);
    Class<?>[] registered =
        ImportCandidates.load(AutoConfiguration.class, null).getCandidates().stream()
            .filter(name -> name.endsWith(".SpringDataBeansAutoConfiguration"))
            .map(name -> ClassUtils.resolveClassName(name, null))
            .toArray(Class<?>[]::new);
    return new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(registered))
        .withBean("prices", RedisMessageListenerContainer.class, () -> container);
  }

  /** Returns the threads in which a container's subscription runs or recovers. */
  private static List<Thread> subscribers() {
    return Thread.getAllStackTraces().entrySet().stream()
        .filter(thread -> List.of(thread.getValue()).toString().contains("BlockingSubscriber"))
        .map(thread -> thread.getKey())
        .toList();
  }

  private void assertReceives() {
    node.command("PUBLISH", "news", "1");
    node.command("PUBLISH", "pattern", "2");
    await().untilAsserted(() -> assertThat(received).containsExactly("1", "2"));
  }

  private static <T> T lazy(Class<T> type, Supplier<T> target) {
    return ProxyFactory.getProxy(
        type,
        new AbstractLazyCreationTargetSource() {
          @Override
          protected Object createObject() {
            return target.get();
          }
        });
  }

  @Test
  void listenersKeepTheContextOfATaskDecorator() {
    ThreadLocal<String> tenant = new ThreadLocal<>();
    SimpleAsyncTaskExecutor executor = new SimpleAsyncTaskExecutor();
    executor.setTaskDecorator(
        task -> {
          String submitter = tenant.get();
          return () -> {
            tenant.set(submitter);
            task.run();
          };
        });
    tenant.set("first");
    application(
            factory,
            container -> {
              container.setTaskExecutor(executor);
              container.addMessageListener(
                  (message, pattern) -> received.add(tenant.get()), ChannelTopic.of("who"));
            })
        .run(
            context -> {
              node.command("PUBLISH", "who", "");
              await().untilAsserted(() -> assertThat(received).containsExactly("first"));
            });
  }

  @ParameterizedTest
  @ValueSource(strings = {"plain", "advised", "lazy", "derived"})
  void oneThreadIsEnough(String kind) {
    RedisConnectionFactory connections =
        switch (kind) {
          case "advised" -> (RedisConnectionFactory) new ProxyFactory(factory).getProxy();
          case "lazy" -> lazy(RedisConnectionFactory.class, () -> factory);
          case "derived" -> DerivedFactory.atMaster(factory);
          default -> factory;
        };
    application(connections, container -> {}).run(context -> assertReceives());
  }

  @Test
  void aLazyFactoryIsNotCreatedBeforeTheContainerStarts() {
    Supplier<RedisConnectionFactory> never =
        () -> {
          throw new IllegalStateException("too early");
        };
    application(
            lazy(RedisConnectionFactory.class, never),
            container -> container.removeMessageListener(listener))
        .run(context -> assertThat(context).hasNotFailed());
  }

  @Test
  void aBusyExecutorDoesNotKeepTheContainerFromStarting() {
    CountDownLatch started = new CountDownLatch(1);
    tasks.submit(() -> Waits.opens(started));
    application(factory, container -> {})
        .run(
            context -> {
              started.countDown();
              assertReceives();
            });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theThreadKeepsTheJvmAliveOnlyIfTheExecutorWould(boolean daemon) throws Exception {
    threads.setDaemon(daemon);
    tasks.submit(() -> {}).get();
    application(factory, container -> {})
        .run(
            context -> {
              assertThat(subscribers()).singleElement().matches(t -> t.isDaemon() == daemon);
              assertReceives();
            });
  }

  @Test
  void anExplicitSubscriptionExecutorStaysEvenIfItIsTheTaskExecutor() {
    application(factory, container -> container.setSubscriptionExecutor(tasks))
        .run(context -> assertSubscribesOnTheTaskExecutor());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aContainerOnAnotherFactoryIsUnchanged(boolean lazy) {
    JedisConnectionFactory other =
        new JedisConnectionFactory(
            new RedisStandaloneConfiguration(node.address().host(), node.port()));
    other.afterPropertiesSet();
    try {
      application(lazy ? lazy(RedisConnectionFactory.class, () -> other) : other, container -> {})
          .run(context -> assertSubscribesOnTheTaskExecutor());
    } finally {
      other.destroy();
    }
  }

  private static void assertSubscribesOnTheTaskExecutor() {
    assertThat(subscribers()).map(Thread::getName).containsExactly("tasks-1");
  }

  @Test
  void theShutdownEndsAThreadThatWaitsToRecover() {
    ProxyFactory replaceable = new ProxyFactory();
    replaceable.setProxyTargetClass(true);
    replaceable.setTargetSource(new HotSwappableTargetSource(client));
    application(
            new FailoverConnectionFactory((RedisFailoverClient) replaceable.getProxy()),
            container -> container.setRecoveryInterval(Waits.NEVER_EXPIRES.toMillis()))
        .run(
            context -> {
              Thread subscriber = subscribers().get(0);
              client.close();
              await().until(() -> List.of(subscriber.getStackTrace()).toString().contains("sleep"));
              context
                  .getBean(RedisMessageListenerContainer.class)
                  .setMaxSubscriptionRegistrationWaitingTime(1);
            });
    await().until(() -> subscribers().isEmpty());
  }

  @Test
  void aUserWhoConnectsAndLeavesDuringAnOutageDoesNotHang() {
    application(factory, container -> {})
        .run(
            context -> {
              var container = context.getBean(RedisMessageListenerContainer.class);
              source.say(List.of());
              await().until(() -> node.command("PUBLISH", "news", "x").equals(0L));
              MessageListener user = (message, pattern) -> {};
              try (Callers callers = new Callers()) {
                Future<?> request =
                    callers.submit(
                        () -> container.addMessageListener(user, ChannelTopic.of("user")));
                callers.stayBlocked(request);
                container.removeMessageListener(user);
                Waits.resultOf(request);
              }
            });
  }

  @ParameterizedTest
  @ValueSource(strings = {"subscriptionExecutor", "taskExecutor"})
  void aNativeImageCanReadTheExecutors(String field) {
    RuntimeHints hints = new RuntimeHints();
    new SpringHints().registerHints(hints, getClass().getClassLoader());
    assertThat(hints.reflection().getTypeHint(RedisMessageListenerContainer.class).fields())
        .anyMatch(hint -> hint.getName().equals(field));
  }
}
