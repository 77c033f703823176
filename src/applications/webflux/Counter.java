package webflux;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cloud.gateway.filter.ratelimit.KeyResolver;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.data.redis.core.ReactiveStringRedisTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * A WebFlux application with a reactive template, a listener, cached methods and Gateway's rate
 * limiter.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableCaching
@Import(Counter.Endpoints.class)
public class Counter {
  public static void main(String... arguments) throws IOException {
    try (var context = SpringApplication.run(Counter.class, arguments)) {
      // Without Redis, Boot's own factory throws here, which would stop the comparison.
      Flux.defer(() -> context.getBean(ReactiveStringRedisTemplate.class).listenToChannel("news"))
          .subscribe(message -> System.out.println("RECEIVED " + message.getMessage()));
      System.out.println("PORT " + context.getEnvironment().getProperty("local.server.port"));
      System.in.read();
    }
  }

  @Bean
  KeyResolver byUser() {
    return exchange -> Mono.justOrEmpty(exchange.getRequest().getQueryParams().getFirst("user"));
  }

  @RestController
  public static class Endpoints {
    private final ReactiveStringRedisTemplate redis;

    Endpoints(ReactiveStringRedisTemplate redis) {
      this.redis = redis;
    }

    @GetMapping("/count/{key}")
    public Mono<String> count(@PathVariable String key) {
      return redis
          .opsForValue()
          .increment(key)
          .map(String::valueOf)
          .onErrorResume(
              failure -> Mono.just(NestedExceptionUtils.getMostSpecificCause(failure).toString()));
    }

    @GetMapping("/mono/{key}")
    @Cacheable("mono")
    public Mono<String> mono(@PathVariable String key) {
      return count("mono-" + key);
    }

    @GetMapping("/future/{key}")
    @Cacheable("future")
    public CompletableFuture<String> future(@PathVariable String key) {
      return count("future-" + key).toFuture();
    }
  }
}
