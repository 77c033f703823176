package io.github.jedisfailover.acceptance.startup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.ServingJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPortMapper;

/** A new JVM builds a client. Frozen servers keep it in its start until the test is ready. */
@Tag("client")
class StarvedStartIT {
  private final RedisServers servers = RedisServers.open();
  private final RedisGroup group = servers.group(2);
  private final Path directory = servers.scratch("application");
  private final Path loadedClasses = directory.resolve("classes.log");

  @AfterEach
  void stop() {
    servers.close();
  }

  @Test
  void timeWithoutCpuDoesNotCountTowardsTheTimeout() {
    try (ServingJvm application = starting("startTimeout=8s")) {
      withholdCpu(application, Duration.ofSeconds(8));
      assertThat(application.request("waits")).isEqualTo("true");
      group.nodes().forEach(RedisNode::thaw);

      assertThat(application.request("result")).isEqualTo("OK");
    }
  }

  @Test
  void aStartThatGetsNoCpuNamesTheCause() {
    try (ServingJvm application = starting("staticNodes=true&startTimeout=1500ms")) {
      withholdCpu(application, Duration.ofSeconds(9));

      assertThat(application.request("result")).contains("CPU starvation", "'startTimeout'");
    }
  }

  /** On a busy host, the JVM is never paused, but its computations take long. */
  @Test
  void timeInWhichTheClientComputesDoesNotCountTowardsTheTimeout() {
    long end = System.nanoTime() + Duration.ofSeconds(4).toNanos();
    HostAndPortMapper slow =
        address -> {
          while (System.nanoTime() - end < 0) {
            Thread.onSpinWait();
          }
          return address;
        };
    try (RedisFailoverClient redis =
        RedisFailoverClient.builder()
            .nodes(group.master().address())
            .staticNodes()
            .clientConfig(
                DefaultJedisClientConfig.builder().resp3().hostAndPortMapper(slow).build())
            .startTimeout(Duration.ofSeconds(2))
            .build()) {
      assertThat(redis.set("key", "value")).isEqualTo("OK");
    }
  }

  @ParameterizedTest
  @CsvSource({"ElectionWarmUp, false", "ElectionWarmUp, true", "CircuitBreakerStateMachine, false"})
  void theRehearsalFollowsTheStart(String rehearsal, boolean asVoter) {
    String voter = "127.0.0.1:" + servers.ports().any("127.0.0.1");
    String mode = asVoter ? "monitors=" + voter + "&listen=" + voter + "&" : "";
    try (ServingJvm application = starting(mode + "startTimeout=1m")) {
      await()
          .failFast(() -> hasLoaded(rehearsal))
          .during(Duration.ofSeconds(3))
          .until(() -> !hasLoaded(rehearsal));
      group.nodes().forEach(RedisNode::thaw);

      assertThat(application.request("result")).isEqualTo("OK");
      await().until(() -> hasLoaded(rehearsal));
    }
  }

  @Test
  void aClientThatClosesEarlyLeavesTheRehearsalToTheNext() {
    try (ServingJvm application = starting("startTimeout=0s", "startTimeout=1m")) {
      group.nodes().forEach(RedisNode::thaw);

      assertThat(application.request("result")).isEqualTo("OK");
      await().until(() -> hasLoaded("ElectionWarmUp"));
    }
  }

  private boolean hasLoaded(String name) throws IOException {
    return Files.readString(loadedClasses).contains("." + name + " ");
  }

  private ServingJvm starting(String... settings) {
    group.nodes().forEach(RedisNode::freeze);
    String nodes =
        Arrays.stream(group.addresses()).map(Object::toString).collect(Collectors.joining(","));
    ServingJvm application =
        new ServingJvm(
            ServingJvm.java("-Xlog:class+load:file=" + loadedClasses),
            Application.class,
            Arrays.stream(settings)
                .map(query -> "redis+failover://" + nodes + "?" + query)
                .toList(),
            directory.resolve("errors.log"),
            line -> {});
    await().until(() -> Boolean.parseBoolean(application.request("waits")));
    return application;
  }

  private static void withholdCpu(ServingJvm application, Duration time) {
    application.freeze();
    await().pollDelay(time).until(() -> true);
    application.thaw();
  }

  /**
   * Builds a client from each URI, and writes with the last. It reports whether it still waits, or
   * the result.
   */
  public static final class Application {
    private Application() {}

    public static void main(String[] arguments) throws IOException {
      int last = arguments.length - 1;
      Arrays.stream(arguments, 0, last)
          .forEach(uri -> RedisFailoverClient.builder().uri(uri).build().close());
      CompletableFuture<String> result = new CompletableFuture<>();
      Thread builder = new Thread(() -> result.complete(write(arguments[last])));
      builder.start();
      ServingJvm.serve(
          request ->
              "result".equals(request) ? result.join() : String.valueOf(awaitsMaster(builder)));
    }

    private static boolean awaitsMaster(Thread builder) {
      return Arrays.stream(builder.getStackTrace())
          .anyMatch(
              frame ->
                  frame.getClassName().endsWith(".Startup")
                      && "master".equals(frame.getMethodName()));
    }

    private static String write(String uri) {
      try {
        return RedisFailoverClient.builder().uri(uri).build().set("key", "value");
      } catch (MasterUnavailableException e) {
        return e.toString();
      }
    }
  }
}
