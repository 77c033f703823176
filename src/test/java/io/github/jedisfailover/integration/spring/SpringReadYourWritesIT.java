package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.testing.ReplicatedRedis;
import io.github.jedisfailover.testsupport.Door;
import io.github.jedisfailover.testsupport.Programs;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.Cache;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.core.RedisOperations;
import org.springframework.data.redis.core.SessionCallback;
import org.springframework.data.redis.core.StringRedisTemplate;

/** Programs that are correct on a single server stay correct with Spring's templates and cache. */
class SpringReadYourWritesIT {
  private static final int OPERATIONS = Integer.getInteger("following.operations", 300);

  private record TemplateDoor(StringRedisTemplate redis) implements Door {
    @Override
    public void set(String key, String value) {
      redis.opsForValue().set(key, value);
    }

    @Override
    public String get(String key) {
      return redis.opsForValue().get(key);
    }

    @Override
    public void push(String queue, String job) {
      redis.opsForList().leftPush(queue, job);
    }

    @Override
    public String pop(String queue) {
      return redis.opsForList().rightPop(queue);
    }

    @Override
    public boolean take(String lock) {
      return redis.opsForValue().setIfAbsent(lock, "taken", Duration.ofMinutes(1));
    }

    @Override
    public void delete(String key) {
      redis.delete(key);
    }

    @Override
    public boolean countDown(String key) {
      List<Object> done =
          redis.execute(
              new SessionCallback<List<Object>>() {
                @Override
                @SuppressWarnings("unchecked")
                public <K, V> List<Object> execute(RedisOperations<K, V> session) {
                  session.watch((K) key);
                  int now = Integer.parseInt((String) session.opsForValue().get(key));
                  session.multi();
                  session.opsForValue().set((K) key, (V) ("" + (now - 1)));
                  return session.exec();
                }
              });
      return !done.isEmpty();
    }
  }

  private static String list(List<?> addresses) {
    return addresses.stream().map(Object::toString).collect(Collectors.joining(","));
  }

  @Test
  void templatesAndCacheAreReadYourWritesConsistent() {
    try (ReplicatedRedis redis =
        ReplicatedRedis.builder().serverArguments("--repl-disable-tcp-nodelay", "yes").start()) {
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  JedisVersionAutoConfiguration.class,
                  JedisFailoverAutoConfiguration.class,
                  DataRedisAutoConfiguration.class))
          .withPropertyValues(
              "jedis-failover.nodes=" + list(redis.nodes()),
              "jedis-failover.monitors=" + list(redis.monitorAddresses()))
          .run(
              context -> {
                Door door = new TemplateDoor(context.getBean(StringRedisTemplate.class));
                for (Programs program : Programs.values()) {
                  assertThat(program.wrong(door, door, program.name(), OPERATIONS))
                      .as(program.name())
                      .isZero();
                }
                RedisConnectionFactory connections = context.getBean(RedisConnectionFactory.class);
                Cache jobs = RedisCacheManager.create(connections).getCache("jobs");
                for (int i = 0; i < OPERATIONS; i++) {
                  assertThat(firsts(jobs, "job " + i)).as("first for job " + i).isEqualTo(1);
                }
              });
    }
  }

  /** Returns for how many of four parallel workers {@code putIfAbsent} found no entry. */
  private static long firsts(Cache jobs, String job) {
    return IntStream.range(0, 4)
        .parallel()
        .filter(worker -> jobs.putIfAbsent(job, "worker " + worker) == null)
        .count();
  }
}
