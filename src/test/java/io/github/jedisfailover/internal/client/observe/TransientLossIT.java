package io.github.jedisfailover.internal.client.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.health.HealthReport;
import io.github.jedisfailover.health.HealthStatus;
import io.github.jedisfailover.internal.testkit.Signals;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Health is not {@code DOWN} while the master is healthy, however often it is sampled. */
class TransientLossIT {
  private final RedisServers servers = RedisServers.open();
  private final RedisGroup group = servers.group(0);
  private final Path output = servers.scratch("sampler").resolve("output.txt");
  private Process sampler;

  /** Runs a client with a monitor, and prints its health whenever that changes. */
  public static void main(String[] arguments) {
    MonitorConfig monitor =
        MonitorConfig.builder()
            .voters(arguments[1])
            .listen(arguments[1])
            .downAfter(Duration.ofSeconds(1))
            .build();
    try (RedisFailoverClient client =
        RedisFailoverClient.builder().nodes(arguments[0]).monitor(monitor).build()) {
      String last = "";
      ProcessHandle test = ProcessHandle.current().parent().orElseThrow();
      while (test.isAlive()) {
        HealthReport health = client.health();
        String line = "health " + health.status() + " master " + health.nodes().get(0).status();
        if (!line.equals(last)) {
          System.out.println(line);
        }
        last = line;
        LockSupport.parkNanos(100_000);
      }
    }
  }

  @BeforeEach
  void start() throws IOException {
    sampler =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dha.log=WARN",
                "-cp",
                System.getProperty("java.class.path"),
                TransientLossIT.class.getName(),
                group.master().toString(),
                RedisServers.LOOPBACK + ":" + servers.ports().any(RedisServers.LOOPBACK))
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    await("the first sample").atMost(Waits.DEFAULT).until(() -> !lines("health ").isEmpty());
  }

  @AfterEach
  void close() {
    if (sampler != null) {
      Signals.kill(sampler);
    }
    servers.close();
  }

  @Test
  void afterAPauseOfTheJvm() throws IOException, InterruptedException {
    for (int i = 0; i < 3; i++) {
      int before = lines(" ms late").size();
      Signals.freeze(sampler);
      Thread.sleep(1_300); // The pause itself, which is longer than downAfter.
      Signals.thaw(sampler);
      await("the monitor has noticed the pause")
          .atMost(Waits.DEFAULT)
          .until(() -> lines(" ms late").size() > before);
    }
    assertDownOnlyAfterACrash();
  }

  @Test
  void whileTheMonitorReconnects() throws IOException {
    await("a sample without a connection")
        .atMost(Waits.DEFAULT)
        .until(
            () -> {
              group.master().command("CLIENT", "KILL", "TYPE", "normal");
              return !lines("master DOWN").isEmpty();
            });
    assertDownOnlyAfterACrash();
  }

  private void assertDownOnlyAfterACrash() throws IOException {
    String down = "health " + HealthStatus.DOWN;
    assertThat(lines(down)).as(Files.readString(output)).isEmpty();
    group.master().kill();
    await(down).atMost(Waits.DEFAULT).until(() -> !lines(down).isEmpty());
  }

  private List<String> lines(String text) throws IOException {
    return Files.readAllLines(output).stream().filter(line -> line.contains(text)).toList();
  }
}
