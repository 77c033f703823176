package io.github.jedisfailover.released;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.integration.spring.JedisFailoverAutoConfiguration;
import io.github.jedisfailover.integration.spring.JedisFailoverHealthAutoConfiguration;
import io.github.jedisfailover.integration.spring.JedisFailoverMetricsAutoConfiguration;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.HealthContributor;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.data.redis.connection.ReactiveRedisConnectionFactory;
import org.springframework.data.redis.connection.RedisConnectionFactory;

/** The released Spring properties and bean names stay valid. */
class ReleasedSpringTest {
  private static final Path METADATA =
      Path.of("target", "classes", "META-INF", "spring-configuration-metadata.json");
  private static final List<Class<?>> BEANS =
      List.of(
          RedisFailover.class,
          RedisFailoverClient.class,
          RedisConnectionFactory.class,
          ReactiveRedisConnectionFactory.class,
          FailoverMetrics.class,
          HealthContributor.class);

  @Test
  void propertiesAreKept() throws IOException {
    Facts facts = new Facts();
    JsonObject metadata = JsonParser.parseString(Files.readString(METADATA)).getAsJsonObject();
    for (JsonElement element : metadata.getAsJsonArray("properties")) {
      JsonObject property = element.getAsJsonObject();
      String name = property.get("name").getAsString();
      facts.add(name + " is " + property.get("type").getAsString());
      if (property.has("defaultValue")) {
        facts.add(name + "=" + property.get("defaultValue"));
      }
    }
    ReleasedList.of("spring-properties").check(facts);
  }

  @Test
  void beansAreKept() throws ClassNotFoundException {
    Facts facts = new Facts();
    addBeans(facts);
    addBeans(facts, "jedis-failover.reactive=true");
    ReleasedList.of("spring-beans").check(facts);
  }

  private static void addBeans(Facts facts, String... properties) throws ClassNotFoundException {
    new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                JedisFailoverAutoConfiguration.class,
                Class.forName(
                    "io.github.jedisfailover.integration.spring.ReactiveAutoConfiguration"),
                JedisFailoverHealthAutoConfiguration.class,
                JedisFailoverMetricsAutoConfiguration.class))
        .withBean(SimpleMeterRegistry.class)
        .withPropertyValues(
            "jedis-failover.nodes=127.0.0.1:1",
            "jedis-failover.static-nodes=true",
            "jedis-failover.start-timeout=0ms")
        .withPropertyValues(properties)
        .run(
            context -> {
              for (Class<?> type : BEANS) {
                for (String name : context.getBeanNamesForType(type)) {
                  facts.add(name + " is " + type.getName());
                }
              }
            });
  }
}
