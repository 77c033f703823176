package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.SharedGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.util.StringUtils;

/** Covers how the values of an application's configuration file replace the defaults. */
class SpringPropertiesIT {
  @RegisterExtension static final SharedGroup GROUP = new SharedGroup(2);

  @TempDir Path directory;

  @ImportAutoConfiguration(JedisFailoverAutoConfiguration.class)
  static class Application {}

  /** In YAML, {@code off} without quotes is a boolean. */
  @ParameterizedTest
  @CsvSource({
    "yml, enabled: true, PT3S, PT10S",
    "yml, unreachable-after: off, off, PT10S",
    "yml, hung-after: off, PT3S, off",
    "properties, unreachable-after=off, off, PT10S",
    "properties, hung-after=off, PT3S, off"
  })
  void aDetectionTimeMayBeOff(String extension, String line, String unreachable, String hung)
      throws IOException {
    assertThat(dump(extension, "jedis-failover." + line))
        .contains("unreachableAfter " + unreachable, "hungAfter " + hung);
  }

  @ParameterizedTest
  @CsvSource({
    "spring.data.redis.jedis.pool.max-wait=1s, 32, 32",
    "spring.data.redis.jedis.pool.max-active=8, 8, 8",
    "spring.data.redis.jedis.pool.max-active=100, 100, 100",
    "spring.data.redis.jedis.pool.max-active=-1, -1, -1",
    "spring.data.redis.jedis.pool.max-idle=8, 32, 8",
    "jedis-failover.pool.max-total=12, 12, 12"
  })
  void aPoolSizeOfTheApplicationWins(String line, int maxTotal, int maxIdle) throws IOException {
    assertThat(dump("properties", line))
        .contains("pool.maxTotal " + maxTotal, "pool.maxIdle " + maxIdle);
  }

  /** Starts an application with the given file, and returns the lines of its client's dump. */
  private List<String> dump(String extension, String text) throws IOException {
    Path file = Files.writeString(directory.resolve("application." + extension), text);
    try (var context =
        new SpringApplicationBuilder(Application.class)
            .web(WebApplicationType.NONE)
            .properties(
                "spring.main.banner-mode=off",
                "spring.config.location=" + file.toUri(),
                "jedis-failover.start-timeout=60s",
                "jedis-failover.nodes="
                    + StringUtils.collectionToCommaDelimitedString(GROUP.group().nodes()))
            .run()) {
      return context.getBean(RedisFailoverClient.class).dump().lines().map(String::strip).toList();
    }
  }
}
