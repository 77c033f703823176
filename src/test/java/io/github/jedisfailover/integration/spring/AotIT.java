package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.util.FileSystemUtils;
import org.springframework.util.StringUtils;

/**
 * Runs an application with a cache, Actuator and optional reactive access from the result of
 * Spring's AOT processing.
 */
@Tag("spring")
class AotIT {
  private static final String AOT = "-Dspring.aot.enabled=true";
  private static final String MAIN = "aot.Application";
  private static final String OPTIONS =
      "jedis-failover.cacheable-fallback=true\njedis-failover.reactive=true\n";

  @TempDir Path directory;

  @BeforeAll
  static void maven() {
    assumeTrue(SampleBuild.missing().isEmpty(), SampleBuild.missing());
  }

  @ParameterizedTest
  @CsvSource({
    BootBuild.BOOT_3 + ", true",
    BootBuild.BOOT_4 + ", true",
    BootBuild.BOOT_4 + ", false"
  })
  void theApplicationSurvivesAFailover(String boot, boolean hasOptions) throws Exception {
    try (RedisServers servers = RedisServers.open()) {
      RedisGroup group = servers.group(2);
      BootBuild build =
          BootBuild.resolve(
              boot,
              directory,
              "spring-boot-starter-data-redis",
              "spring-boot-starter-cache",
              "spring-boot-starter-actuator",
              "spring-boot-starter-web");
      Files.writeString(
          build.classes().resolve("application.properties"),
          """
          jedis-failover.nodes=127.0.0.1:%d
          jedis-failover.observations=true
          management.endpoints.web.exposure.include=health,metrics
          management.endpoint.health.show-details=always
          server.address=127.0.0.1
          server.port=0
          """
                  .formatted(servers.ports().any(RedisServers.LOOPBACK))
              + (hasOptions ? OPTIONS : ""));
      process(build);
      assertThat(nativeHints())
          .contains("RedisConnectionDetails$Standalone", "getStandalone", "RedisStreamCommands");

      String nodes = StringUtils.collectionToCommaDelimitedString(group.nodes());
      try (BootProcess application = build.start(AOT, MAIN, "--jedis-failover.nodes=" + nodes)) {
        String port = application.awaitLine("PORT");
        await()
            .untilAsserted(
                () ->
                    assertThat(actuator(port, "health/jedisFailover"))
                        .contains("\"status\":\"UP\""));
        RedisNode old = group.master();
        awaitCached(application, old, hasOptions);
        group.awaitReplicated();

        old.kill();
        RedisNode master = group.awaitMasterOtherThan(old);

        awaitCached(application, master, hasOptions);
        assertThat(actuator(port, "metrics/jedis.failover.command")).contains("db.operation");
        assertThat(application.log()).contains("AOT-processed").doesNotContain("fixed address");
      }

      try (BootProcess test =
          build.start(
              "-Djedis-failover.nodes=" + nodes,
              AOT,
              MAIN,
              "--spring.data.redis.port=" + servers.start().port())) {
        test.closeInput();
        assertThat(test.awaitExit(1)).contains("'commandLineArgs'", "'systemProperties'");
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    BootBuild.BOOT_3 + ", --jedis-failover.enabled=false",
    BootBuild.BOOT_4 + ", --other=1"
  })
  void artifactsWithoutTheClientStopTheApplication(String boot, String atBuildTime)
      throws Exception {
    BootBuild build =
        BootBuild.resolve(
            boot, directory, "spring-boot-starter-data-redis", "spring-boot-starter-cache");
    process(build, atBuildTime);

    try (RedisServers servers = RedisServers.open();
        BootProcess application =
            build.start(
                AOT,
                MAIN,
                "--jedis-failover.nodes=" + servers.start(),
                "--spring.data.redis.port=" + servers.start().port())) {
      application.closeInput();
      assertThat(application.awaitExit(1)).contains("AOT artifacts contain no client");
    }
  }

  /** Repeats the request, because the fallback may skip the cache on a busy machine. */
  private static void awaitCached(BootProcess application, RedisNode master, boolean reactive) {
    await()
        .untilAsserted(
            () -> {
              String key = UUID.randomUUID().toString();
              application.send(key);
              String price = application.awaitLine(key);
              assertThat(master.command("SCARD", key))
                  .as("one write per template")
                  .isEqualTo(reactive ? 2L : 1L);
              assertThat(master.command("GET", "prices::tea")).asString().contains(price);
            });
  }

  private String nativeHints() throws IOException {
    StringBuilder hints = new StringBuilder();
    try (Stream<Path> files =
        Files.list(directory.resolve("resources/META-INF/native-image/tests/application"))) {
      for (Path file : files.toList()) {
        hints.append(Files.readString(file));
      }
    }
    return hints.toString();
  }

  /** Does the work of the Maven goal {@code spring-boot:process-aot}. */
  private void process(BootBuild build, String... arguments) throws IOException {
    String sources = directory.resolve("generated").toString();
    Path resources = directory.resolve("resources");
    List<String> command =
        new ArrayList<>(
            List.of(
                "org.springframework.boot.SpringApplicationAotProcessor",
                MAIN,
                sources,
                resources.toString(),
                resources.toString(),
                "tests",
                "application"));
    command.addAll(List.of(arguments));
    try (BootProcess processor = build.compile("aot").start(command.toArray(String[]::new))) {
      processor.awaitExit(0);
    }
    FileSystemUtils.copyRecursively(resources, build.classes());
    build.compile(sources);
  }

  private static String actuator(String port, String path)
      throws IOException, InterruptedException {
    URI uri = URI.create("http://127.0.0.1:" + port + "/actuator/" + path);
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
        .body();
  }
}
