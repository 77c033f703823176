package io.github.jedisfailover.bench;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.comparison.ReadmeSettings;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import redis.clients.jedis.exceptions.JedisException;

/**
 * One failover on a {@link DelayedNetwork}, while three clients with 64 threads each append unique
 * values to a list. The writes alternate between {@code RPUSH} and a script.
 */
final class FailoverUnderWrites implements AutoCloseable {
  private static final int CLIENTS = 3;
  private static final int THREADS = CLIENTS * 64;
  private static final long MEAN_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(64);
  private static final long LOAD_MILLIS = 1_500;
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(40);
  private static final String LIST = "values";
  private static final String SCRIPT = "return redis.call('RPUSH', KEYS[1], ARGV[1])";

  private final RedisNode master;
  private final List<RedisFailoverClient> clients = new ArrayList<>();
  private final Set<String> failed = ConcurrentHashMap.newKeySet();
  private final AtomicLong acknowledged = new AtomicLong();

  /**
   * Completes after as many writes as there are threads, so that the fault meets a running load.
   */
  private final CompletableFuture<Boolean> running = new CompletableFuture<>();

  /**
   * @param writesPerSecond the rate before the fault
   * @param failedButStored the writes that threw, and that the new master has
   */
  record Result(long writesPerSecond, int exceptions, long failedButStored, int duplicates) {}

  FailoverUnderWrites(RedisServers servers, boolean retries) {
    List<RedisNode> nodes = DelayedNetwork.startNodes(servers, ReadmeSettings.REPLICAS);
    master = nodes.get(0);
    NodeAddress[] remote = nodes.stream().map(DelayedNetwork::remote).toArray(NodeAddress[]::new);
    for (int i = 0; i < CLIENTS; i++) {
      clients.add(ReadmeSettings.client(remote).settings(Map.of("retry-writes", retries)).build());
    }
    clients.forEach(ReadmeSettings::awaitHealthy);
  }

  Result run(boolean saturated, boolean losesHost) throws InterruptedException {
    CompletableFuture<Long> fault =
        running.thenApplyAsync(
            any -> strike(losesHost),
            CompletableFuture.delayedExecutor(LOAD_MILLIS, TimeUnit.MILLISECONDS));
    try (Crowd crowd = new Crowd(THREADS, Thread::new)) {
      crowd.runOnce(thread -> writeUntilRecovered(thread, saturated, fault), LOAD_MILLIS);
    }
    long rate = fault.join();
    List<String> stored = clients.get(0).reading(ReadFrom.MASTER).lrange(LIST, 0, -1);
    Set<String> distinct = new HashSet<>(stored);
    if (losesHost) {
      DelayedNetwork.dropPacketsFrom(master, false);
    }
    return new Result(
        rate,
        failed.size(),
        failed.stream().filter(distinct::contains).count(),
        stored.size() - distinct.size());
  }

  /** Returns the writes per second until now. */
  private long strike(boolean losesHost) {
    long rate = (acknowledged.get() - THREADS) * 1_000 / LOAD_MILLIS;
    if (losesHost) {
      DelayedNetwork.dropPacketsFrom(master, true);
    }
    master.kill();
    return rate;
  }

  /** Returns when a write that began after the fault is acknowledged. */
  private void writeUntilRecovered(int thread, boolean saturated, Future<?> fault) {
    long start = System.nanoTime();
    for (int number = 0; System.nanoTime() - start < PATIENCE_NANOS; number++) {
      if (!saturated) {
        LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(2 * MEAN_PAUSE_NANOS));
      }
      boolean struck = fault.isDone();
      if (write(clients.get(thread % CLIENTS), thread + ":" + number, number % 2 == 0) && struck) {
        return;
      }
    }
    throw new IllegalStateException("The writes have not resumed after the fault");
  }

  private boolean write(RedisFailoverClient client, String value, boolean byScript) {
    try {
      if (byScript) {
        client.eval(SCRIPT, 1, LIST, value);
      } else {
        client.rpush(LIST, value);
      }
      if (acknowledged.incrementAndGet() == THREADS) {
        running.complete(true);
      }
      return true;
    } catch (JedisException e) {
      failed.add(value);
      return false;
    }
  }

  @Override
  public void close() {
    clients.forEach(RedisFailoverClient::close);
  }
}
