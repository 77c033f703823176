package io.github.jedisfailover.bench;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Measures the longest read while the master is frozen and not yet replaced. Eight readers read the
 * keys of their client's eight writers, so they need the master until the client detects the hang.
 * A failed call ends the benchmark. Option: {@code --freezes N} (default 9).
 */
public final class FrozenMaster {
  private static final int PAIRS = 8;
  private static final long PAUSE_MILLIS = 5;
  private static final long PHASE_MILLIS = 1_000;

  private final RedisFailoverClient client;
  private volatile boolean measuring;
  private volatile boolean over;

  private FrozenMaster(RedisFailoverClient client) {
    this.client = client;
  }

  public static void main(String[] args) throws InterruptedException, ExecutionException {
    int freezes = Integer.parseInt(Benchmarks.option(args, "--freezes").orElse("9"));
    List<Double> millis = new ArrayList<>();
    try (RedisServers servers = RedisServers.open()) {
      RedisGroup group = servers.group(2);
      for (int i = 0; i <= freezes; i++) {
        try (RedisFailoverClient client =
            RedisFailoverClient.builder().nodes(group.addresses()).staticNodes().build()) {
          millis.add(new FrozenMaster(client).longestReadNanos(group.master()) / 1e6);
        }
      }
    }
    System.out.printf(
        "%nLongest read at a frozen master, ms: median of %d freezes [95 %%] %s, first freeze of the JVM %.0f%n",
        freezes, Turns.withInterval(millis.subList(1, millis.size())), millis.get(0));
  }

  private long longestReadNanos(RedisNode master) throws InterruptedException, ExecutionException {
    ExecutorService threads = Executors.newCachedThreadPool();
    List<Future<Long>> readers = new ArrayList<>();
    List<Future<Long>> writers = new ArrayList<>();
    try {
      for (int i = 0; i < PAIRS; i++) {
        String key = "counter:" + i;
        writers.add(threads.submit(() -> longestCallNanos(() -> client.incr(key))));
        readers.add(threads.submit(() -> longestCallNanos(() -> client.get(key))));
      }
      Thread.sleep(PHASE_MILLIS);
      measuring = true;
      master.freeze();
      Thread.sleep(PHASE_MILLIS);
    } finally {
      over = true;
      threads.shutdown();
      master.thaw();
    }
    long longest = 0;
    for (int i = 0; i < PAIRS; i++) {
      writers.get(i).get();
      longest = Math.max(longest, readers.get(i).get());
    }
    return longest;
  }

  private long longestCallNanos(Runnable call) throws InterruptedException {
    long longest = 0;
    while (!over) {
      long start = System.nanoTime();
      call.run();
      longest = measuring ? Math.max(longest, System.nanoTime() - start) : 0;
      Thread.sleep(PAUSE_MILLIS);
    }
    return longest;
  }
}
