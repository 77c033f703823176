package io.github.jedisfailover.integration.spring.equivalence;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.integration.spring.JedisFailoverAutoConfiguration;
import io.github.jedisfailover.integration.spring.equivalence.Difference.Comparison;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.util.StringUtils;
import redis.clients.jedis.Jedis;

/**
 * Runs the same template calls on Lettuce and on this library with {@code compatibility: lettuce},
 * in each {@link Mode}. Results, exception types and the data afterwards must be equal, unless a
 * {@link Difference} explains them.
 */
@Tag("spring")
public class LettuceEquivalenceIT {
  private static RedisServers servers;
  private static LettuceConnectionFactory control;
  private static AnnotationConfigApplicationContext application;
  private static Driver lettuce;
  private static Driver ours;

  @BeforeAll
  static void start() {
    servers = RedisServers.open();
    RedisNode single = servers.start();
    control = new LettuceConnectionFactory(single.address().host(), single.port());
    control.afterPropertiesSet();
    lettuce = new Driver(control, single);

    RedisGroup group = servers.group(2);
    application = new AnnotationConfigApplicationContext();
    TestPropertyValues.of(
            "jedis-failover.nodes=" + StringUtils.arrayToCommaDelimitedString(group.addresses()),
            "jedis-failover.compatibility=lettuce")
        .applyTo(application);
    application.register(JedisFailoverAutoConfiguration.class);
    application.refresh();
    ours = new Driver(application.getBean(RedisConnectionFactory.class), group.master());
  }

  @AfterAll
  static void stop() {
    ours.server().close();
    lettuce.server().close();
    application.close();
    control.destroy();
    servers.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Value",
        "List",
        "Set",
        "ZSet",
        "Hash",
        "Geo",
        "HyperLogLog",
        "Stream",
        "Key",
        "Script",
        "Connection"
      })
  void callsHaveTheSameOutcome(String family) {
    List<TemplateCall> calls =
        switch (family) {
          case "Script" -> IdiomCalls.scripts();
          case "Connection" -> IdiomCalls.connection();
          default -> GeneratedCalls.of(family);
        };
    List<Comparison> all = new ArrayList<>();
    for (TemplateCall call : calls) {
      for (Mode mode : Mode.values()) {
        CompletableFuture<Outcome> expected = lettuce.run(call, mode);
        Outcome actual = ours.run(call, mode).join();
        all.add(new Comparison(call.name(), mode, expected.join(), actual));
      }
    }
    List<Comparison> different =
        all.stream().filter(one -> !one.lettuce().matches(one.ours())).toList();
    System.out.printf("%s: %d of %d outcomes differ%n", family, different.size(), all.size());

    assertThat(different).filteredOn(one -> Difference.explaining(one).isEmpty()).isEmpty();
    // Equal outcomes would prove nothing if the samples were invalid.
    assertThat(all)
        .filteredOn(one -> !one.lettuce().throwsException())
        .hasSizeGreaterThan(all.size() / 4);
  }

  private record Driver(StringRedisTemplate template, Jedis server) {
    Driver(RedisConnectionFactory factory, RedisNode master) {
      this(
          new StringRedisTemplate(factory),
          new Jedis(master.address().host(), master.port(), 60_000));
    }

    /**
     * A failed cursor can leave its connection bound to the thread, so each call gets a new one.
     */
    CompletableFuture<Outcome> run(TemplateCall call, Mode mode) {
      return CompletableFuture.supplyAsync(
          () -> observe(call, mode), work -> new Thread(work).start());
    }

    private Outcome observe(TemplateCall call, Mode mode) {
      SampleData.fill(server);
      Object result;
      try {
        result = mode.run(call, template);
      } catch (RuntimeException e) {
        return Outcome.thrown(e, SampleData.describe(server));
      }
      return new Outcome(Outcome.text(result), SampleData.describe(server), "");
    }
  }
}
