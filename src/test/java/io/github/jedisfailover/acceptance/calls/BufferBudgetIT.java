package io.github.jedisfailover.acceptance.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.exceptions.NotAppliedException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.PipeliningBase;
import redis.clients.jedis.Response;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.util.Pool;
import redis.clients.jedis.util.SafeEncoder;

/** Pipelines and transactions whose commands exceed the client's memory budget. */
class BufferBudgetIT {

  private static final byte[] VALUE = new byte[1 << 20];
  private static final byte[] KEY = SafeEncoder.encode("value");
  private static final int BEYOND_BUDGET = (int) (Runtime.getRuntime().maxMemory() / 16 >> 20) + 3;

  private final FaultStage stage = new FaultStage();
  private final RedisFailoverClient redis = stage.client();

  BufferBudgetIT() {
    stage.master.command("CONFIG", "SET", "client-output-buffer-limit", "replica 0 0 0");
  }

  @AfterEach
  void stop() {
    redis.close();
    stage.close();
  }

  private static void fill(PipeliningBase batch, int values) {
    IntStream.range(0, values).forEach(i -> batch.set(KEY, VALUE));
  }

  private boolean masterQueues() {
    return stage.master.command("CLIENT", "LIST").toString().matches("(?s).* multi=[1-9].*");
  }

  private Response<Long> sendEarly(AbstractTransaction transaction) {
    Response<Long> first = transaction.incr("n");
    fill(transaction, BEYOND_BUDGET);
    assertThat(masterQueues()).isTrue();
    return first;
  }

  @ParameterizedTest
  @EnumSource
  void aLargeTransactionIsQueuedAtTheMasterAndStaysAtomic(BatchType type) {
    List<Object> replies =
        type.inTransaction(
            redis,
            transaction -> {
              Response<Long> first = sendEarly(transaction);
              transaction.incr("n");
              assertThat(stage.master.command("EXISTS", "n")).isEqualTo(0L);
              List<Object> all = transaction.exec();
              assertThat(first.get()).isOne();
              return all;
            });

    assertThat(replies).hasSize(BEYOND_BUDGET + 2).endsWith("OK", 2L);
    assertThat(List.of(stage.one, stage.two))
        .anyMatch(replica -> "2".equals(replica.command("GET", "n")));
  }

  @ParameterizedTest
  @EnumSource
  void aLargeTransactionMayRunForLongerThanTheDefaultSocketTimeout(BatchType type) {
    try (RedisFailoverClient usual =
        stage.client(b -> b.clientConfig(DefaultJedisClientConfig.builder().build()))) {
      List<Object> replies =
          type.inTransaction(
              usual,
              transaction -> {
                sendEarly(transaction);
                transaction.sendCommand(() -> SafeEncoder.encode("DEBUG"), "SLEEP", "2.5");
                return transaction.exec();
              });

      assertThat(replies).startsWith(1L);
    }
  }

  @Test
  void aLargeTransactIsTheFirstWriteOfItsClient() {
    assertThat(redis.<Long>transact(this::sendEarly)).isOne();
  }

  @ParameterizedTest
  @EnumSource
  void aDiscardedTransactionLeavesNothing(BatchType type) {
    type.inTransaction(
        redis,
        transaction -> {
          sendEarly(transaction);
          return transaction.discard();
        });

    await().until(() -> !masterQueues());
    assertThat(type.transaction(redis, List.of("INCR n"))).containsExactly(1L);
  }

  @ParameterizedTest
  @EnumSource
  void aTransactionThatLosesItsConnectionIsNotApplied(BatchType type) {
    assertThatThrownBy(
            () ->
                type.inTransaction(
                    redis,
                    transaction -> {
                      sendEarly(transaction);
                      stage.master.command("CLIENT", "KILL", "TYPE", "normal");
                      fill(transaction, BEYOND_BUDGET);
                      transaction.incr("n");
                      return transaction.exec();
                    }))
        .isInstanceOf(NotAppliedException.class);

    assertThat(stage.master.command("EXISTS", "n", "value")).isEqualTo(0L);
    assertThat(type.transaction(redis, List.of("INCR n"))).containsExactly(1L);
  }

  @Test
  void aRefusedTransactionIsNoPartOfTheNextOne() {
    try (AbstractTransaction transaction = redis.durable().within(Duration.ofSeconds(2)).multi()) {
      sendEarly(transaction);
      stage.one.kill();
      stage.two.kill();
      stage.source.say(stage.master);
      assertThatThrownBy(transaction::exec).isInstanceOf(MasterUnavailableException.class);

      transaction.multi();
      transaction.exists("n");

      assertThat(transaction.exec()).containsExactly(false);
    }
  }

  @Test
  void pipelinesAreSentEarlyWhileOthersUseTheBudget() {
    Pool<Jedis> pool = redis.asPool();
    try (Jedis hog = pool.getResource();
        Jedis jedis = pool.getResource();
        AbstractPipeline own = redis.pipelined()) {
      Transaction held = hog.multi();
      fill(held, BEYOND_BUDGET - 4);
      assertThat(masterQueues()).isFalse();
      Pipeline pipeline = jedis.pipelined();
      pipeline.set(KEY, new byte[60 << 10]);
      pipeline.incr("n");
      assertThat(stage.master.calls("set")).as("below 64 KiB").isZero();

      fill(pipeline, 4);
      own.incr("own");
      fill(own, 4);

      assertThat(stage.master.command("EXISTS", "n", "own")).isEqualTo(2L);
      held.discard();
    }
  }
}
