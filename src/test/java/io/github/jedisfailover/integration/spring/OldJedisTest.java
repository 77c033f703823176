package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A Jedis that is too old, in place of ours, in a process of its own. */
@Tag("slow")
class OldJedisTest {
  private static final Path OLD = Path.of("target", "jedis-releases", "jedis-5.2.0.jar");

  @Test
  void theStartFailsAndSaysWhatToWrite() throws Exception {
    assertThat(OLD).as("copied by the build").exists();

    Outcome outcome = start("--jedis-failover.nodes=127.0.0.1:6379");

    assertThat(outcome.status()).as(outcome.output()).isEqualTo(1);
    assertThat(outcome.output())
        .contains(
            "PLAIN Jedis Failover needs Jedis 6.0.0 or later, but the class path has Jedis 5.2.0")
        .containsPattern("(?m)^APPLICATION FAILED TO START$")
        .containsPattern(
            "(?m)^Jedis Failover needs Jedis 6.0.0 or later, but the Jedis on the class path is 5\\.2\\.0: ")
        .contains("use Spring Boot 3.5 or later with the Jedis version that it manages")
        .containsPattern("(?m)^Remove any version that the build sets for Jedis")
        .containsPattern("(?m)^ +redis.clients:jedis:6.0.0$")
        .doesNotContain("<jedis.version>", "does not support Spring Boot");
  }

  @Test
  void whoDoesNotUseTheClientIsLeftAlone() throws Exception {
    Outcome outcome = start("--spring.data.redis.client-type=lettuce");

    assertThat(outcome.status()).as(outcome.output()).isZero();
    assertThat(outcome.output()).contains("STARTED");
  }

  private record Outcome(int status, String output) {}

  private static Outcome start(String argument) throws IOException, InterruptedException {
    String classPath =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(e -> e.matches(".*[/\\\\]jedis-8[^/\\\\]*\\.jar") ? OLD.toString() : e)
            .collect(Collectors.joining(File.pathSeparator));
    assertThat(classPath).contains(OLD.toString());
    Process process =
        new ProcessBuilder(
                List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-XX:TieredStopAtLevel=1",
                    "-Xmx256m",
                    "-Dha.root=INFO",
                    "-cp",
                    classPath,
                    BootMain.class.getName(),
                    "--spring.main.banner-mode=off",
                    argument))
            .redirectErrorStream(true)
            .start();
    try {
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
      return new Outcome(process.exitValue(), output);
    } finally {
      process.destroyForcibly();
    }
  }
}
