package expiry;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.data.redis.cache.RedisCacheConfiguration;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.core.StringRedisTemplate;

/** Prints which calls with a TTL do not link with the Jedis on the class path. */
@SpringBootApplication
public class ExpiryApplication {
  public static void main(String[] arguments) {
    try (var context = SpringApplication.run(ExpiryApplication.class, arguments)) {
      StringRedisTemplate redis = context.getBean(StringRedisTemplate.class);
      Duration minute = Duration.ofMinutes(1);
      RedisCacheManager caches =
          RedisCacheManager.builder(redis.getRequiredConnectionFactory())
              .cacheDefaults(RedisCacheConfiguration.defaultCacheConfig().entryTtl(minute))
              .build();
      List<String> failed = new ArrayList<>();
      call("set", () -> redis.opsForValue().set("a", "1", minute), failed);
      call("setIfAbsent", () -> redis.opsForValue().setIfAbsent("b", "1", minute), failed);
      call("put", () -> caches.getCache("c").put("k", "v"), failed);
      call("getAndExpire", () -> redis.opsForValue().getAndExpire("a", minute), failed);
      System.out.println("FAILED " + failed);
    }
  }

  private static void call(String name, Runnable call, List<String> failed) {
    try {
      call.run();
    } catch (NoSuchMethodError e) {
      failed.add(name);
    }
  }
}
