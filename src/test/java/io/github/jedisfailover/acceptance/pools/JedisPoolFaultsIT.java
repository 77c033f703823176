package io.github.jedisfailover.acceptance.pools;

import static io.github.jedisfailover.acceptance.pools.JedisPoolIT.counts;
import static io.github.jedisfailover.acceptance.pools.JedisPoolIT.size;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeView;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/** Users of the pool when the master dies, freezes or is left, or the pool is closed. */
class JedisPoolFaultsIT {
  private final FaultStage stage = new FaultStage();

  @AfterEach
  void close() {
    stage.close();
  }

  @Test
  void theCallsOfABorrowedObjectWaitForTheNextMaster() throws Exception {
    try (JedisFailoverPool pool = stage.pool();
        Jedis jedis = pool.getResource()) {
      jedis.incr("n");
      stage.syncReplicas();
      stage.master.kill();
      Future<String> read = stage.callers.submit(() -> jedis.get("n"));
      await().until(() -> stage.source.hints.contains(stage.master.address()));
      stage.switchToOne();
      assertThat(Waits.resultOf(read)).isEqualTo("1");
      assertThat(jedis.incr("n")).isEqualTo(2);
      assertThat(pool.getCurrentHostMaster().getPort()).isEqualTo(stage.one.port());
    }
  }

  @Test
  void aBorrowedObjectLeavesAFrozenMaster() throws Exception {
    try (JedisFailoverPool pool = stage.pool();
        Jedis jedis = pool.getResource()) {
      jedis.incr("n");
      stage.syncReplicas();
      stage.master.freeze();
      Future<String> read = stage.callers.submit(() -> jedis.get("n"));
      stage.callers.stayBlocked(read);
      stage.switchToOne();
      assertThat(Waits.resultOf(read)).isEqualTo("1");
      assertThat(jedis.incr("n")).isEqualTo(2);
    } finally {
      stage.master.thaw();
    }
  }

  @Test
  void aWriteThatADemotedMasterRefusesReachesTheNextMaster() throws Exception {
    try (JedisFailoverPool pool = stage.pool();
        Jedis jedis = pool.getResource()) {
      jedis.incr("n");
      stage.syncReplicas();
      stage.one.promote();
      stage.master.replicaOf(stage.one);
      Future<Long> write = stage.callers.submit(() -> jedis.incr("n"));
      await().until(() -> stage.source.hints.contains(stage.master.address()));
      stage.source.say(stage.one, stage.two);
      assertThat(Waits.resultOf(write)).isEqualTo(2);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSubscriptionThrowsWhenItMayHaveLostMessages(boolean failover) throws Exception {
    JedisPubSub listener = new JedisPubSub() {};
    try (JedisFailoverPool pool = stage.pool(b -> b.poolConfig(size(1, 5_000)))) {
      Future<?> subscription =
          stage.callers.submit(
              () -> {
                try (Jedis jedis = pool.getResource()) {
                  jedis.subscribe(listener, "news");
                }
              });
      await().until(listener::isSubscribed);
      if (failover) {
        stage.switchToOne();
      } else {
        stage.master.command("CLIENT", "KILL", "TYPE", "pubsub");
      }
      assertThatThrownBy(() -> Waits.resultOf(subscription))
          .hasCauseInstanceOf(JedisConnectionException.class);
      try (Jedis next = pool.getResource()) {
        assertThat(next.incr("n")).isOne();
      }
    }
  }

  @Test
  void aFullPoolReportsThatThereIsNoMaster() {
    try (JedisFailoverPool pool = stage.pool(b -> b.poolConfig(size(1, 200)))) {
      stage.source.say(List.of(NodeView.replica(stage.one.address())));
      Jedis only = pool.getResource();
      assertThatThrownBy(pool::getResource)
          .isInstanceOf(MasterUnavailableException.class)
          .hasMessageContaining("1 of 1 in use");
      only.close();
      assertThat(counts(pool)).isEqualTo("active 0, idle 0, waiting 0");
    }
  }

  @Test
  void anInterruptEndsTheWaitForAnObject() throws Exception {
    try (JedisFailoverPool pool =
        stage.pool(b -> b.poolConfig(size(1, (int) Waits.NEVER_EXPIRES.toMillis())))) {
      Jedis only = pool.getResource();
      Future<Boolean> waiting = stage.callers.submit(() -> isInterrupted(pool));
      await().until(() -> pool.getNumWaiters() == 1);
      stage.callers.interrupt(waiting);
      assertThat(Waits.resultOf(waiting)).as("the flag is kept").isTrue();
      only.close();
      assertThat(counts(pool)).isEqualTo("active 0, idle 0, waiting 0");
      pool.getResource().close();
    }
  }

  private static boolean isInterrupted(JedisFailoverPool pool) {
    assertThatThrownBy(pool::getResource)
        .isInstanceOf(JedisException.class)
        .hasMessageMatching(
            "Master group 'mymaster': interrupted while waiting for a Jedis instance, after \\d+ ms"
                + " \\(pool '.+': 1 of 1 in use, 0 waiting\\)");
    return Thread.currentThread().isInterrupted();
  }

  @Test
  void returningABrokenObjectDoesNotWaitForAFrozenMaster() throws Exception {
    try (JedisFailoverPool pool =
        stage.pool(b -> b.poolConfig(size(1, (int) Waits.NEVER_EXPIRES.toMillis())))) {
      Jedis only = pool.getResource();
      only.watch("k");
      stage.master.freeze();
      Future<Jedis> waiter = stage.callers.submit(() -> pool.getResource());
      await().until(() -> pool.getNumWaiters() == 1);
      Waits.resultOf(stage.callers.submit(() -> pool.returnBrokenResource(only)));
      Waits.resultOf(waiter).close();
    } finally {
      stage.master.thaw();
    }
  }

  @Test
  void aPoolOfReplicasReadsFromThemAndWritesToTheMaster() {
    try (JedisFailoverPool pool = stage.pool(b -> b.readFrom(ReadFrom.REPLICA));
        Jedis jedis = pool.getResource()) {
      assertThat(jedis.set("k", "v")).isEqualTo("OK");
      await()
          .pollInSameThread()
          .untilAsserted(
              () -> {
                assertThat(jedis.get("k")).isEqualTo("v");
                assertThat(List.of(stage.one, stage.two)).allMatch(node -> node.calls("get") > 0);
              });
      assertThat(stage.master.calls("get")).isZero();
    }
  }

  @Test
  void closingReleasesEveryCallerThreadAndSocket() throws Exception {
    String before = stage.master.info("clients").get("connected_clients");
    JedisFailoverPool pool =
        stage.pool(
            b -> b.clientName("closing").poolConfig(size(1, (int) Waits.NEVER_EXPIRES.toMillis())));
    Jedis held = pool.getResource();
    Future<?> popping = stage.callers.submit(() -> held.blpop(0, "list"));
    List<Future<Jedis>> waiting = new ArrayList<>();
    for (int i = 0; i < 30; i++) {
      waiting.add(stage.callers.submit(() -> pool.getResource()));
    }
    await().until(() -> pool.getNumWaiters() == 30);
    stage.callers.stayBlocked(popping);

    pool.close();
    pool.close();
    for (Future<Jedis> each : waiting) {
      assertThatThrownBy(() -> Waits.resultOf(each))
          .hasCauseInstanceOf(JedisException.class)
          .hasMessageContaining("Client 'closing' is closed");
    }
    assertThatThrownBy(pool::getResource).hasMessageContaining("closed");
    stage.master.command("RPUSH", "list", "job");
    assertThat(Waits.resultOf(popping)).isEqualTo(List.of("list", "job"));
    held.close();
    assertThat(pool.isClosed()).isTrue();
    assertThat(stage.source.closed).isTrue();
    await()
        .untilAsserted(
            () -> {
              assertThat(Thread.getAllStackTraces().keySet())
                  .noneMatch(t -> t.getName().startsWith("ha-closing"));
              assertThat(stage.master.info("clients").get("connected_clients")).isEqualTo(before);
            });
  }
}
