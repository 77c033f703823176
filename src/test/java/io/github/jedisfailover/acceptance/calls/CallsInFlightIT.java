package io.github.jedisfailover.acceptance.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Callers;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.acceptance.fixture.HandFedSource;
import io.github.jedisfailover.internal.base.jedis.ClientAccess;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.RedisClient;

/** Checks which work counts as a call in flight, for which a refresh waits. */
class CallsInFlightIT {
  private final RedisServers servers = RedisServers.open();
  private final RedisNode node = servers.start();
  private final HandFedSource source = HandFedSource.of(node);
  private final Callers callers = new Callers();
  private final RedisFailoverClient client =
      RedisFailoverClient.builder()
          .nodes(node.address())
          .source(source)
          .clientConfig(FaultStage.CONNECTIONS)
          .callTimeout(Waits.NEVER_EXPIRES)
          .settings(Map.of("cache.enabled", true))
          .build();
  private ClientAccess.Calls calls = ClientAccess.of(client).orElseThrow().callsInFlight();

  @AfterEach
  void close() {
    client.close();
    callers.close();
    servers.close();
  }

  private Future<?> waiting() {
    return callers.submit(() -> calls.await(Waits.NEVER_EXPIRES, () -> false));
  }

  private void assertWaitsUntil(Runnable end) throws Exception {
    await().until(() -> calls.count() > 0);
    Future<?> waiting = waiting();
    callers.stayBlocked(waiting);
    end.run();
    Waits.resultOf(waiting);
  }

  /** A subscription must neither count nor hide a call. */
  private void assertIgnores(Consumer<JedisPubSub> subscription) throws Exception {
    JedisPubSub listener = new JedisPubSub() {};
    Future<?> running = callers.submit(() -> subscription.accept(listener));
    await().until(listener::isSubscribed);
    await().until(() -> calls.count() == 0);
    listener.unsubscribe();
    Waits.resultOf(running);
    await().until(() -> calls.count() == 0);
  }

  @Test
  void aBlockingCommandCountsUntilItEndsOrTheLimitHasPassed() throws Exception {
    Future<List<String>> pop = callers.submit(() -> client.blpop(0, "jobs"));
    await().until(() -> node.info("clients").get("blocked_clients").equals("1"));
    calls.await(Duration.ofMillis(20), () -> false);
    assertWaitsUntil(() -> node.command("RPUSH", "jobs", "job"));
    client.close();
    assertThat(Waits.resultOf(pop)).containsExactly("jobs", "job");
  }

  @Test
  void aMultiplexedCommandCounts() throws Exception {
    await().until(this::pauseMultiplexedWrite);
    assertWaitsUntil(() -> node.command("CLIENT", "UNPAUSE"));
  }

  /**
   * Returns false if the write used the pool, as it does while the connection opens or is checked.
   */
  private boolean pauseMultiplexedWrite() throws Exception {
    node.command("CLIENT", "PAUSE", "600000", "WRITE");
    Future<Long> write = callers.submit(() -> client.incr("n"));
    await().until(() -> node.info("clients").get("blocked_clients").equals("1"));
    if (client.dump().contains("1 writes in flight")) {
      return true;
    }
    node.command("CLIENT", "UNPAUSE");
    Waits.resultOf(write);
    return false;
  }

  @Test
  void aCallThatWaitsForAMasterCounts() throws Exception {
    source.say(List.of());
    callers.submit(() -> client.incr("n"));
    assertWaitsUntil(() -> source.say(node));
  }

  @Test
  void pipelinesAndTransactionsCountBeforeTheyAreSent() throws Exception {
    AbstractPipeline pipeline = client.pipelined();
    pipeline.incr("n");
    pipeline.incr("n");
    assertWaitsUntil(pipeline::sync);
    AbstractTransaction transaction = client.multi();
    assertWaitsUntil(transaction::close);
  }

  @Test
  void subscriptionsDoNotCount() throws Exception {
    assertIgnores(listener -> client.subscribe(listener, "news"));
    assertIgnores(listener -> client.session().subscribe(listener, "news"));
    assertIgnores(listener -> client.as(RedisClient.class).subscribe(listener, "news"));
  }

  @Test
  void subscriptionsDoNotCountDuringAnOutage() throws Exception {
    JedisPubSub early = new JedisPubSub() {};
    callers.submit(() -> client.subscribe(early, "news"));
    await().until(early::isSubscribed);
    source.say(List.of());
    callers.stayBlocked(callers.submit(() -> client.subscribe(new JedisPubSub() {}, "news")));
    await().until(() -> calls.count() == 0);
  }

  @Test
  void aBorrowedJedisCountsUnlessItHasSubscribed() throws Exception {
    try (JedisFailoverPool pool =
        JedisFailoverPool.builder().nodes(node.address()).staticNodes().build()) {
      calls = ((ClientAccess.CallSource) pool.getFactory()).callsInFlight();
      assertWaitsUntil(pool.getResource()::close);
      assertIgnores(
          listener -> {
            try (Jedis jedis = pool.getResource()) {
              jedis.subscribe(listener, "news");
            }
          });
    }
  }
}
