package io.github.jedisfailover.acceptance.pools;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.OperatingSystemMXBean;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.config.SharedConnections;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.NeedsVirtualThreads;
import io.github.jedisfailover.testsupport.Threads;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.DefaultJedisClientConfig;

/** Far more callers than connections, all of them in a call when the master fails. */
class ManyCallersIT {
  private static final int POOL = 32;
  private static final int THREADS = 1_000;
  private static final int VIRTUAL_THREADS = 10_000;
  private static final String NAME = "crowd";

  /**
   * A queued caller waits for about four calls per caller ahead of it, so the timeout grows with
   * the queue. Otherwise calls would time out on a slow machine. An exhausted pool also opens one
   * additional connection to check the node.
   */
  private static final Duration TIMEOUT_PER_CALLER = Duration.ofMillis(15);

  /** One reply may still be waited for when the deadline comes; the rest is for a busy machine. */
  private static final Duration OVERRUN = Duration.ofSeconds(2).plusSeconds(5);

  @ParameterizedTest
  @EnumSource(names = {"OFF", "ALL"})
  void threadsThroughAKill(SharedConnections sharing) {
    fail(sharing, "killed", THREADS, Crowd.platform(), RedisNode::kill);
  }

  @ParameterizedTest
  @EnumSource(names = {"OFF", "ALL"})
  void threadsThroughAFreeze(SharedConnections sharing) {
    fail(sharing, "frozen", THREADS, Crowd.platform(), RedisNode::freeze);
  }

  @ParameterizedTest
  @EnumSource(names = {"OFF", "ALL"})
  @NeedsVirtualThreads
  void virtualThreadsThroughAKill(SharedConnections sharing) {
    fail(sharing, "killed", VIRTUAL_THREADS, virtual(), RedisNode::kill);
  }

  @ParameterizedTest
  @EnumSource(names = {"OFF", "ALL"})
  @NeedsVirtualThreads
  void virtualThreadsThroughAFreeze(SharedConnections sharing) {
    fail(sharing, "frozen", VIRTUAL_THREADS, virtual(), RedisNode::freeze);
  }

  private static ThreadFactory virtual() {
    return Threads.virtual().orElseThrow();
  }

  private void fail(
      SharedConnections sharing,
      String how,
      int callers,
      ThreadFactory factory,
      Consumer<RedisNode> fault) {
    Duration timeout = TIMEOUT_PER_CALLER.multipliedBy(callers);
    Duration limit = timeout.plus(OVERRUN);
    try (Stage stage = Stage.withShortDownAfter(2);
        RedisFailoverClient client = client(stage, sharing, timeout)) {
      RedisNode old = stage.group().master();
      List<ConnectRate> looks =
          stage.group().replicas().stream().map(r -> new ConnectRate(r, NAME)).toList();
      RedisNode master;
      try (Crowd crowd = Crowd.start(callers, factory, () -> client.incr("n"))) {
        crowd.awaitAllAnswered();
        crowd.longestMillis();
        long before = crowd.answered();
        long healthy = System.nanoTime();
        crowd.awaitAllAnswered();
        double rate = (crowd.answered() - before) * 1e9 / (System.nanoTime() - healthy);
        long longestBefore = crowd.longestMillis();
        assertThat(crowd.inCall()).isGreaterThan(callers / 2);
        long cpu = cpuNanos();
        long start = System.nanoTime();
        fault.accept(old);
        master = stage.awaitClientLeft(old);
        long away = System.nanoTime();
        long burnt = cpuNanos() - cpu;
        crowd.awaitAllAnswered();
        long all = System.nanoTime();
        int hanging = crowd.stop(limit);
        long longest = crowd.longestMillis();
        looks.forEach(ConnectRate::close);
        ConnectRate look = looks.stream().filter(l -> l.node() == master).findFirst().orElseThrow();
        System.out.printf(
            "sharing %s, "
                + "%d callers, %d connections, master %s: healthy %.0f calls/s, longest %d ms; new master"
                + " after %d ms (JVM used %d ms of CPU), each caller answered %d ms later; longest"
                + " call %d ms, thrown %s; at the new master at most %d connections, %d accepted,"
                + " busiest 0.1 s: %d/s%n",
            sharing,
            callers,
            POOL,
            how,
            rate,
            longestBefore,
            (away - start) / 1_000_000,
            burnt / 1_000_000,
            (all - away) / 1_000_000,
            longest,
            crowd.thrown(),
            look.most(),
            look.accepted(),
            look.perSecond());
        assertThat(hanging).as("callers that never came back").isZero();
        assertThat(longest).isLessThan(limit.toMillis());
        assertThat(crowd.thrown().keySet()).isSubsetOf("OutcomeUnknownException");
        // One more reads the node's offset. If the pool is full, the removal of a marker key opens
        // another.
        int others = sharing == SharedConnections.ALL ? 3 : 2;
        assertThat(look.most()).isBetween(1, POOL + others);
      }
    }
  }

  private static long cpuNanos() {
    return ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
        .getProcessCpuTime();
  }

  private static RedisFailoverClient client(
      Stage stage, SharedConnections sharing, Duration timeout) {
    ConnectionPoolConfig pool = new ConnectionPoolConfig();
    pool.setMaxTotal(POOL);
    pool.setMaxIdle(POOL);
    return RedisFailoverClient.builder()
        .masterName(LocalMonitors.NAME)
        .clientName(NAME)
        .nodes(stage.group().addresses())
        .clientConfig(DefaultJedisClientConfig.builder().clientName(NAME).build())
        .poolConfig(pool)
        .sharedConnections(sharing)
        .callTimeout(timeout)
        .monitor(stage.monitors().first())
        .build();
  }
}
