package io.github.jedisfailover.bench;

import io.lettuce.core.api.async.RedisAsyncCommands;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.springframework.cache.Cache;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.core.RedisOperations;
import org.springframework.data.redis.core.RedisTemplate;
import org.springframework.data.redis.core.SessionCallback;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;
import org.springframework.data.redis.serializer.RedisSerializer;
import org.springframework.session.Session;
import org.springframework.session.SessionRepository;
import org.springframework.session.data.redis.RedisSessionRepository;

/** Sends each {@link Workload} through a Spring application. */
final class SpringRequests {

  private static final RedisScript<Long> SCRIPT = RedisScript.of(Workload.SCRIPT_TEXT, Long.class);
  private static final String ATTRIBUTE = "cart";

  private SpringRequests() {}

  static Runnable of(SpringVariant application, Workload workload, Values values) {
    StringRedisTemplate template = application.template();
    return switch (workload) {
      case CACHE -> cache(application.cache(), values);
      case SESSION -> session(sessions(template.getRequiredConnectionFactory()), values);
      default -> () -> workload.check(request(template, workload, values));
    };
  }

  /** Sends {@code WAIT 1} after each request, on the connection that has carried it. */
  static Runnable withWait(SpringVariant lettuce, Workload workload, Values values) {
    StringRedisTemplate template = lettuce.template();
    return () ->
        workload.check(
            template.execute(
                bound(
                    () ->
                        request(template, workload, values)
                            && template.execute(SpringRequests::awaitReplica, true) > 0)));
  }

  private static Long awaitReplica(RedisConnection connection) {
    return ((RedisAsyncCommands<?, ?>) connection.getNativeConnection())
        .waitForReplication(1, 0)
        .toCompletableFuture()
        .join();
  }

  private static boolean request(StringRedisTemplate template, Workload workload, Values values) {
    String key = values.anyKey();
    return switch (workload) {
      case READ -> values.value().equals(template.opsForValue().get(key));
      case WRITE -> {
        template.opsForValue().set(key, values.value());
        yield true;
      }
      case SCRIPT ->
          template.execute(SCRIPT, List.of(key, Values.counterOf(key)), values.value()) > 0;
      case PIPELINE -> pipeline(template, values);
      default -> transaction(template, key, values);
    };
  }

  private static boolean pipeline(StringRedisTemplate template, Values values) {
    List<Object> replies =
        template.executePipelined(
            bound(
                () -> {
                  for (int i = 0; i < Workload.PIPELINED; i++) {
                    if (i % Workload.ONE_WRITE_IN == 0) {
                      template.opsForValue().set(values.anyKey(), values.value());
                    } else {
                      template.opsForValue().get(values.anyKey());
                    }
                  }
                  return null;
                }));
    return values.value().equals(replies.get(Workload.PIPELINED - 1));
  }

  private static boolean transaction(StringRedisTemplate template, String key, Values values) {
    List<Object> replies =
        template.execute(
            bound(
                () -> {
                  template.multi();
                  template.opsForValue().set(key, values.value());
                  template.opsForValue().increment(Values.counterOf(key));
                  return template.exec();
                }));
    return replies.get(1) instanceof Long;
  }

  private static <T> SessionCallback<T> bound(Supplier<T> calls) {
    return new SessionCallback<>() {
      @Override
      public <K, V> T execute(RedisOperations<K, V> operations) {
        return calls.get();
      }
    };
  }

  private static Runnable cache(Cache cache, Values values) {
    values.keys().forEach(key -> cache.putIfAbsent(key, values.value()));
    return () -> {
      if (ThreadLocalRandom.current().nextInt(Workload.ONE_WRITE_IN) == 0) {
        cache.put(values.anyKey(), values.value());
      } else {
        Workload.CACHE.check(values.value().equals(cache.get(values.anyKey(), String.class)));
      }
    };
  }

  private static SessionRepository<?> sessions(RedisConnectionFactory factory) {
    RedisTemplate<String, Object> template = new RedisTemplate<>();
    template.setConnectionFactory(factory);
    template.setKeySerializer(RedisSerializer.string());
    template.setHashKeySerializer(RedisSerializer.string());
    template.afterPropertiesSet();
    return new RedisSessionRepository(template);
  }

  private static <S extends Session> Runnable session(
      SessionRepository<S> repository, Values values) {
    List<String> ids = new ArrayList<>();
    while (ids.size() < values.keys().size()) {
      S session = repository.createSession();
      session.setAttribute(ATTRIBUTE, values.value());
      repository.save(session);
      ids.add(session.getId());
    }
    return () -> {
      S session = repository.findById(ids.get(ThreadLocalRandom.current().nextInt(ids.size())));
      Workload.SESSION.check(values.value().equals(session.getAttribute(ATTRIBUTE)));
      session.setAttribute(ATTRIBUTE, values.value());
      session.setLastAccessedTime(Instant.now());
      repository.save(session);
    };
  }
}
