package io.github.jedisfailover.acceptance.pools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.acceptance.fixture.HandFedSource;
import io.github.jedisfailover.exceptions.NotAppliedException;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.testsupport.Waits;
import java.util.List;
import java.util.concurrent.Future;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.util.SafeEncoder;

/** {@code exec()} throws after a lost {@code WATCH}, because null would report a changed key. */
@SuppressWarnings("deprecation") // Jedis 8 has deprecated JedisPool.
class LostWatchIT {
  @AutoClose private final FaultStage stage = new FaultStage();
  @AutoClose private final RedisFailoverClient client = stage.client();

  /** A source feeds only one client. */
  private final HandFedSource limitedSource = HandFedSource.of(stage.master, stage.one, stage.two);

  @AutoClose
  private final JedisFailoverPool limited =
      JedisFailoverPool.builder()
          .nodes(stage.master.address())
          .clientConfig(FaultStage.CONNECTIONS)
          .callTimeout(Waits.NEVER_EXPIRES)
          .source(limitedSource)
          .build();

  @ParameterizedTest(name = "lost {0}")
  @ValueSource(strings = {"before MULTI", "before EXEC", "unnoticed", "by a demotion"})
  void execThrowsInEachClientTypeAndTheNextAttemptSucceeds(String when) {
    try (Jedis ofAsPool = client.asPool().getResource();
        Jedis ofLimited = limited.getResource();
        AbstractTransaction ofJedis = client.as(RedisClient.class).transaction(false);
        AbstractTransaction own = client.transaction(false)) {
      List<Jedis> objects = List.of(ofAsPool, ofLimited);
      objects.forEach(jedis -> jedis.watch("n"));
      ofJedis.watch("n");
      own.watch("n");
      if ("before MULTI".equals(when)) {
        switchOver();
        objects.forEach(jedis -> assertThat(jedis.get("n")).isNull());
      }
      ofJedis.multi();
      own.multi();
      List<AbstractTransaction> all = List.of(ofAsPool.multi(), ofLimited.multi(), ofJedis, own);
      all.forEach(transaction -> transaction.incr("n"));
      switch (when) {
        case "before EXEC" -> switchOver();
        case "unnoticed" -> stage.master.command("CLIENT", "KILL", "TYPE", "normal");
        case "by a demotion" -> {
          stage.one.promote();
          stage.master.replicaOf(stage.one);
          for (HandFedSource source : List.of(stage.source, limitedSource)) {
            source.onHint(() -> source.say(stage.one, stage.master));
          }
        }
        default -> {}
      }

      all.forEach(transaction -> assertNotApplied(transaction::exec));

      assertThat(List.of(ofAsPool.unwatch(), ofLimited.unwatch(), ofJedis.unwatch()))
          .containsOnly("OK");
      assertThat(increment(ofAsPool)).containsExactly(1L);
      assertThat(increment(ofLimited)).containsExactly(2L);
      ofJedis.watch("n");
      ofJedis.multi();
      ofJedis.incr("n");
      assertThat(ofJedis.exec()).containsExactly(3L);
    }
  }

  @ParameterizedTest(name = "raw: {0}")
  @ValueSource(booleans = {false, true})
  void anExecThatADemotedMasterRefusesThrows(boolean raw) throws Exception {
    try (Jedis jedis = limited.getResource()) {
      jedis.watch("n");
      ThrowingCallable exec;
      if (raw) {
        queueRawIncrement(jedis);
        exec = () -> jedis.sendCommand(Command.EXEC);
      } else {
        Transaction transaction = jedis.multi();
        transaction.incr("n");
        exec = transaction::exec;
      }
      assertThat(Waits.resultOf(stage.demoteMasterDuring(exec)))
          .isInstanceOf(NotAppliedException.class);
    }
    assertThat(stage.one.command("EXISTS", "n")).isEqualTo(0L);
  }

  @Test
  void anUnansweredExecHasAnUnknownOutcome() {
    try (Jedis jedis = client.asPool().getResource()) {
      jedis.watch("n");
      queueRawIncrement(jedis);
      stage.master.command("CLIENT", "PAUSE", "" + Waits.NEVER_EXPIRES.toMillis(), "WRITE");
      Future<Object> exec = stage.callers.submit(() -> jedis.sendCommand(Command.EXEC));
      await().until(() -> !"0".equals(stage.master.info("clients").get("blocked_clients")));
      stage.master.kill();

      assertThatThrownBy(() -> Waits.resultOf(exec))
          .hasStackTraceContaining(OutcomeUnknownException.class.getName());
    }
  }

  @ParameterizedTest(name = "lost before MULTI: {0}")
  @ValueSource(booleans = {true, false})
  void aRawExecThrowsAndEndsTheTransaction(boolean beforeMulti) {
    try (Jedis jedis = client.asPool().getResource()) {
      jedis.sendCommand(Command.WATCH, "n");
      if (beforeMulti) {
        switchOver();
      }
      queueRawIncrement(jedis);
      if (!beforeMulti) {
        switchOver();
      }

      assertNotApplied(() -> jedis.sendCommand(Command.EXEC));
      assertThat(increment(jedis)).containsExactly(1L);
    }
  }

  @Test
  void noCommandOfAPipelineWithSuchAnExecRuns() {
    try (Jedis jedis = client.asPool().getResource()) {
      jedis.watch("n");
      switchOver();
      Pipeline pipeline = jedis.pipelined();
      pipeline.incr("n");
      addIncrement(pipeline, Command.EXEC);
      addIncrement(pipeline, Command.EXEC);

      assertNotApplied(pipeline::sync);
      assertThat(increment(jedis)).containsExactly(1L);
    }
  }

  @ParameterizedTest(name = "by UNWATCH: {0}")
  @ValueSource(booleans = {true, false})
  void aPipelineMayEndTheLostWatchBeforeItsExec(boolean byUnwatch) {
    try (Jedis jedis = client.asPool().getResource()) {
      jedis.watch("n");
      switchOver();
      Pipeline pipeline = jedis.pipelined();
      if (byUnwatch) {
        pipeline.sendCommand(Command.UNWATCH, new String[0]);
      } else {
        addIncrement(pipeline, Command.DISCARD);
      }
      addIncrement(pipeline, Command.EXEC);

      assertThat(pipeline.syncAndReturnAll().stream().map(SafeEncoder::encodeObject))
          .endsWith("OK", "OK", "QUEUED", List.of(1L));
    }
  }

  @Test
  void unwatchDiscardAndCloseDoNotThrow() {
    try (Jedis unwatched = client.asPool().getResource();
        Jedis discarded = limited.getResource();
        Jedis closed = client.asPool().getResource();
        AbstractTransaction ofJedis = client.as(RedisClient.class).transaction(false)) {
      List.of(unwatched, discarded, closed).forEach(jedis -> jedis.watch("n"));
      ofJedis.watch("n");
      switchOver();

      assertThat(List.of(unwatched.unwatch(), discarded.multi().discard())).containsOnly("OK");
      assertThat(increment(unwatched)).containsExactly(1L);
      assertThat(increment(discarded)).containsExactly(2L);
    }
  }

  private static void assertNotApplied(ThrowingCallable call) {
    assertThatThrownBy(call).isInstanceOf(NotAppliedException.class);
  }

  private static List<Object> increment(Jedis jedis) {
    jedis.watch("n");
    Transaction transaction = jedis.multi();
    transaction.incr("n");
    return transaction.exec();
  }

  private static void queueRawIncrement(Jedis jedis) {
    jedis.sendCommand(Command.MULTI);
    jedis.sendCommand(Command.INCR, "n");
  }

  private static void addIncrement(Pipeline pipeline, Command end) {
    pipeline.sendCommand(Command.MULTI, new String[0]);
    pipeline.sendCommand(Command.INCR, "n");
    pipeline.sendCommand(end, new String[0]);
  }

  private void switchOver() {
    stage.syncReplicas();
    stage.switchToOne();
    limitedSource.say(stage.one, stage.two);
  }
}
