package io.github.jedisfailover.bench;

import io.github.jedisfailover.topology.NodeAddress;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.observation.DefaultMeterObservationHandler;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.data.redis.core.StringRedisTemplate;

/**
 * A Spring Boot application with one Redis configuration. Its name is {@code lettuce}, or {@code
 * ours} for the default settings. {@code +observed} adds an observation registry, and {@code
 * +NAME=VALUE} sets the property {@code jedis-failover.NAME}.
 */
final class SpringVariant implements AutoCloseable {
  /** A peer has a connection for each of 200 threads if it needs one. */
  static final int PEER_POOL = 220;

  private static final String OBSERVED = "observed";
  private final String name;
  private final boolean observed;
  private final MeterRegistry meters = new SimpleMeterRegistry();
  private final ConfigurableApplicationContext context;

  @EnableAutoConfiguration
  @EnableCaching
  static class Application {}

  /** Starts the application. The first node is the master. */
  SpringVariant(String name, List<NodeAddress> nodes) {
    this.name = name;
    List<String> parts = new ArrayList<>(split(name));
    observed = parts.remove(OBSERVED);
    SpringApplicationBuilder builder =
        new SpringApplicationBuilder(Application.class)
            .web(WebApplicationType.NONE)
            .bannerMode(Banner.Mode.OFF)
            .registerShutdownHook(false)
            .properties("spring.data.redis.repositories.enabled=false", "spring.cache.type=redis")
            .properties(properties(parts, nodes));
    if (observed) {
      ObservationRegistry registry = ObservationRegistry.create();
      registry.observationConfig().observationHandler(new DefaultMeterObservationHandler(meters));
      builder.initializers(
          starting -> starting.getBeanFactory().registerSingleton("observations", registry));
    }
    context = builder.run();
  }

  private static List<String> split(String text) {
    return List.of(text.split("\\+"));
  }

  private String[] properties(List<String> parts, List<NodeAddress> nodes) {
    if (parts.equals(List.of("lettuce"))) {
      return new String[] {
        "spring.data.redis.host=" + nodes.get(0).host(),
        "spring.data.redis.port=" + nodes.get(0).port(),
        "spring.data.redis.lettuce.pool.max-active=" + PEER_POOL,
        "spring.data.redis.lettuce.pool.max-idle=" + PEER_POOL
      };
    }
    if (!"ours".equals(parts.get(0))) {
      throw new IllegalArgumentException("Unknown variant " + name);
    }
    String hosts = nodes.stream().map(NodeAddress::toString).collect(Collectors.joining(","));
    return Stream.of(List.of("nodes=" + hosts), parts.subList(1, parts.size()))
        .flatMap(List::stream)
        .map(setting -> "jedis-failover." + setting)
        .toArray(String[]::new);
  }

  StringRedisTemplate template() {
    return context.getBean(StringRedisTemplate.class);
  }

  Cache cache() {
    return context.getBean(CacheManager.class).getCache("values");
  }

  /** Throws if the variant should have observed its requests, but has not. */
  void checkObservations() {
    if (observed && meters.getMeters().isEmpty()) {
      throw new IllegalStateException(name + " has recorded no observation");
    }
  }

  @Override
  public void close() {
    context.close();
  }
}
