package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.testing.Access;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testing.containers.Engine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.util.StringUtils;

/** Runs {@code FLUSHALL} in an application that has both a configured group and a container. */
@Tag("deploy")
class ServiceContainerIT {
  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {BootBuild.BOOT_3, BootBuild.BOOT_4})
  void onlyTheContainerIsErased(String boot) throws Exception {
    assumeTrue(SampleBuild.missing().isEmpty(), SampleBuild.missing());
    Engine.assume();
    BootBuild build =
        BootBuild.resolve(
                boot,
                directory,
                "spring-boot-starter-data-redis",
                "spring-boot-testcontainers",
                "spring-boot-docker-compose")
            .compile("service");

    erase(build.without("spring-boot-docker-compose"), "testcontainers");

    Engine.assumeCompose();
    Files.writeString(
        directory.resolve("compose.yaml"),
        """
        services:
          redis:
            image: %s
            command: redis-server --protected-mode no --dbfilename compose
            network_mode: bridge
            ports: ["127.0.0.1::6379"]
            labels:
              org.springframework.boot.service-connection: redis
        """
            .formatted(Engine.image()));
    erase(build.without("lettuce"), "compose");
  }

  private static void erase(BootBuild build, String profile) throws IOException {
    try (RedisServers servers = RedisServers.open(Access.password("secret"))) {
      RedisGroup group = servers.group(2);
      group.master().command("SET", "precious", "1");
      try (BootProcess application =
          build.start(
              "service.Application",
              "--spring.profiles.active=" + profile,
              "--spring.docker.compose.stop.command=down",
              "--image=" + Engine.image(),
              "--jedis-failover.nodes="
                  + StringUtils.collectionToCommaDelimitedString(group.nodes()),
              "--jedis-failover.password=secret")) {
        String log = application.awaitExit(0);

        assertThat(group.master().command("GET", "precious")).isEqualTo("1");
        assertThat(log)
            .contains("ERASED {dbfilename=" + profile, "replaces the configured")
            .doesNotContain("ignores the address");
      }
    }
  }
}
