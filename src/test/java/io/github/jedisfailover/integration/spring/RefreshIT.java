package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Markers;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Refreshes an application's own client, and the auto-configured one, with Spring Cloud. */
@Tag("spring")
class RefreshIT {
  private static final String EXTRA = "--spring.cloud.refresh.extra-refreshable=";

  @ParameterizedTest
  @CsvSource({BootBuild.BOOT_3 + ", 4.3.0", BootBuild.BOOT_4 + ", 5.1.0"})
  void everythingUsesTheNewClient(String boot, String cloud, @TempDir Path directory)
      throws Exception {
    assumeTrue(SampleBuild.missing().isEmpty(), SampleBuild.missing());
    BootBuild build =
        BootBuild.resolve(
                boot,
                directory,
                "spring-boot-starter-data-redis",
                "spring-boot-starter-cache",
                "spring-boot-starter-actuator",
                "org.springframework.cloud:spring-cloud-context:" + cloud,
                "org.springframework.session:spring-session-data-redis",
                "org.springframework:spring-web",
                "jakarta.servlet:jakarta.servlet-api")
            .compile("refresh");
    for (String choice :
        List.of(
            "--own-client=true",
            EXTRA
                + "io.github.jedisfailover.RedisFailover,io.github.jedisfailover.RedisFailoverClient")) {
      try (RedisServers servers = RedisServers.open()) {
        refresh(build, servers.group(2), servers.ports().any(RedisServers.LOOPBACK), choice);
      }
    }
  }

  /** Two clients cannot have the Sentinel port at the same time. */
  private static void refresh(BootBuild build, RedisGroup group, int port, String choice)
      throws Exception {
    String uri =
        "redis+failover://%s?sentinelPort.listen=127.0.0.1:%d"
            .formatted(
                Stream.of(group.addresses()).map(String::valueOf).collect(Collectors.joining(",")),
                port);
    try (BootProcess process =
        build.start(
            "refresh.Application",
            "--spring.main.web-application-type=none",
            "--jedis-failover.uri=" + uri,
            choice)) {
      String log = process.awaitExit(0);

      assertThat(log)
          .doesNotContain("Cannot create the client", "BindException", "INTERRUPTED")
          .contains("ENDLESS calls ended", "INVALID DOWN");
      assertThat(log.lines().filter(line -> line.startsWith("STATE ")))
          .hasSize(12)
          .allMatch(line -> line.matches("STATE (UP|DEGRADED) with 4 gauges"));
      assertThat(Markers.otherDatabases(group.master()))
          .as("each database has the template's key, a cache entry and a session")
          .hasSize(12)
          .doesNotContainKey("db0")
          .allSatisfy((database, counts) -> assertThat(counts).startsWith("keys=3,"));
    }
  }
}
