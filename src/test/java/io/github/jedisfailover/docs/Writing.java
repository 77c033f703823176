package io.github.jedisfailover.docs;

import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.health.HealthReport;
import io.github.jedisfailover.health.HealthStatus;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.Pool;

/**
 * Writes through an example's client until the program is killed. After each write it prints a line
 * such as {@code wrote 17 by 3 voters}, with the number of healthy voting monitors, or {@code
 * failed} and the exception.
 */
public final class Writing {
  private static final String KEY = "example";
  private static final long PAUSE_MILLIS = 50;

  private Writing() {}

  /** Runs a Spring Boot application with the {@code application.yml} of the working directory. */
  public static void main(String[] arguments) throws InterruptedException {
    on(SpringApplication.run(Application.class, arguments).getBean(RedisFailoverClient.class));
  }

  @EnableAutoConfiguration
  static class Application {}

  public static void on(RedisFailoverClient client) throws InterruptedException {
    write(i -> client.set(KEY, i), () -> Optional.of(client.health()));
  }

  public static void on(Pool<Jedis> pool) throws InterruptedException {
    write(
        borrowingFrom(pool),
        () ->
            pool instanceof JedisFailoverPool ours ? Optional.of(ours.health()) : Optional.empty());
  }

  /** Writes through a pool that the client's {@code asPool()} has returned. */
  public static void on(Pool<Jedis> pool, RedisFailoverClient client) throws InterruptedException {
    write(borrowingFrom(pool), () -> Optional.of(client.health()));
  }

  private static Write borrowingFrom(Pool<Jedis> pool) {
    return value -> {
      try (Jedis jedis = pool.getResource()) {
        jedis.set(KEY, value);
      }
    };
  }

  private interface Write {
    void of(String value);
  }

  private static void write(Write write, Supplier<Optional<HealthReport>> health)
      throws InterruptedException {
    for (int i = 1; true; i++) {
      try {
        write.of("" + i);
        long voters =
            health.get().stream()
                .flatMap(report -> report.voters().stream())
                .filter(voter -> voter.status() == HealthStatus.UP)
                .count();
        System.out.println("wrote " + i + " by " + voters + " voters");
      } catch (JedisException e) {
        System.out.println("failed " + i + ": " + e);
      }
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    }
  }
}
