package io.github.jedisfailover.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The manual recommends the configuration with which the samples are tested. */
class RecommendedConfigurationTest {
  @ParameterizedTest
  @CsvSource({
    "redis-conf.md, appendonly, production/redis.conf",
    "redis-conf.md, appendonly, compose/redis/redis.conf",
    "redis-conf.md, appendonly, kubernetes/redis/redis.conf",
    "production.md, jedis-failover:, spring-boot/src/main/resources/application.yml",
    "production.md, jedis-failover:, production/application/application.yml",
    "production.md, jedis-failover:, compose/app/application.yml",
    "production.md, jedis-failover:, kubernetes/app/application.yml",
    "security.md, user default, production/users.acl",
    "security.md, aclfile, production/node.conf",
    "security.md, jedis-failover:, spring-boot/src/main/resources/application-production.yml"
  })
  void theSampleHasEveryLineOfTheBlock(String page, String start, String sample) {
    assertThat(settings(PageCommands.read(Path.of("samples", sample))))
        .containsAll(settings(block(page, start)));
  }

  /** An application with another name does not start on the group of the page Production. */
  @Test
  void theProductionSettingsNameTheGroupOfInit() {
    String profile = "samples/spring-boot/src/main/resources/application-production.yml";
    assertThat(
            List.of(
                block("production.md", "jedis-failover:"),
                block("security.md", "jedis-failover:"),
                PageCommands.read(Path.of(profile))))
        .allSatisfy(text -> assertThat(text).contains("  master-name: shop\n"));
  }

  private static String block(String page, String start) {
    return PageCommands.blocks().stream()
        .filter(b -> b.page().endsWith(page) && b.text().startsWith(start))
        .findFirst()
        .orElseThrow()
        .text();
  }

  /** Omits comments and the name and the addresses, which differ between environments. */
  private static List<String> settings(String text) {
    return text.lines()
        .map(line -> line.replaceFirst("#.*", "").strip())
        .filter(line -> !line.isEmpty() && !line.matches("(nodes|master-name):.*"))
        .toList();
  }
}
