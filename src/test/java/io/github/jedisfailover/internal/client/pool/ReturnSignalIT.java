package io.github.jedisfailover.internal.client.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.pool.connection.CommandListener;
import io.github.jedisfailover.internal.client.pool.connection.LeaseFailedException;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Configs;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;

/**
 * Checks when a returned connection wakes the callers of a master that refuses new connections. The
 * waiters read the clock just before they signal, so the clock can observe the pool at that moment.
 */
class ReturnSignalIT implements MonotonicClock {
  private final RedisServers servers = RedisServers.open();
  private final DaemonThreads threads = new DaemonThreads("return-signal");
  private final ThreadLocal<Runnable> onClockRead = ThreadLocal.withInitial(() -> () -> {});
  private NodePools pools;
  private NodePool pool;
  private NodeConnection lent;
  private CountDownLatch signal;

  @Override
  public long nanos() {
    onClockRead.get().run();
    return 0;
  }

  @Override
  public Instant wallNow() {
    return Instant.EPOCH;
  }

  @BeforeEach
  void lendTheOnlyConnectionAndRefuseOthers() {
    NodeAddress master = servers.start().address();
    pools =
        new NodePools(
            Configs.of(Map.of("callTimeout", Waits.DEFAULT, "warmConnections", 0), master),
            DefaultJedisClientConfig.builder().build(),
            this,
            FailoverMetrics.NONE,
            (node, count) -> {},
            CommandListener.NOBODY);
    pools.start(threads);
    TopologySnapshot.Version first = new TopologySnapshot.Version(0, 1);
    pool = pools.apply(new TopologySnapshot(first, List.of(NodeView.master(master)))).get(master);
    lent = pool.borrow();
    try (Jedis operator = new Jedis(master.host(), master.port())) {
      operator.configSet("port", "" + servers.ports().any(master.host()));
    }
    assertThatThrownBy(pool::borrow).isInstanceOf(LeaseFailedException.class);
    assertThat(pool.waiters().isRetryFutile()).isTrue();
    signal = pool.waiters().nextChange();
  }

  @AfterEach
  void stop() {
    onClockRead.remove();
    pools.close();
    threads.close();
    servers.close();
  }

  @Test
  void theConnectionIsIdleBeforeTheCallersWake() {
    List<Integer> idleBeforeSignal = new ArrayList<>();
    onClockRead.set(
        () -> {
          if (signal.getCount() > 0) {
            idleBeforeSignal.add(pool.jedisPool().getNumIdle());
          }
        });

    lent.close();

    assertThat(signal.getCount()).as("signals that are outstanding").isZero();
    assertThat(idleBeforeSignal).last().isEqualTo(1);
  }

  @Test
  void aBrokenConnectionWakesNobody() {
    lent.setBroken();

    lent.close();

    assertThat(signal.getCount()).as("signals that are outstanding").isOne();
  }
}
