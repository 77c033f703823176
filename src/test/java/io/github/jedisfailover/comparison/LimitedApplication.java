package io.github.jedisfailover.comparison;

import io.github.jedisfailover.testsupport.ServingJvm;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisException;

/**
 * The application of {@link CpuLimit}. Its 200 threads attempt about 2,000 writes per second. It
 * answers the requests {@code write}, {@code compute THREADS} and {@code resumed NANOS}.
 */
final class LimitedApplication {
  private static final int WRITERS = 200;
  private static final long MEAN_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final UnifiedJedis client;

  /** Maps the start of each acknowledged write to its end, in {@link System#nanoTime()}. */
  private final NavigableMap<Long, Long> acknowledged = new ConcurrentSkipListMap<>();

  private LimitedApplication(UnifiedJedis client) {
    this.client = client;
    client.set("key", "value");
  }

  /**
   * Runs until its input ends.
   *
   * @param arguments a {@link ClientOption}, and the addresses of its Sentinels or else its nodes
   */
  public static void main(String... arguments) throws IOException {
    List<NodeAddress> addresses = Stream.of(arguments).skip(1).map(NodeAddress::parse).toList();
    try (UnifiedJedis client =
        ClientOption.parse(arguments[0]).withSentinels()
            ? Subject.jedis(addresses)
            : ReadmeSettings.client(addresses.toArray(NodeAddress[]::new)).build()) {
      ServingJvm.serve(new LimitedApplication(client)::answer);
    }
  }

  private String answer(String request) {
    String[] words = request.split(" ", 2);
    return switch (words[0]) {
      case "write" -> repeat(WRITERS, this::write);
      case "compute" -> repeat(Integer.parseInt(words[1]), LimitedApplication::compute);
      case "resumed" -> Long.toString(awaitWriteAfter(Long.parseLong(words[1])));
      default -> throw new IllegalArgumentException("unknown request " + request);
    };
  }

  private static String repeat(int threads, Runnable step) {
    for (int i = 0; i < threads; i++) {
      new Thread(() -> Stream.generate(() -> step).forEach(Runnable::run)).start();
    }
    return "started";
  }

  private void write() {
    LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(2 * MEAN_PAUSE_NANOS));
    long start = System.nanoTime();
    try {
      client.set("key", "value");
      acknowledged.put(start, System.nanoTime());
    } catch (JedisException e) {
      // Only acknowledged writes end the outage.
    }
  }

  /** Uses the CPU without allocating memory, so that it causes no garbage collection. */
  private static void compute() {
    ThreadLocalRandom.current().nextLong();
  }

  /** Returns the earliest end of an acknowledged write that began after this time. */
  private long awaitWriteAfter(long nanos) {
    while (acknowledged.higherKey(nanos) == null) {
      LockSupport.parkNanos(MEAN_PAUSE_NANOS);
    }
    return Collections.min(acknowledged.tailMap(nanos, false).values());
  }
}
