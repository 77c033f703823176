package io.github.jedisfailover.acceptance.pools;

import io.github.jedisfailover.RedisFailoverClient;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.Response;
import redis.clients.jedis.util.SafeEncoder;

/**
 * The application of {@link DirectMemoryIT}. Its threads all stay alive, as those of a web server
 * do. The arguments are settings in the form {@code name=value}.
 */
final class DirectMemoryMain {
  static final int THREADS = 300;

  private DirectMemoryMain() {}

  public static void main(String[] arguments) throws Exception {
    Map<String, String> settings = new HashMap<>();
    for (String argument : arguments) {
      String[] parts = argument.split("=", 2);
      settings.put(parts[0], parts[1]);
    }
    ExecutorService threads = Executors.newFixedThreadPool(THREADS);
    try (RedisFailoverClient redis = RedisFailoverClient.builder().settings(settings).build()) {
      Random random = new Random(1);
      for (int size : new int[] {100, 4_000, 20_000, 1_000_000}) {
        byte[] value = new byte[size];
        random.nextBytes(value);
        onEachThread(threads, redis, value);
      }
      System.out.println("direct=" + directBytes());
    } finally {
      threads.shutdownNow();
    }
  }

  private static void onEachThread(ExecutorService threads, RedisFailoverClient redis, byte[] value)
      throws InterruptedException, ExecutionException {
    CyclicBarrier start = new CyclicBarrier(THREADS);
    // The replicas must keep up with the large values.
    Semaphore turns = new Semaphore(Math.min(THREADS, 4_000_000 / value.length));
    Callable<Void> task =
        () -> {
          start.await();
          turns.acquire();
          try {
            storeAndRead(redis, value);
          } finally {
            turns.release();
          }
          return null;
        };
    for (Future<Void> result : threads.invokeAll(Collections.nCopies(THREADS, task))) {
      result.get();
    }
  }

  private static void storeAndRead(RedisFailoverClient redis, byte[] value) {
    byte[] key = SafeEncoder.encode(Thread.currentThread().getName());
    for (int i = 0; i < (value.length < 8_000 ? 10 : 1); i++) {
      redis.set(key, value);
      require(value, redis.get(key));
    }
    try (AbstractPipeline pipeline = redis.pipelined()) {
      pipeline.set(key, value);
      Response<byte[]> read = pipeline.getDel(key);
      pipeline.sync();
      require(value, read.get());
    }
  }

  private static void require(byte[] expected, byte[] actual) {
    if (!Arrays.equals(expected, actual)) {
      throw new AssertionError("A value of " + expected.length + " bytes has changed");
    }
  }

  private static long directBytes() {
    return ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
        .filter(pool -> "direct".equals(pool.getName()))
        .mapToLong(BufferPoolMXBean::getMemoryUsed)
        .sum();
  }
}
