package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.FailoverBuilder;
import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.event.FailoverEvent;
import io.github.jedisfailover.event.FailoverListener;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.testing.Leaks;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.Readiness;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.NeedsVirtualThreads;
import io.github.jedisfailover.testsupport.TlsAccess;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.task.AsyncTaskExecutor;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.annotation.RedisListener;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.core.RedisOperations;
import org.springframework.data.redis.core.ScanOptions;
import org.springframework.data.redis.core.SessionCallback;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;

/** Spring Data over the auto-configured client, on real servers. */
class SpringDataIT {
  private static final int CALLERS = 200;

  private static RedisServers servers;
  private static RedisGroup group;
  private static LocalMonitors monitors;

  @BeforeAll
  static void start() {
    servers = RedisServers.open();
    group = servers.group(2);
    monitors = Readiness.await(group, LocalMonitors.start(servers, group, Duration.ofSeconds(1)));
    monitors.awaitAgreement(group, group.master());
  }

  @AfterAll
  static void stop() {
    monitors.close();
    servers.close();
  }

  @AfterEach
  void theClientIsGone() {
    await("no thread of a client is left")
        .until(() -> Leaks.haThreads().stream().noneMatch(t -> t.startsWith("ha-shop-")));
  }

  private static ApplicationContextRunner runner() {
    return bare()
        .withPropertyValues(
            "jedis-failover.nodes=" + texts(Arrays.asList(group.addresses())),
            "jedis-failover.monitors=" + texts(monitors.addresses()),
            "jedis-failover.down-after=1s");
  }

  private static ApplicationContextRunner bare() {
    return new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                JedisVersionAutoConfiguration.class,
                JedisFailoverAutoConfiguration.class,
                JedisFailoverHealthAutoConfiguration.class,
                JedisFailoverMetricsAutoConfiguration.class,
                DataRedisAutoConfiguration.class))
        .withPropertyValues("jedis-failover.client-name=shop");
  }

  private static String texts(List<NodeAddress> addresses) {
    return addresses.stream().map(NodeAddress::toString).collect(Collectors.joining(","));
  }

  @Test
  void templatesRoutePipelineTransactAndScan() {
    runner()
        .withPropertyValues(
            "spring.data.redis.database=3",
            "spring.data.redis.client-name=shop-connection",
            "spring.data.redis.timeout=3s")
        .run(
            context -> {
              assertThat(context).hasSingleBean(RedisConnectionFactory.class);
              StringRedisTemplate redis = context.getBean(StringRedisTemplate.class);
              redis.opsForValue().set("spring:a", "1");
              group.awaitReplicated();
              redis.opsForValue().get("spring:a"); // tells how far the master is
              long before = readsOnReplicas();
              assertThat(redis.opsForValue().get("spring:a")).isEqualTo("1");
              assertThat(readsOnReplicas()).as("reads on replicas").isEqualTo(before + 1);

              assertThat(pipelined(redis)).containsExactly(true, 5L, "1");
              assertThat(watched(redis)).containsExactly(true, 6L);
              assertThat(scanned(redis, "spring:*")).contains("spring:a", "spring:n");
              assertThat(redis.hasKey("spring:none")).isFalse();

              RedisFailoverClient client = context.getBean(RedisFailoverClient.class);
              assertThat(client.settings().socketTimeout()).isEqualTo(Duration.ofSeconds(3));
              assertThat(group.master().command("CLIENT", "LIST").toString())
                  .contains("name=shop-connection")
                  .contains("db=3");
            });
  }

  private static long readsOnReplicas() {
    return group.replicas().stream().mapToLong(r -> r.calls("get")).sum();
  }

  private static List<Object> pipelined(StringRedisTemplate redis) {
    redis.delete("spring:n");
    return redis.executePipelined(
        new SessionCallback<Object>() {
          @Override
          @SuppressWarnings("unchecked")
          public <K, V> Object execute(RedisOperations<K, V> operations) {
            RedisOperations<String, String> commands = (RedisOperations<String, String>) operations;
            commands.opsForValue().set("spring:p", "x");
            commands.opsForValue().increment("spring:n", 5);
            commands.opsForValue().get("spring:a");
            return null;
          }
        });
  }

  private static List<Object> watched(StringRedisTemplate redis) {
    return redis.execute(
        new SessionCallback<List<Object>>() {
          @Override
          @SuppressWarnings("unchecked")
          public <K, V> List<Object> execute(RedisOperations<K, V> operations)
              throws DataAccessException {
            RedisOperations<String, String> commands = (RedisOperations<String, String>) operations;
            commands.watch("spring:n");
            commands.multi();
            commands.opsForValue().set("spring:t", "y");
            commands.opsForValue().increment("spring:n");
            return commands.exec();
          }
        });
  }

  private static List<String> scanned(StringRedisTemplate redis, String pattern) {
    try (Stream<String> keys =
        redis.scan(ScanOptions.scanOptions().match(pattern).count(2).build()).stream()) {
      return keys.toList();
    }
  }

  @Test
  void templatesTakePartInTransactionsOfSpring() {
    runner()
        .run(
            context -> {
              StringRedisTemplate redis =
                  new StringRedisTemplate(context.getBean(RedisConnectionFactory.class));
              redis.setEnableTransactionSupport(true);
              TransactionTemplate transaction = new TransactionTemplate(new NoOtherResource());
              redis.delete(List.of("spring:u", "spring:v"));

              for (int i = 0; i < 20; i++) { // more than there are connections
                transaction.executeWithoutResult(
                    status -> {
                      redis.opsForValue().increment("spring:u");
                      assertThat(redis.hasKey("spring:v")).as("reads are not queued").isFalse();
                      redis.opsForValue().increment("spring:u");
                    });
                transaction.executeWithoutResult(
                    status -> {
                      redis.opsForValue().set("spring:v", "never");
                      status.setRollbackOnly();
                    });
              }

              assertThat(group.master().command("GET", "spring:u")).isEqualTo("40");
              assertThat(group.master().command("GET", "spring:v")).isNull();
            });
  }

  /** A transaction manager that has nothing to commit itself. */
  private static final class NoOtherResource extends AbstractPlatformTransactionManager {
    private static final long serialVersionUID = 1L;

    @Override
    protected Object doGetTransaction() {
      return this;
    }

    @Override
    protected void doBegin(Object transaction, TransactionDefinition definition) {}

    @Override
    protected void doCommit(DefaultTransactionStatus status) {}

    @Override
    protected void doRollback(DefaultTransactionStatus status) {}
  }

  @Test
  void listenersAndCallsGoOnThroughTheDeathOfTheMaster() {
    goOnThroughTheDeathOfTheMaster(runner(), "Thread[");
  }

  @Test
  @NeedsVirtualThreads
  void listenersAndCallsOnVirtualThreadsGoOnToo() {
    goOnThroughTheDeathOfTheMaster(
        runner().withPropertyValues("spring.threads.virtual.enabled=true"), "VirtualThread[");
  }

  private static void goOnThroughTheDeathOfTheMaster(
      ApplicationContextRunner runner, String threads) {
    SwitchListener switches = new SwitchListener();
    runner
        .withConfiguration(AutoConfigurations.of(TaskExecutionAutoConfiguration.class))
        .withBean(News.class)
        .withBean(FailoverListener.class, () -> switches)
        .run(
            context -> {
              StringRedisTemplate redis = context.getBean(StringRedisTemplate.class);
              News news = context.getBean(News.class);
              AsyncTaskExecutor callers = context.getBean(AsyncTaskExecutor.class);
              hears(redis, news, "before");
              redis.delete("spring:callers");

              RedisNode old = group.master();
              old.kill();
              List<Future<String>> calls =
                  Stream.generate(() -> callers.submit(() -> push(redis))).limit(CALLERS).toList();
              for (Future<String> call : calls) { // each waits for the next master
                assertThat(Waits.resultOf(call)).startsWith(threads);
              }

              assertThat(redis.opsForList().size("spring:callers")).isEqualTo(CALLERS);
              hears(redis, news, "after");
              assertThat(news.heard.values()).allMatch(thread -> thread.startsWith(threads));
              await("listeners are beans").until(() -> !switches.masters.isEmpty());
              HealthIndicator health = context.getBean(HealthIndicator.class);
              assertThat(health.health().getStatus())
                  .isIn(Status.UP, JedisFailoverHealthIndicator.DEGRADED);
              assertThat(health.health().getDetails()).containsKeys("nodes", "voters", "epoch");
              old.startAsReplicaOf(group.master());
              group.awaitInSync(group.master());
              monitors.awaitAgreement(group, group.master());
            });
  }

  private static String push(StringRedisTemplate redis) {
    redis.opsForList().leftPush("spring:callers", "x");
    return Thread.currentThread().toString();
  }

  /** What was heard, and on which thread. */
  static class News {
    private final Map<String, String> heard = new ConcurrentHashMap<>();

    @RedisListener("news")
    void hear(String message) {
      heard.put(message, Thread.currentThread().toString());
    }
  }

  @Test
  @Tag("alone") // It asserts elapsed time.
  void anApplicationWithListenersEndsInAnOutageToo() {
    long begin = System.nanoTime();
    try (RedisServers lone = RedisServers.open()) {
      RedisNode node = lone.start();
      bare()
          .withPropertyValues("jedis-failover.nodes=" + node.address())
          .withBean(News.class)
          .run(
              context -> {
                StringRedisTemplate redis = context.getBean(StringRedisTemplate.class);
                hears(redis, context.getBean(News.class), "before");
                node.kill();
              });
    }
    assertThat(Duration.ofNanos(System.nanoTime() - begin)).isLessThan(Duration.ofSeconds(20));
    await("the listener's thread ends")
        .until(
            () ->
                Thread.getAllStackTraces().keySet().stream()
                    .noneMatch(t -> t.getName().startsWith("redisMessageListenerContainer")));
  }

  private static void hears(StringRedisTemplate redis, News news, String message) {
    await("message " + message)
        .pollInterval(Duration.ofMillis(50))
        .until(
            () -> {
              redis.convertAndSend("news", message);
              return news.heard.containsKey(message);
            });
  }

  private static final class SwitchListener implements FailoverListener {
    private final List<NodeAddress> masters = new CopyOnWriteArrayList<>();

    @Override
    public void onTopologyChanged(FailoverEvent.TopologyChanged event) {
      if (event.masterChanged()) {
        event.after().master().ifPresent(m -> masters.add(m.address()));
      }
    }
  }

  @Test
  void customizersConnectionDetailsAndPausesOfTheFactory() {
    JedisFailoverConnectionDetails elsewhere =
        new JedisFailoverConnectionDetails() {
          @Override
          public List<NodeAddress> nodes() {
            return List.of(group.addresses());
          }

          @Override
          public List<NodeAddress> monitors() {
            return monitors.addresses();
          }
        };
    runner()
        .withPropertyValues(
            "jedis-failover.nodes=127.0.0.1:1",
            "jedis-failover.monitors=",
            "jedis-failover.password=of-production",
            "spring.data.redis.password=of-production")
        .withBean(JedisFailoverConnectionDetails.class, () -> elsewhere)
        .withBean(
            JedisFailoverBuilderCustomizer.class,
            () -> builder -> builder.readFrom(ReadFrom.MASTER))
        .run(
            context -> {
              RedisFailoverClient client = context.getBean(RedisFailoverClient.class);
              assertThat(client.settings().readFrom()).isEqualTo(ReadFrom.MASTER);
              StringRedisTemplate redis = context.getBean(StringRedisTemplate.class);
              redis.opsForValue().set("spring:c", "1");

              JedisConnectionFactory factory = context.getBean(JedisConnectionFactory.class);
              factory.stop(); // as a paused context does
              assertThat(client.get("spring:c")).isEqualTo("1");
              factory.start();
              assertThat(redis.opsForValue().get("spring:c")).isEqualTo("1");
            });
  }

  @Test
  void aBundleOfBootEncryptsAndChecksTheHost(@TempDir Path directory) {
    assumeTrue(TlsAccess.missing().isEmpty(), TlsAccess.missing());
    TlsAccess tls = TlsAccess.create(directory, "ip:127.0.0.1");
    try (RedisServers encrypted = RedisServers.open(tls)) {
      int port = encrypted.start().port();
      ApplicationContextRunner bundled =
          bare()
              .withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class))
              .withPropertyValues(
                  "jedis-failover.start-timeout=3s",
                  "spring.data.redis.ssl.bundle=redis",
                  "spring.ssl.bundle.jks.redis.truststore.location="
                      + tls.stores().get("trustStore"),
                  "spring.ssl.bundle.jks.redis.truststore.password="
                      + tls.stores().get("trustStorePassword"));
      bundled
          .withPropertyValues("jedis-failover.nodes=127.0.0.1:" + port)
          .run(
              context -> {
                StringRedisTemplate redis = context.getBean(StringRedisTemplate.class);
                redis.opsForValue().set("spring:tls", "1");
                assertThat(redis.opsForValue().get("spring:tls")).isEqualTo("1");
              });
      bundled
          .withPropertyValues("jedis-failover.nodes=localhost:" + port)
          .run(
              context ->
                  assertThat(context.getStartupFailure())
                      .as("the certificate is for the address")
                      .hasStackTraceContaining(MasterUnavailableException.class.getName())
                      .rootCause()
                      .isInstanceOf(CertificateException.class));
    }
  }

  private static <B extends FailoverBuilder<B>> B following(B builder) {
    return builder.clientName("shop").nodes(group.addresses()).monitor(monitors.observer());
  }

  @Test
  void backsOffFromBeansOfTheApplication() {
    runner()
        .withBean(RedisFailover.class, () -> following(RedisFailover.builder()).build())
        .run(
            context -> {
              assertThat(context).hasSingleBean(RedisFailover.class);
              assertThat(context.getBean(RedisFailover.class).redisClient().ping())
                  .isEqualTo("PONG");
              assertThat(context.getBean(StringRedisTemplate.class).hasKey("spring:x")).isFalse();
              assertThat(context.getBeansOfType(RedisFailoverClient.class))
                  .containsOnlyKeys("redisFailoverClient");
            });

    runner()
        .withBean(RedisFailoverClient.class, () -> following(RedisFailoverClient.builder()).build())
        .run(
            context -> {
              assertThat(context).doesNotHaveBean(RedisFailover.class);
              assertThat(context.getBean(StringRedisTemplate.class).hasKey("spring:x")).isFalse();
            });

    runner()
        .withBean("own", RedisConnectionFactory.class, () -> new JedisConnectionFactory())
        .run(
            context ->
                assertThat(context.getBeansOfType(RedisConnectionFactory.class))
                    .isEqualTo(Map.of("own", context.getBean("own"))));
  }

  @Test
  void aSecondFactoryReadsElsewhere() {
    runner()
        .withUserConfiguration(Sessions.class)
        .run(
            context -> {
              StringRedisTemplate cache = context.getBean(StringRedisTemplate.class);
              StringRedisTemplate sessions =
                  new StringRedisTemplate(
                      context.getBean("sessions", RedisConnectionFactory.class));
              sessions.opsForValue().set("spring:s", "1");
              group.awaitReplicated();
              cache.opsForValue().get("spring:s"); // tells how far the master is
              long replicas = readsOnReplicas();
              long master = group.master().calls("get");

              assertThat(sessions.opsForValue().get("spring:s")).isEqualTo("1");
              assertThat(group.master().calls("get")).isEqualTo(master + 1);
              assertThat(cache.opsForValue().get("spring:s")).isEqualTo("1");
              assertThat(readsOnReplicas()).isEqualTo(replicas + 1);
            });
  }

  @Configuration(proxyBeanMethods = false)
  static class Sessions {
    @Bean(defaultCandidate = false)
    RedisConnectionFactory sessions(RedisFailoverClient client) {
      return new FailoverConnectionFactory(client.reading(ReadFrom.MASTER));
    }
  }
}
