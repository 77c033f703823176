package io.github.jedisfailover.acceptance.cache;

import static io.github.jedisfailover.acceptance.cache.Caching.cache;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.CacheLimits;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.ChildJvm;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.csc.Cache;
import redis.clients.jedis.csc.CacheConfig;

/**
 * Reads ten times as many keys as the cache holds, in a JVM with a small heap, and compares the
 * heap that the full cache retains with {@code maxBytes}.
 */
@Tag("client")
class CacheMemoryIT {
  private static final int MAX_BYTES = 10 << 20;
  private static final int MIB = 1 << 20;
  private static final int KEYS_AT_ONCE = 50;

  /** Each workload takes the sizes of its values in turn. */
  private static final List<List<Integer>> WORKLOADS =
      List.of(
          List.of(10),
          List.of(20_000),
          List.of(MIB),
          List.of(10, 100, 1_000, 10_000, 100_000, MIB));

  private static final String CREATE =
      "for i, key in ipairs(KEYS) do redis.call('SETRANGE', key, ARGV[i] - 1, 'x') end";

  @Test
  void theHeapThatTheCacheRetainsStaysWithinTheLimit() throws Exception {
    try (RedisServers servers = RedisServers.open()) {
      // The garbage collector with regions wastes the most memory on large arrays.
      List<String> command = ChildJvm.command("-Xmx48m", "-XX:-UseSerialGC", "-XX:+UseG1GC");
      command.addAll(List.of(CacheMemoryIT.class.getName(), servers.start().address().toString()));
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      System.out.print(output);
      assertThat(process.waitFor()).as(output).isZero();
      assertThat(output.lines().filter(line -> line.contains("retained"))).hasSameSizeAs(WORKLOADS);
    }
  }

  public static void main(String[] arguments) {
    try (RedisFailoverClient client =
        RedisFailoverClient.builder()
            .nodes(arguments[0])
            .staticNodes()
            .cacheConfig(CacheConfig.builder().maxSize(Integer.MAX_VALUE).build())
            .cacheLimits(CacheLimits.DEFAULT.withMaxBytes(MAX_BYTES))
            .build()) {
      // The first large value allocates the client's filter of large keys, which is not the
      // cache's.
      client.set("large", "x".repeat(100_000));
      read(client, 0, List.of(10));
      assertThat(client.getCache().flush()).isNotNegative(); // This loads the classes.
      long baseline = usedHeap();
      for (List<Integer> sizes : WORKLOADS) {
        client.flushAll();
        Cache cache = client.getCache();
        cache.getAndResetStats();
        int keys = 0;
        while (keys <= 10 * cache.getSize() || cache.getStats().getEvictCount() == 0) {
          read(client, keys, sizes);
          keys += KEYS_AT_ONCE;
        }
        long retained = usedHeap() - baseline;
        System.out.printf(
            "values of %s bytes: %d keys read, %d cached, %d of %d bytes retained%n",
            sizes, keys, cache.getSize(), retained, MAX_BYTES);
        assertThat(retained).isBetween(MAX_BYTES / 4L, (long) MAX_BYTES);
      }
    }
  }

  private static void read(RedisFailoverClient client, int first, List<Integer> sizes) {
    List<Integer> numbers = IntStream.range(first, first + KEYS_AT_ONCE).boxed().toList();
    List<String> keys = numbers.stream().map(i -> "product:" + i).toList();
    List<String> lengths =
        numbers.stream().map(i -> sizes.get(i % sizes.size()).toString()).toList();
    client.eval(CREATE, keys, lengths);
    for (int i = 0; i < keys.size(); i++) {
      assertThat(client.get(keys.get(i)).length()).hasToString(lengths.get(i));
    }
  }

  private static long usedHeap() {
    System.gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }
}
