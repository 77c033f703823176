package io.github.jedisfailover.internal.client.execution.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.exceptions.NotReplicatedException;
import io.github.jedisfailover.topology.WritePromise;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Protocol.Command;

/** A command with a Jedis hook takes another path than other writes, with the same guarantee. */
class DurableExchangeIT {
  private final FaultStage stage = new FaultStage();

  @AfterEach
  void close() {
    stage.close();
  }

  @Test
  void aWriteWithAHookRunsTheHookAndWaitsForReplicas() {
    stage.source.promise = new WritePromise(1, "");
    AtomicInteger prepared = new AtomicInteger();
    CommandObject<Long> hooked =
        new CommandObject<>(new CommandArguments(Command.INCR).key("n"), BuilderFactory.LONG)
            .withPreProcessHook(connection -> prepared.incrementAndGet());
    try (RedisFailoverClient redis =
        stage.client(b -> b.durability(Durability.REPLICATED).copyTimeout(Duration.ofSeconds(1)))) {
      assertThat(redis.executeCommand(hooked)).isEqualTo(1);
      assertThat(redis.incr("n")).isEqualTo(2);

      stage.one.freeze();
      stage.two.freeze();
      assertThatThrownBy(() -> redis.executeCommand(hooked))
          .isInstanceOf(NotReplicatedException.class);
      stage.one.thaw();
      stage.two.thaw();

      assertThat(redis.incr("n")).isEqualTo(4);
      assertThat(prepared).hasValue(2);
    }
  }
}
