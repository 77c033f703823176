package webflux;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Configuration;

/** Uses only a blocking cache, and prints the names of its threads. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableCaching
public class Blocking {
  public static void main(String... arguments) {
    try (var context = SpringApplication.run(Blocking.class, arguments)) {
      context.getBean(CacheManager.class).getCache("prices").put("apple", "1");
      System.out.println(
          "THREADS " + Thread.getAllStackTraces().keySet().stream().map(Thread::getName).toList());
    }
  }
}
