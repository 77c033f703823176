package io.github.jedisfailover.acceptance.pools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.ReplicatedRedis;
import io.github.jedisfailover.testsupport.SharedCounts;
import io.github.jedisfailover.testsupport.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.ConnectionPoolConfig;

/**
 * During timeouts, interrupts, stalls, killed connections and three failovers, each caller receives
 * its own reply, no write is applied twice, and no caller hangs. Use {@code -Dcalls=10000000} for a
 * longer run.
 */
@Tag("alone") // Its load would disturb other tests.
class SharedCallsThroughFaultsIT {
  private static final long CALLS = Long.getLong("calls", 600_000);
  private static final int THREADS = 64;

  private final Map<String, LongAdder> sums =
      new ConcurrentHashMap<>(Map.of("calls", new LongAdder()));
  private final SharedCounts counts = new SharedCounts();
  private final List<Thread> threads = new ArrayList<>();
  private final Random dice = new Random(1);

  @Test
  void eachCallerReceivesItsOwnReply() throws InterruptedException {
    ConnectionPoolConfig pool = new ConnectionPoolConfig();
    pool.setMaxTotal(THREADS / 2);
    try (ReplicatedRedis redis =
            ReplicatedRedis.builder()
                .downAfter(Duration.ofSeconds(2))
                .serverArguments("--repl-backlog-size", "64mb")
                .start();
        RedisFailoverClient client =
            redis.clientBuilder().poolConfig(pool).metrics(counts).build()) {

      IntStream.range(0, CheckedCaller.CONSTANTS)
          .forEach(i -> client.set("constant:" + i, "constant:" + i));
      redis.awaitReplicasInSync();
      List<CheckedCaller> callers =
          IntStream.range(0, THREADS).mapToObj(i -> new CheckedCaller(client, i, sums)).toList();
      for (CheckedCaller caller : callers) {
        ThreadFactory kind =
            threads.size() % 2 == 0 ? Crowd.platform() : Threads.virtual().orElse(Crowd.platform());
        threads.add(kind.newThread(caller));
      }
      threads.forEach(Thread::start);
      try {
        for (int part = 1; part <= 3; part++) {
          injectFaultsUntil(CALLS * part / 4, redis);
          failOver(redis, part == 2);
        }
        injectFaultsUntil(CALLS, redis);
      } finally {
        callers.forEach(CheckedCaller::stop);
      }
      await("all callers are back").until(() -> threads.stream().noneMatch(Thread::isAlive));
      callers.forEach(CheckedCaller::compareWithData);
    }
    double share = counts.shared() / (double) (counts.shared() + counts.bypassed());
    System.out.printf("shared %.1f %%: %s%n", 100 * share, new TreeMap<>(sums));
    assertThat(sums.keySet())
        .noneMatch(what -> what.startsWith("WRONG"))
        .contains("confirmed, there 1 times", "unknown, there 1 times");
    assertThat(share).isGreaterThan(0.9);
  }

  private void injectFaultsUntil(long calls, ReplicatedRedis redis) throws InterruptedException {
    do {
      RedisNode node = redis.nodes().get(dice.nextInt(redis.nodes().size()));
      node.freeze();
      interruptFor(dice.nextInt(150));
      node.thaw();
      interruptFor(dice.nextInt(500));
      node.command("CLIENT", "KILL", "TYPE", "normal");
      interruptFor(500 + dice.nextInt(500));
    } while (sums.get("calls").sum() < calls);
  }

  private void interruptFor(int millis) throws InterruptedException {
    for (int passed = 0; passed < millis; passed += 5) {
      threads.get(dice.nextInt(THREADS)).interrupt();
      TimeUnit.MILLISECONDS.sleep(5); // This paces the interrupts.
    }
  }

  private static void failOver(ReplicatedRedis redis, boolean frozen) {
    RedisNode old = frozen ? redis.freezeMaster() : redis.killMaster();
    RedisNode next = redis.awaitMasterOtherThan(old);
    if (frozen) {
      old.thaw();
    } else {
      old.startAsReplicaOf(next);
    }
    redis.group().awaitInSync(next);
  }
}
