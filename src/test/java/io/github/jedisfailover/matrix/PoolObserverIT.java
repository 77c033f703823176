package io.github.jedisfailover.matrix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.SharedGroup;
import io.github.jedisfailover.metrics.CallObserver;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.commands.JedisCommands;
import redis.clients.jedis.exceptions.JedisDataException;

/** A {@link CallObserver} sees each call of {@code asPool()} as it sees the client's own. */
class PoolObserverIT {
  @RegisterExtension static final SharedGroup SERVERS = new SharedGroup(0);

  private final List<String> observed = new CopyOnWriteArrayList<>();

  @AutoClose
  private final RedisFailoverClient client =
      RedisFailoverClient.builder()
          .nodes(SERVERS.group().addresses())
          .staticNodes()
          .observeCalls((name, database, operation, size) -> begin(operation, size))
          .build();

  @AutoClose private final Jedis jedis = client.asPool().getResource();

  private CallObserver.Call begin(String operation, int size) {
    return result ->
        observed.add(
            "%s of %d at %s %s"
                .formatted(operation, size, result.node(), result.errorPrefix())
                .strip());
  }

  @Test
  void eachCommandIsOneCall() {
    assertBothObserved(
        () -> runCommands(client),
        () -> runCommands(jedis),
        atMaster("RPUSH of 1"),
        atMaster("GET of 1") + " WRONGTYPE",
        atMaster("BLPOP of 1"));
  }

  @Test
  void aPipelineIsOneCall() {
    assertBothObserved(
        () -> incrementTwice(client.pipelined()),
        () -> incrementTwice(jedis.pipelined()),
        atMaster("PIPELINE INCR of 2"));
  }

  @Test
  void aTransactionIsOneCall() {
    assertBothObserved(
        () -> commit(client.multi()), () -> commit(jedis.multi()), atMaster("MULTI INCR of 2"));
  }

  private void assertBothObserved(Runnable ofClient, Runnable ofPool, String... expected) {
    ofClient.run();
    assertThat(observed).as("the client's calls").containsExactly(expected);
    observed.clear();
    ofPool.run();
    assertThat(observed).as("the pool's calls").containsExactly(expected);
  }

  private static String atMaster(String call) {
    return call + " at " + SERVERS.group().master().address();
  }

  private static void runCommands(JedisCommands commands) {
    commands.rpush("jobs", "job");
    assertThatThrownBy(() -> commands.get("jobs")).isInstanceOf(JedisDataException.class);
    assertThat(commands.blpop(0, "jobs")).containsExactly("jobs", "job");
  }

  private static void incrementTwice(AbstractPipeline pipeline) {
    try (pipeline) {
      pipeline.incr("count");
      pipeline.incr("count");
      pipeline.sync();
    }
  }

  private static void commit(AbstractTransaction transaction) {
    try (transaction) {
      transaction.incr("count");
      transaction.incr("count");
      assertThat(transaction.exec()).hasSize(2);
    }
  }
}
