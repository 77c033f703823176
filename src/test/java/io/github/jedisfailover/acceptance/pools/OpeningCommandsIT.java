package io.github.jedisfailover.acceptance.pools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** A first {@code WATCH} or {@code SELECT} waits for the master like any other command. */
@SuppressWarnings("deprecation") // Jedis 8 has deprecated JedisPool.
class OpeningCommandsIT {
  private static final int CALLS = 4;

  @AutoClose private final FaultStage stage = new FaultStage();

  @AutoClose
  private final RedisFailoverClient client =
      stage.client(b -> b.clientConfig(DefaultJedisClientConfig.builder().build()));

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theyOutlastASilentMasterAndTakeEffect(boolean replaced) throws Exception {
    try (Jedis watcher = client.asPool().getResource();
        Jedis selector = client.asPool().getResource();
        AbstractTransaction own = client.transaction(false);
        AbstractTransaction ofJedis = client.as(RedisClient.class).transaction(false)) {
      stage.warmUpTrusted(client, CALLS);
      stage.master.freeze();
      List<Future<String>> calls =
          List.of(
              stage.callers.submit(() -> watcher.watch("key")),
              stage.callers.submit(() -> selector.select(3)),
              stage.callers.submit(() -> own.watch("key")),
              stage.callers.submit(() -> ofJedis.watch("key")));
      await("the socket timeouts").until(() -> stage.source.hints.size() >= CALLS);
      if (replaced) {
        stage.switchToOne();
      } else {
        stage.master.thaw();
      }

      for (Future<String> call : calls) {
        assertThat(Waits.resultOf(call)).isEqualTo("OK");
      }
      RedisNode master = replaced ? stage.one : stage.master;
      assertThat(master.command("CLIENT", "LIST").toString()).contains(" db=3 ");
      assertThat(selector.getDB()).isEqualTo(3);
      master.command("SET", "key", "changed");
      own.multi();
      ofJedis.multi();
      for (AbstractTransaction transaction : List.of(watcher.multi(), own, ofJedis)) {
        transaction.set("key", "overwritten");
        assertThat(transaction.exec()).isNull();
      }
    }
  }

  @Test
  void aFurtherWatchIsNotRetriedBecauseTheFirstWouldBeLost() {
    try (Jedis jedis = client.asPool().getResource()) {
      jedis.watch("first");
      stage.master.command("CLIENT", "KILL", "TYPE", "normal");

      assertThatThrownBy(() -> jedis.watch("second")).isInstanceOf(JedisConnectionException.class);
    }
  }

  @Test
  void anErrorReplyIsThrownAndLeavesNoState() {
    try (Jedis jedis = client.asPool().getResource()) {
      assertThatThrownBy(() -> jedis.select(99)).hasMessageContaining("out of range");

      jedis.set("key", "value");
      assertThat(stage.master.command("GET", "key")).isEqualTo("value");
    }
  }

  @Test
  void theWaitEndsWithTheCallTimeout() {
    try (Jedis jedis = client.within(Duration.ofSeconds(1)).asPool().getResource()) {
      stage.warmUpTrusted(client, 1);
      stage.master.freeze();

      assertThatThrownBy(() -> jedis.watch("key")).isInstanceOf(MasterUnavailableException.class);
    }
  }
}
