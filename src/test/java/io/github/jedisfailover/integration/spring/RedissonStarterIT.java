package io.github.jedisfailover.integration.spring;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.docs.PageCommands;
import io.github.jedisfailover.testing.Access;
import io.github.jedisfailover.testing.Readiness;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.TlsAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs Redisson's starter beside the library, with and without the manual's recipe. */
@Tag("spring")
class RedissonStarterIT {
  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({BootBuild.BOOT_3 + ", 3.52.0", BootBuild.BOOT_4 + ", 4.9.0"})
  void theRecipeRemovesTheWarningAndFollowsTheMaster(String boot, String redisson)
      throws Exception {
    assumeTrue(SampleBuild.missing().isEmpty(), SampleBuild.missing());
    BootBuild build =
        BootBuild.resolve(
                boot,
                directory,
                "spring-boot-starter-data-redis",
                "org.redisson:redisson-spring-boot-starter:" + redisson)
            .compile("redisson")
            .compile(recipe(redisson).toString());
    try (RedisServers servers = RedisServers.open(Access.password("secret"))) {
      RedisGroup group = servers.group(2);
      Files.writeString(
          directory.resolve("application.properties"),
          """
          jedis-failover.nodes=%s
          jedis-failover.sentinel-port.listen=127.0.0.1:%d
          jedis-failover.master-name=orders
          jedis-failover.password=secret
          """
              .formatted(hostNames(group), servers.ports().any(RedisServers.LOOPBACK)));
      warnsWithoutTheRecipe(build, group.master());
      followsTheMaster(build, group);
      usesASingleServer(build, servers.start());
    }
    Files.delete(directory.resolve("application.properties"));
    usesTlsWithAnEmptyPassword(build);
  }

  /** Wraps the manual's text in a configuration class, with its change for Redisson 3. */
  private Path recipe(String redisson) throws IOException {
    String text =
        PageCommands.blocks().stream()
            .map(PageCommands.Block::text)
            .filter(block -> block.contains("RedissonClient redisson("))
            .findFirst()
            .orElseThrow();
    if (redisson.startsWith("3.")) {
      text = text.replace("config.setUsername", "server.setUsername");
    }
    String header =
        """
        @org.springframework.context.annotation.Configuration
        @org.springframework.context.annotation.Profile("recipe")
        class Recipe {
        """;
    return Files.writeString(
        directory.resolve("Recipe.java"),
        "package redisson;" + text.replace("@Bean", header + "@Bean") + "}");
  }

  private static void warnsWithoutTheRecipe(BootBuild build, RedisNode master) throws IOException {
    try (BootProcess application =
        build.start(
            "redisson.Application",
            "--spring.data.redis.password=secret",
            "--spring.data.redis.port=" + master.port())) {
      application.closeInput();
      assertThat(application.awaitExit(0))
          .contains("FACTORY FailoverConnectionFactory")
          .doesNotContain("inject RedisConnectionFactory")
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
              .settings(Map.of("password", "secret", "masterName", "orders"))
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

  private static void usesASingleServer(BootBuild build, RedisNode single) throws IOException {
    single.command("ACL", "SETUSER", "app", "on", ">app-secret", "~*", "&*", "+@all");
    try (BootProcess application =
        build.start(
            "redisson.Application",
            "--spring.profiles.active=recipe",
            "--jedis-failover.nodes=" + single,
            "--jedis-failover.user=app",
            "--jedis-failover.password=app-secret")) {
      awaitLock(application, "single", single);
    }
  }

  private void usesTlsWithAnEmptyPassword(BootBuild build) throws IOException {
    assumeTrue(TlsAccess.missing().isEmpty(), TlsAccess.missing());
    TlsAccess tls = TlsAccess.create(directory, "dns:localhost,ip:127.0.0.1");
    try (RedisServers servers = RedisServers.open(tls)) {
      RedisGroup group = servers.group(2);
      int port = servers.ports().any(RedisServers.LOOPBACK);
      try (BootProcess application =
          build.start(
              "-Djavax.net.ssl.trustStore=" + tls.trusted(),
              "-Djavax.net.ssl.trustStorePassword=" + TlsAccess.STORE_PASSWORD,
              "redisson.Application",
              "--spring.profiles.active=recipe",
              "--spring.data.redis.password=",
              "--jedis-failover.nodes=" + hostNames(group),
              "--jedis-failover.tls=true",
              "--jedis-failover.sentinel-port.listen=127.0.0.1:" + port,
              "--jedis-failover.listener.tls.port=" + port,
              "--jedis-failover.listener.tls.key-store=" + tls.certificate(),
              "--jedis-failover.listener.tls.key-file=" + tls.key())) {
        awaitLock(application, "tls", group.master());
      }
    }
  }

  private static String hostNames(RedisGroup group) {
    return group.nodes().stream().map(node -> "localhost:" + node.port()).collect(joining(","));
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
    assertThat(application.log())
        .doesNotContain("fixed address", "ignore", "setting is deprecated");
  }
}
