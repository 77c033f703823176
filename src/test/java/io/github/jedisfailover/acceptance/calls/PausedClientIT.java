package io.github.jedisfailover.acceptance.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.SharedConnections;
import io.github.jedisfailover.internal.testkit.Signals;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.ChildJvm;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.DefaultJedisClientConfig;

/** A reply that arrives while the application's JVM is paused is accepted, as it is in Jedis. */
class PausedClientIT {
  private static final int THREADS = 8;
  private static final int SOCKET_TIMEOUT_MILLIS = 1_500;

  @ParameterizedTest
  @EnumSource(names = {"OFF", "ALL"})
  void noAnsweredWriteFails(SharedConnections shared) throws Exception {
    try (RedisServers servers = RedisServers.open()) {
      RedisNode master = servers.start();
      Process application = start(master, shared);
      try (BufferedReader output = application.inputReader()) {
        for (int pause = 0; pause < 2; pause++) {
          pauseWithWritesInFlight(application, master);
        }
        application.getOutputStream().close();

        assertThat(output.lines().toList()).containsExactly("done");
      } finally {
        Signals.kill(application);
      }
    }
  }

  private static void pauseWithWritesInFlight(Process application, RedisNode master) {
    long before = master.calls("incr");
    await().atMost(Waits.DEFAULT).until(() -> master.calls("incr") > before + 2_000);
    master.command("CLIENT", "PAUSE", "100", "WRITE");
    Signals.freeze(application);
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(SOCKET_TIMEOUT_MILLIS + 500);
    await().until(() -> System.nanoTime() - end > 0);
    Signals.thaw(application);
  }

  private static Process start(RedisNode master, SharedConnections shared) throws IOException {
    List<String> command = ChildJvm.command("-Xmx128m");
    command.addAll(
        List.of(Application.class.getName(), master.address().toString(), shared.name()));
    return new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
  }

  /** Writes until its input ends, and prints each failure. */
  static final class Application {
    private static volatile boolean ended;

    private Application() {}

    public static void main(String... arguments) throws IOException, InterruptedException {
      try (RedisFailoverClient redis =
          RedisFailoverClient.builder()
              .nodes(NodeAddress.parse(arguments[0]))
              .staticNodes()
              .clientConfig(
                  DefaultJedisClientConfig.builder()
                      .socketTimeoutMillis(SOCKET_TIMEOUT_MILLIS)
                      .build())
              .sharedConnections(SharedConnections.valueOf(arguments[1]))
              .build()) {
        List<Thread> writers = new ArrayList<>();
        for (int i = 0; i < THREADS; i++) {
          writers.add(new Thread(() -> write(redis)));
        }
        writers.forEach(Thread::start);
        System.in.readAllBytes();
        ended = true;
        for (Thread writer : writers) {
          writer.join();
        }
      }
      System.out.println("done");
    }

    private static void write(RedisFailoverClient redis) {
      while (!ended) {
        try {
          redis.incr("n");
        } catch (RuntimeException e) {
          System.out.println(e);
        }
      }
    }
  }
}
