package refresh;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.integration.micrometer.MicrometerFailoverMetrics;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.session.Session;
import org.springframework.session.SessionRepository;
import org.springframework.session.data.redis.config.annotation.web.http.RedisHttpSessionConfiguration;
import redis.clients.jedis.JedisPubSub;

/** Moves its client to the next database with each refresh, while another thread uses it. */
@SpringBootApplication
@EnableCaching
@Import(RedisHttpSessionConfiguration.class)
public class Application {
  private static final int REFRESHES = 12;

  @Bean
  @RefreshScope
  @ConditionalOnProperty("own-client")
  RedisFailoverClient client(Environment environment, MeterRegistry meters) {
    return RedisFailoverClient.builder()
        .uri(environment.getRequiredProperty("jedis-failover.uri"))
        .settings(Map.of("database", environment.getProperty("jedis-failover.database", "0")))
        .metrics(new MicrometerFailoverMetrics(meters))
        .build();
  }

  public static void main(String[] arguments) throws Exception {
    try (var context = SpringApplication.run(Application.class, arguments)) {
      AtomicBoolean done = new AtomicBoolean();
      Thread load = new Thread(() -> load(context.getBean(StringRedisTemplate.class), done));
      load.setDaemon(true);
      load.start();
      for (int database = 1; database <= REFRESHES; database++) {
        refresh(context, database);
        use(context);
      }
      done.set(true);
      load.join();
      refreshDuringEndlessCalls(context);
      refresh(context, "nonsense");
      System.out.println("INVALID " + health(context));
      refresh(context, 0);
    }
  }

  private static void refresh(ConfigurableApplicationContext context, Object database) {
    context
        .getEnvironment()
        .getPropertySources()
        .addFirst(new MapPropertySource("next", Map.of("jedis-failover.database", database)));
    context.getBean(ContextRefresher.class).refresh();
  }

  /** No other caller ends these calls by asking for the next client. */
  private static void refreshDuringEndlessCalls(ConfigurableApplicationContext context)
      throws Exception {
    RedisFailoverClient client = context.getBean(RedisFailoverClient.class);
    CountDownLatch subscribed = new CountDownLatch(1);
    JedisPubSub listener =
        new JedisPubSub() {
          @Override
          public void onSubscribe(String channel, int count) {
            subscribed.countDown();
          }
        };
    Thread subscriber = new Thread(() -> client.subscribe(listener, "news"));
    Thread consumer = new Thread(new FutureTask<>(() -> client.blpop(0, "jobs")));
    subscriber.start();
    consumer.start();
    subscribed.await();
    while (!client.info("clients").contains("blocked_clients:1")) {
      Thread.sleep(10);
    }
    refresh(context, REFRESHES);
    subscriber.join();
    consumer.join();
    System.out.println("ENDLESS calls ended");
  }

  private static Object health(ConfigurableApplicationContext context) throws Exception {
    Object indicator = context.getBean("jedisFailoverHealthContributor");
    Object health = indicator.getClass().getMethod("health").invoke(indicator);
    return health.getClass().getMethod("getStatus").invoke(health);
  }

  private static void load(StringRedisTemplate template, AtomicBoolean done) {
    while (!done.get()) {
      try {
        template.hasKey("key");
      } catch (RuntimeException e) {
        System.out.println("INTERRUPTED " + e);
      }
    }
  }

  private static void use(ConfigurableApplicationContext context) throws Exception {
    context.getBean(StringRedisTemplate.class).opsForValue().set("key", "value");
    context.getBean(CacheManager.class).getCache("things").putIfAbsent("key", "cached");
    save((SessionRepository<?>) context.getBean(SessionRepository.class));
    System.out.printf(
        "STATE %s with %d gauges%n",
        health(context),
        context.getBean(MeterRegistry.class).find("jedis.failover.nodes").gauges().size());
  }

  private static <S extends Session> void save(SessionRepository<S> sessions) {
    sessions.save(sessions.createSession());
  }
}
