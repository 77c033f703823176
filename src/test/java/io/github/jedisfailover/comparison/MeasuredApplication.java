package io.github.jedisfailover.comparison;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.health.HealthStatus;
import io.github.jedisfailover.testsupport.ServingJvm;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * The program of each JVM in a {@link Fleet}. It has one client, and answers the requests {@code
 * healthy}, {@code leads}, {@code threads}, {@code write} and {@code result}.
 */
final class MeasuredApplication {
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final Set<Thread> threadsOfJvm = Thread.getAllStackTraces().keySet();
  private final RedisFailoverClient client;
  private FutureTask<Long> firstWrite;

  private MeasuredApplication(Map<String, String> settings) {
    client = RedisFailoverClient.builder().clientName("app").settings(settings).build();
    client.set("key", "value");
    client.get("key");
  }

  /**
   * Runs until its input ends.
   *
   * @param arguments the client's settings, each as {@code name=value}
   */
  public static void main(String... arguments) throws IOException {
    Map<String, String> settings =
        Stream.of(arguments)
            .map(argument -> argument.split("=", 2))
            .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    ServingJvm.serve(new MeasuredApplication(settings)::answer);
  }

  private String answer(String request) {
    return switch (request) {
      case "healthy" -> Boolean.toString(isHealthy());
      case "leads" -> Boolean.toString(client.dump().contains("node election: this client leads"));
      case "threads" -> threads();
      case "write" -> beginWrites();
      case "result" -> result();
      default -> throw new IllegalArgumentException("unknown request " + request);
    };
  }

  private boolean isHealthy() {
    return client.health().status() == HealthStatus.UP
        && client.topology().current().nodes().stream().filter(NodeView::fitForReads).count()
            == Fleet.NODES;
  }

  /** Lists every thread that has started since before the client was built. */
  private String threads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> !threadsOfJvm.contains(thread))
        .map(Thread::getName)
        .sorted()
        .collect(Collectors.joining(","));
  }

  /** Returns the master that the writes go to. */
  private String beginWrites() {
    NodeAddress master = master().orElseThrow();
    firstWrite = new FutureTask<>(() -> writeUntilReplaced(master));
    Thread writer = new Thread(firstWrite, "writer");
    writer.setDaemon(true);
    writer.start();
    return master.toString();
  }

  /** Returns the {@link System#nanoTime()} at which another master has acknowledged a write. */
  private long writeUntilReplaced(NodeAddress old) {
    while (true) {
      boolean replaced = isReplaced(old);
      try {
        client.set("key", "value");
        if (replaced) {
          return System.nanoTime();
        }
        if (!isReplaced(old)) {
          LockSupport.parkNanos(PAUSE_NANOS);
        }
      } catch (JedisConnectionException e) {
        // The write was in flight when the master was killed. The next one waits for a master.
      }
    }
  }

  private boolean isReplaced(NodeAddress old) {
    return master().filter(master -> !master.equals(old)).isPresent();
  }

  private Optional<NodeAddress> master() {
    return client.topology().current().master().map(NodeView::address);
  }

  private String result() {
    try {
      return firstWrite.get().toString();
    } catch (ExecutionException e) {
      throw new IllegalStateException("the writer has failed", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while waiting for the writer", e);
    }
  }
}
