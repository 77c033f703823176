package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.testing.ReplicatedRedis;
import io.github.jedisfailover.testsupport.ChildJvm;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts an application with a plain client on versions that the integration does not support. */
@Tag("spring")
class UnsupportedBootIT {
  @ParameterizedTest
  @ValueSource(strings = {"2.7.18", "3.2.12"})
  void theJarDoesNotStopTheApplication(String version, @TempDir Path directory) throws Exception {
    assumeTrue(SampleBuild.missing().isEmpty(), SampleBuild.missing());
    BootBuild boot =
        BootBuild.resolve(
                version,
                directory,
                "spring-boot-starter-data-redis",
                "spring-boot-starter-actuator",
                "org.springframework.session:spring-session-data-redis")
            .without("jedis-");
    String classPath =
        Stream.concat(
                Stream.of(boot.classPath()),
                Stream.of(ChildJvm.classPath().split(File.pathSeparator))
                    .filter(
                        jar -> new File(jar).getName().matches("(jedis|redis-authx|gson|json)-.*")))
            .collect(Collectors.joining(File.pathSeparator));
    // These versions of Spring cannot read the class files of newer JDKs.
    BootBuild full = new BootBuild(directory, classPath).compile("plain", "--release=17");
    BootBuild bare =
        full.without("spring-data")
            .without("spring-session")
            .without("spring-boot-actuator")
            .without("micrometer-core");
    try (var redis = ReplicatedRedis.builder().election(ElectionMode.NODES).replicas(0).start()) {
      String url = "redis://" + redis.master().address();
      for (BootBuild build : List.of(full, bare)) {
        try (BootProcess process =
            build.start(
                "plain.PlainApplication",
                "--node=" + redis.master().address(),
                "--spring.redis.url=" + url,
                "--spring.data.redis.url=" + url)) {
          process.awaitExit(0);
        }
      }
      assertThat(redis.master().command("GET", "starts")).isEqualTo("2");
    }
  }
}
