package io.github.jedisfailover.model;

import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testsupport.SharedCounts;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import redis.clients.jedis.UnifiedJedis;

/**
 * One client sends reads that keep a healthy server busy, but end within the socket timeout. Each
 * must succeed and run once. An expensive read must not run at the master.
 *
 * @param fastBefore whether the same command has been fast before
 * @param callers the number of concurrent reads, which may exceed the number of replicas
 * @param gapMillis the time between the starts of two reads
 * @param millis how long each read keeps its server busy
 */
record SlowReadTrial(
    SlowQuery query,
    Entry entry,
    boolean pipelined,
    boolean fastBefore,
    int callers,
    int gapMillis,
    int millis)
    implements Trial {
  private static final Duration SOCKET_TIMEOUT = Duration.ofSeconds(60);

  /** A tight limit would measure the machine. The count of runs shows a discarded run anyway. */
  private static final Duration LIMIT = Duration.ofSeconds(18);

  /** The object on which the application calls. */
  enum Entry {
    FAILOVER_CLIENT,
    WITHIN,
    REDIS_CLIENT
  }

  static SlowReadTrial draw(Draw draw) {
    return new SlowReadTrial(
        draw.percent(65) ? SlowQuery.EVAL_RO : SlowQuery.ZMSCORE,
        draw.oneOf(Entry.values()),
        draw.percent(30),
        draw.percent(70),
        draw.between(1, 4),
        draw.oneOf(0, 50, 300),
        draw.magnitude(600, 1500));
  }

  /** Draws single reads that the client multiplexes. */
  static SlowReadTrial drawMultiplexed(Draw draw) {
    SlowReadTrial any = draw(draw);
    return new SlowReadTrial(
        SlowQuery.ZRANGE, any.entry, false, any.fastBefore, any.callers, any.gapMillis, any.millis);
  }

  @Override
  public void run(TrialRun run) {
    RedisGroup group = run.deployment().group();
    int size = query.prepare(group, millis);
    run.deployment().heal();
    SharedCounts counts = new SharedCounts();
    try (RedisFailover failover =
        run.setup()
            .withoutWriteRetries(run.setup().poolSize(), SOCKET_TIMEOUT)
            .configure(RedisFailover.builder(), run.deployment().endpoints(), new CacheProbe())
            .readFrom(ReadFrom.REPLICA_PREFERRED)
            .metrics(counts)
            .build()) {
      UnifiedJedis jedis =
          switch (entry) {
            case FAILOVER_CLIENT -> failover.failoverClient();
            case WITHIN -> failover.failoverClient().within(LIMIT);
            case REDIS_CLIENT -> failover.redisClient();
          };
      awaitReplicaReads(run, "strlen", () -> jedis.strlen("absent"));
      if (query == SlowQuery.ZRANGE) {
        // Reads of collections have shared connections of their own. The key selects the replica.
        AtomicInteger keys = new AtomicInteger();
        Runnable read = () -> jedis.smembers("absent" + keys.incrementAndGet());
        awaitReplicaReads(run, "smembers", read);
        counts.repeatUntilShared(read);
      }
      if (fastBefore) {
        query.read(jedis, pipelined, 0, 0);
      }
      group.nodes().forEach(node -> FaultInjector.operate(node, "CONFIG", "RESETSTAT"));
      long sharedBefore = counts.shared();
      for (int caller = 1; caller <= callers; caller++) {
        startRead(run, jedis, size, caller);
        Waiting.hold(gapMillis);
      }
      run.join();
      Leftovers.check(failover::dump, run.violations());
      if (query == SlowQuery.ZRANGE && counts.shared() == sharedBefore) {
        // On an overloaded machine, the shared connections may still be opening.
        run.suspicions().add(Violation.Kind.STATE_NOT_REACHED, "no slow read was multiplexed");
      }
    }
    checkRuns(run);
  }

  /** A client that has just started may not know the replicas yet. */
  private static void awaitReplicaReads(TrialRun run, String command, Runnable read) {
    RedisGroup group = run.deployment().group();
    group.nodes().forEach(node -> FaultInjector.operate(node, "CONFIG", "RESETSTAT"));
    run.require(
        "the client does not read from every replica",
        () -> {
          // With monotonic reads, each thread stays with one replica.
          run.start("a short read", read);
          run.join();
          return group.replicas().stream().allMatch(node -> node.calls(command) > 0);
        });
  }

  private void startRead(TrialRun run, UnifiedJedis jedis, int size, int caller) {
    run.start(
        "a slow read",
        () -> {
          int reply = query.read(jedis, pipelined, size, caller);
          if (reply != caller) {
            run.violations()
                .add(Violation.Kind.FOREIGN_REPLY, "caller " + caller + " received " + reply);
          }
        });
  }

  private void checkRuns(TrialRun run) {
    RedisGroup group = run.deployment().group();
    long runs = group.nodes().stream().mapToLong(query::runsAt).sum();
    long atMaster = query.runsAt(group.master());
    String detail = "%d reads ran %d times, %d at the master".formatted(callers, runs, atMaster);
    if (runs > callers) {
      run.violations().add(Violation.Kind.SLOW_READ_RETRIED, detail);
    } else if (runs < callers) {
      run.violations().add(Violation.Kind.STATE_NOT_REACHED, detail);
    }
    // Jedis' own pipeline takes a connection to the master before it knows its commands.
    boolean routed = !(pipelined && entry == Entry.REDIS_CLIENT);
    if (routed && query == SlowQuery.EVAL_RO && atMaster > 0) {
      // An overloaded machine can make both replicas unresponsive before any read runs there.
      run.suspicions().add(Violation.Kind.EXPENSIVE_READ_AT_MASTER, detail);
    }
  }
}
