package io.github.jedisfailover.acceptance.pools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.exceptions.CursorLostException;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.exceptions.NotAppliedException;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.testsupport.Waits;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPool;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** Checks what an object of {@code asPool()} reports after a failure, and that it stays usable. */
@SuppressWarnings("deprecation") // Jedis 8 has deprecated JedisPool.
class AsPoolFailuresIT {
  @AutoClose private final FaultStage stage = new FaultStage();
  @AutoClose private final RedisFailoverClient client = stage.client();

  /** Each of its calls fails at the first refusal. */
  private final JedisPool impatient = client.failingFast().asPool();

  static Stream<Named<Consumer<Jedis>>> writes() {
    return Stream.of(
        Named.of("command", jedis -> jedis.incr("n")),
        Named.of(
            "pipeline",
            jedis -> {
              try (Pipeline pipeline = jedis.pipelined()) {
                pipeline.incr("n");
              }
            }),
        Named.of("transaction", AsPoolFailuresIT::commit),
        Named.of(
            "transaction with WATCH",
            jedis -> {
              jedis.watch("n");
              commit(jedis);
            }),
        Named.of(
            "command before a connection is bound",
            jedis -> {
              jedis.incr("n");
              jedis.select(3);
            }));
  }

  private static void commit(Jedis jedis) {
    Transaction transaction = jedis.multi();
    transaction.incr("n");
    transaction.exec();
  }

  private void refuseWrites(boolean refused) {
    stage.master.command("CONFIG", "SET", "min-replicas-to-write", refused ? "5" : "0");
  }

  @Test
  void theRestOfAFailedPipelineNeverRunsAndTheObjectStaysUsable() {
    try (Jedis jedis = impatient.getResource()) {
      Pipeline pipeline = jedis.pipelined();
      pipeline.incr("n");
      refuseWrites(true);
      assertThatThrownBy(pipeline::sync)
          .isInstanceOf(MasterUnavailableException.class)
          .hasMessageNotContaining("Response");
      refuseWrites(false);
      assertThat(jedis.info("replication")).contains("role:master");
      assertThatThrownBy(() -> pipeline.incr("n")).isInstanceOf(JedisConnectionException.class);
      assertThat(jedis.incrBy("n", 10)).isEqualTo(10);
      assertThatThrownBy(() -> pipeline.incr("n")).isInstanceOf(JedisConnectionException.class);
      commit(jedis);
      assertThat(jedis.isBroken()).isFalse();
    }
    assertThat(client.get("n")).isEqualTo("11");
  }

  @ParameterizedTest(name = "opened by the object: {0}")
  @ValueSource(booleans = {true, false})
  void theRestOfATransactionNeverRunsAfterADisconnect(boolean own) {
    try (Jedis jedis = impatient.getResource()) {
      Transaction transaction = own ? jedis.multi() : new Transaction(jedis.getConnection());
      transaction.incr("n");
      jedis.disconnect();
      assertThatThrownBy(() -> transaction.incr("n")).isInstanceOf(JedisConnectionException.class);
      assertThatThrownBy(transaction::exec)
          .isInstanceOfAny(JedisConnectionException.class, IllegalStateException.class);
    }
    assertThat(client.exists("n")).isFalse();
  }

  @Test
  void aPipelineThatIsRefusedAfterAWriteHasAnUnknownOutcome() {
    try (Jedis jedis = impatient.getResource()) {
      Pipeline pipeline = jedis.pipelined();
      pipeline.incr("n");
      pipeline.sendCommand(Command.CONFIG, "SET", "min-replicas-to-write", "5");
      pipeline.incr("n");
      assertThatThrownBy(pipeline::sync).isInstanceOf(OutcomeUnknownException.class);
      assertThat(jedis.get("n")).isEqualTo("1");
    }
  }

  @Test
  void aPipelineThatIsRefusedAfterItsFirstBatchHasAnUnknownOutcome() {
    try (Jedis jedis = impatient.getResource()) {
      Pipeline pipeline = jedis.pipelined();
      for (int i = 0; i < 10_001; i++) {
        pipeline.incr("n");
      }
      refuseWrites(true);
      assertThatThrownBy(pipeline::sync).isInstanceOf(OutcomeUnknownException.class);
      assertThat(jedis.get("n")).isEqualTo("10000");
    }
  }

  @Test
  void aBoundPipelineThatADemotedMasterRefusesThrows() {
    try (Jedis jedis = client.asPool().getResource()) {
      jedis.select(3);
      stage.one.promote();
      stage.master.replicaOf(stage.one);
      stage.source.onHint(() -> stage.source.say(stage.one, stage.master));
      Pipeline pipeline = jedis.pipelined();
      pipeline.get("n");
      pipeline.incr("n");
      assertThatThrownBy(pipeline::sync).isInstanceOf(NotAppliedException.class);
      assertThat(jedis.incr("n")).isEqualTo(1);
      assertThat(stage.one.info("keyspace")).containsOnlyKeys("db3");
    }
  }

  @Test
  void aBoundWriteWithoutAReplyHasAnUnknownOutcomeAndIsNotRetried() {
    try (Jedis jedis = client.asPool().getResource()) {
      jedis.select(3);
      stage.master.command("CLIENT", "PAUSE", "60000", "WRITE");
      Future<Long> write = stage.callers.submit(() -> jedis.incr("n"));
      await().until(() -> stage.master.command("CLIENT", "LIST").toString().contains("cmd=incr"));
      stage.master.kill();
      stage.switchToOne();
      assertThatThrownBy(() -> Waits.resultOf(write))
          .hasCauseInstanceOf(OutcomeUnknownException.class);
      assertThat(jedis.incr("n")).isEqualTo(1);
      assertThat(stage.one.info("keyspace")).containsOnlyKeys("db3");
    }
  }

  @ParameterizedTest
  @MethodSource("writes")
  void aNewMasterDoesNotConfirmAWriteThatItLacks(Consumer<Jedis> write) {
    client.settings().durability(Durability.ASYNC); // It acknowledges a write that no replica has.
    stage.one.promote();
    stage.two.replicaOf(stage.one);
    try (Jedis jedis = client.asPool().getResource()) {
      write.accept(jedis);
      assertThat(jedis.waitReplicas(1, 10)).as("a poll that confirms nothing").isZero();
      stage.source.say(stage.one, stage.two);
      assertThatThrownBy(() -> jedis.waitReplicas(1, 0))
          .isInstanceOf(OutcomeUnknownException.class);
      jedis.incr("n");
      assertThat(jedis.waitReplicas(1, 0)).isEqualTo(1);
    }
  }

  @ParameterizedTest
  @MethodSource("writes")
  void waitCoversAWriteOnAnotherConnection(Consumer<Jedis> write) {
    client.settings().durability(Durability.ASYNC); // It acknowledges a write that no replica has.
    FaultStage.warmUp(client, 3);
    await().until(() -> client.waitReplicas("n", 2, 0) == 2);
    stage.one.freeze();
    stage.two.freeze();
    try (Jedis jedis = client.asPool().getResource()) {
      write.accept(jedis);
      try (AbstractTransaction holder = client.transaction(false)) {
        holder.get("n"); // It takes the connection of the write, unless that is bound.
        jedis.clientSetname("bound");
        Pipeline pipeline = jedis.pipelined();
        pipeline.exists("none");
        pipeline.waitReplicas(1, 50);
        assertThat(pipeline.syncAndReturnAll()).containsExactly(false, 0L);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("writes")
  void waitAcceptsAWriteThatHasWaitedForTheNewMaster(Consumer<Jedis> write) throws Exception {
    stage.master.kill();
    try (Jedis jedis = client.asPool().getResource()) {
      Future<?> call = stage.callers.submit(() -> write.accept(jedis));
      await().until(() -> stage.source.hints.contains(stage.master.address()));
      stage.switchToOne();
      Waits.resultOf(call);
      assertThat(jedis.waitReplicas(1, 0)).isEqualTo(1);
    }
  }

  @Test
  void waitDoesNotFailForWritesThatWereConfirmed() {
    try (Jedis jedis = client.asPool().getResource()) {
      jedis.incr("n");
      assertThat(jedis.waitReplicas(2, 0)).isEqualTo(2);
      stage.switchToOne();
      jedis.incr("n");
      assertThat(jedis.waitReplicas(1, 0)).isEqualTo(1);
    }
  }

  @ParameterizedTest(name = "database {0}")
  @ValueSource(ints = {0, 3})
  void aCursorWithoutATagIsStillLostInAFailover(int database) {
    try (Jedis jedis = client.asPool().getResource()) {
      jedis.select(database);
      for (int i = 0; i < 200; i++) {
        jedis.set("k" + i, "v");
      }
      String cursor = jedis.scan("0").getCursor();
      assertThat(Integer.parseInt(cursor)).isPositive();
      stage.syncReplicas();
      stage.switchToOne();
      for (int i = 0; i < 2; i++) {
        assertThatThrownBy(() -> jedis.scan(cursor)).isInstanceOf(CursorLostException.class);
      }
      assertThat(jedis.scan(jedis.scan("0").getCursor()).getResult()).isNotEmpty();
    }
  }
}
