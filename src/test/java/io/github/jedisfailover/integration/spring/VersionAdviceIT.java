package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs applications whose versions do not match, and follows the advice that they get. */
@Tag("spring")
class VersionAdviceIT {
  private static final String JEDIS = "redis.clients:jedis:";
  private static final String EXPIRY = "expiry.ExpiryApplication";
  private static final String PLAIN = "plain.PlainApplication";
  private static final String UPGRADE = "Upgrade to Spring Boot 3.5 or later, and remove any";
  private static final String REMOVE = "Remove any version that the build sets";
  private static final String WARNING = "These features do not work correctly";

  private final RedisServers servers = RedisServers.open();
  private final RedisNode redis = servers.start();
  private final String uri = "--jedis-failover.uri=redis+failover://" + redis.address();

  @TempDir private Path directory;

  @AfterEach
  void stop() {
    servers.close();
  }

  private BootBuild build(String boot, String... overrides) throws Exception {
    assumeTrue(SampleBuild.missing().isEmpty(), SampleBuild.missing());
    return BootBuild.resolve(
            boot,
            directory,
            Stream.concat(Stream.of("spring-boot-starter-data-redis"), Stream.of(overrides))
                .toArray(String[]::new))
        .compile("expiry", "--release=17");
  }

  private String run(BootBuild build, int status, String... arguments) throws IOException {
    Stream<String> addresses =
        Stream.of(
            "--node=" + redis.address(), "--spring.data.redis.url=redis://" + redis.address());
    try (BootProcess process =
        build.start(Stream.concat(Stream.of(arguments), addresses).toArray(String[]::new))) {
      return process.awaitExit(status);
    }
  }

  private static List<String> warnings(String log) {
    return log.lines().filter(line -> line.contains(WARNING)).toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"3.3.13", "3.4.5"})
  void anOldBootIsNamedBeforeItsOldJedis(String boot) throws Exception {
    BootBuild build = build(boot);
    assertThat(run(build, 1, EXPIRY, uri))
        .contains("Description:%n%nJedis Failover does not support Spring Boot ".formatted() + boot)
        .contains(UPGRADE)
        .doesNotContain("<jedis.version>");
    assertThat(run(build.compile("plain", "--release=17"), 1, PLAIN))
        .contains("APPLICATION FAILED TO START", UPGRADE, JEDIS + "6.0.0");
  }

  @ParameterizedTest
  @ValueSource(strings = {BootBuild.BOOT_3, BootBuild.BOOT_4})
  void theAdvisedVersionsWork(String boot) throws Exception {
    assertThat(run(build(boot), 0, EXPIRY, uri)).contains("FAILED []").doesNotContain(WARNING);
  }

  @ParameterizedTest
  @CsvSource({
    "2.7.18, 6.2.0, Upgrade to Spring Boot 3.5",
    "3.3.13, 6.2.0, Upgrade to Spring Boot 3.5",
    BootBuild.BOOT_4 + ", 6.0.0, " + REMOVE,
    BootBuild.BOOT_4 + ", 7.4.1, " + REMOVE
  })
  void aMissingClassOrMethodIsExplained(String boot, String jedis, String advice) throws Exception {
    assertThat(run(build(boot, JEDIS + jedis), 1, EXPIRY, uri))
        .contains("APPLICATION FAILED TO START", advice);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "3.4.5 | redis.clients:jedis:6.0.0 | set, setIfAbsent, put, getAndExpire",
        "3.4.5 | redis.clients:jedis:6.2.0 | getAndExpire",
        "3.4.5 | redis.clients:jedis:8.0.2 | getAndExpire",
        "3.4.5 | redis.clients:jedis:6.0.0 org.springframework.data:spring-data-redis:3.5.13 | ''",
        "4.0.0 | redis.clients:jedis:6.0.0 | set, setIfAbsent, put"
      })
  void oneWarningNamesTheCallsThatFail(String boot, String overrides, String failed)
      throws Exception {
    String log = run(build(boot, overrides.split(" ")), 0, EXPIRY, uri);

    assertThat(log).contains("FAILED [" + failed + "]");
    assertThat(warnings(log)).as(log).hasSize(1);
    String warning = warnings(log).get(0);
    boolean oldBoot = boot.startsWith("3.");
    assertThat(warning).contains(oldBoot ? UPGRADE : REMOVE);
    assertThat(warning.contains("cache puts")).as(warning).isEqualTo(failed.contains("put"));
    assertThat(warning.contains("getAndExpire")).as(warning).isEqualTo(failed.contains("getAnd"));
    assertThat(warning.contains("cacheable-fallback is always on")).as(warning).isEqualTo(oldBoot);
  }

  @Test
  void anOwnClientWorksWithTheAdvisedJedisAndIsWarnedOnlyIfSpringDataUsesIt() throws Exception {
    BootBuild build = build("3.3.13", JEDIS + "6.0.0").compile("plain", "--release=17");

    assertThat(warnings(run(build, 0, PLAIN))).isEmpty();
    assertThat(warnings(run(build.without("spring-data"), 0, PLAIN, uri))).isEmpty();
    assertThat(warnings(run(build, 0, PLAIN, uri, "--jedis-failover.enabled=false"))).isEmpty();
    assertThat(warnings(run(build, 0, PLAIN, uri))).hasSize(1);
    assertThat(warnings(run(build, 0, PLAIN, "--spring.data.redis.client-type=jedis")))
        .singleElement()
        .asString()
        .contains("cache puts")
        .doesNotContain("always on");
    assertThat(redis.command("GET", "starts")).isEqualTo("5");
  }

  @ParameterizedTest
  @ValueSource(strings = {"3.3.13", BootBuild.BOOT_3})
  void aMisplacedPropertyIsReportedOnOlderVersionsToo(String boot) throws Exception {
    assertThat(run(build(boot), 0, EXPIRY, "--spring.jedis-failover.nodes=" + redis.address()))
        .containsOnlyOnce("spring.jedis-failover.nodes (use jedis-failover.nodes)");
  }
}
