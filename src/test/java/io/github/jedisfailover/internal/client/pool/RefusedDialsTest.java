package io.github.jedisfailover.internal.client.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.jedisfailover.acceptance.fixture.Callers;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.pool.connection.CommandListener;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Configs;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.net.ConnectException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.DefaultJedisClientConfig;

/** Connects to a closed port with a manual clock. Each real attempt has its own exception. */
class RefusedDialsTest implements MonotonicClock {
  private static final long TEN_MILLIS = 10_000_000;

  private final AtomicLong now = new AtomicLong();
  private final RedisServers servers = RedisServers.open();
  private final DaemonThreads threads = new DaemonThreads("refused-dials");
  private final Callers callers = new Callers();
  private NodePools pools;
  private NodePool pool;

  @Override
  public long nanos() {
    return now.get();
  }

  @Override
  public Instant wallNow() {
    return Instant.EPOCH;
  }

  @BeforeEach
  void start() {
    NodeAddress closed =
        new NodeAddress(RedisServers.LOOPBACK, servers.ports().any(RedisServers.LOOPBACK));
    pools =
        new NodePools(
            Configs.of(Map.of("callTimeout", Waits.DEFAULT), closed),
            DefaultJedisClientConfig.builder().build(),
            this,
            FailoverMetrics.NONE,
            (node, count) -> {},
            CommandListener.NOBODY);
    pools.start(threads);
    TopologySnapshot.Version first = new TopologySnapshot.Version(0, 1);
    pool = pools.apply(new TopologySnapshot(first, List.of(NodeView.master(closed)))).get(closed);
  }

  @AfterEach
  void stop() {
    callers.close();
    pools.close();
    threads.close();
    servers.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 200})
  void theDialsDoNotGrowWithTheNumberOfCallers(int count) throws Exception {
    List<Runnable> kinds =
        List.of(pool::borrow, pool.dialler()::dial, () -> pool.borrowForPubSub(connection -> {}));
    Set<Throwable> dials = new HashSet<>(Set.of(refusalOf(pool::borrow)));

    for (int interval = 0; interval < 5; interval++) {
      now.addAndGet(TEN_MILLIS);
      List<Future<Throwable>> calls = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        Runnable kind = kinds.get(i % kinds.size());
        calls.add(callers.submit(() -> refusalOf(kind)));
      }
      for (Future<Throwable> call : calls) {
        dials.add(Waits.resultOf(call));
      }
      dials.add(refusalOf(pool::borrow));
    }

    assertThat(dials).hasSize(1 + 5);
  }

  @Test
  void aReadAcceptsNoRefusalFromBeforeItsRound() {
    refusalOf(pool::borrow);
    long round = now.incrementAndGet();

    refusalOf(pool::borrow);
    assertThat(pool.waiters().awaitRefusalSince(round, 0, node -> {})).isFalse();

    now.addAndGet(TEN_MILLIS);
    assertThat(pool.waiters().awaitRefusalSince(round, Long.MAX_VALUE, node -> {})).isTrue();
  }

  private static Throwable refusalOf(Runnable dial) {
    Throwable refusal = catchThrowable(dial::run).getCause().getSuppressed()[0];
    assertThat(refusal).isInstanceOf(ConnectException.class);
    return refusal;
  }
}
