package io.github.jedisfailover.integration.spring;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.testing.Access;
import io.github.jedisfailover.testing.Readiness;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs Redisson's starter beside the library, with and without the manual's recipe. */
class RedissonStarterIT {
  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({BootBuild.BOOT_3 + ", 3.52.0", BootBuild.BOOT_4 + ", 4.8.0"})
  void theRecipeRemovesTheWarningAndFollowsTheMaster(String boot, String redisson)
      throws Exception {
    assumeTrue(SampleBuild.missing().isEmpty(), SampleBuild.missing());
    BootBuild build =
        BootBuild.resolve(
                boot,
                directory,
                "spring-boot-starter-data-redis",
                "org.redisson:redisson-spring-boot-starter:" + redisson)
            .compile("redisson");
    try (RedisServers servers = RedisServers.open(Access.password("secret"))) {
      RedisGroup group = servers.group(2);
      Files.writeString(
          directory.resolve("application.properties"),
          """
          jedis-failover.nodes=%s
          jedis-failover.election=nodes
          jedis-failover.sentinel-port.listen=127.0.0.1:%d
          spring.data.redis.password=secret
          """
              .formatted(
                  group.nodes().stream()
                      .map(node -> "localhost:" + node.port())
                      .collect(joining(",")),
                  servers.ports().any(RedisServers.LOOPBACK)));
      warnsWithoutTheRecipe(build, group.master());
      followsTheMaster(build, group);
    }
    usesASingleServer(build);
  }

  private static void warnsWithoutTheRecipe(BootBuild build, RedisNode master) throws IOException {
    try (BootProcess application =
        build.start("redisson.Application", "--spring.data.redis.port=" + master.port())) {
      application.closeInput();
      assertThat(application.awaitExit(0))
          .contains("FACTORY FailoverConnectionFactory")
          .containsOnlyOnce("follow a failover: 'redisson' [localhost:" + master.port() + "].");
    }
  }

  private static void followsTheMaster(BootBuild build, RedisGroup group) throws IOException {
    try (BootProcess application =
        build.start("redisson.Application", "--spring.profiles.active=recipe")) {
      awaitLock(application, "first", group.master());
      try (RedisFailoverClient operator =
          RedisFailoverClient.builder()
              .nodes(group.addresses())
              .settings(Map.of("election", "nodes", "password", "secret"))
              .build()) {
        Readiness.await(group, operator);
        operator.switchover();
        Readiness.await(group, operator);
        RedisNode old = group.master();
        awaitLock(application, "after-switchover", old);

        old.kill();
        awaitLock(application, "after-crash", group.awaitMasterOtherThan(old));
      }
    }
  }

  private static void usesASingleServer(BootBuild build) throws IOException {
    try (RedisServers servers = RedisServers.open();
        RedisNode single = servers.start();
        BootProcess application =
            build.start(
                "redisson.Application",
                "--spring.profiles.active=recipe",
                "--jedis-failover.nodes=" + single,
                "--spring.data.redis.password=")) {
      awaitLock(application, "single", single);
    }
  }

  /** Redisson's calls can fail until it has found the new master. */
  private static void awaitLock(BootProcess application, String name, RedisNode master)
      throws IOException {
    assertThat(application.awaitLine("FACTORY")).isEqualTo("FailoverConnectionFactory");
    await()
        .pollInterval(Duration.ofMillis(500))
        .untilAsserted(
            () -> {
              application.send(name);
              assertThat(master.command("EXISTS", name)).as(application.log()).isEqualTo(1L);
            });
    assertThat(application.log()).doesNotContain("fixed address", "ignore");
  }
}
