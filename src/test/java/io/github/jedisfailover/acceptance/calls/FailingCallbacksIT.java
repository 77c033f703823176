package io.github.jedisfailover.acceptance.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.acceptance.fixture.SharedGroup;
import io.github.jedisfailover.config.RetryPolicy;
import io.github.jedisfailover.event.FailoverEvent.SettingChanged;
import io.github.jedisfailover.event.FailoverListener;
import io.github.jedisfailover.exceptions.NotAppliedException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Builder;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** Application code throws inside a call while all nodes are healthy. */
class FailingCallbacksIT {
  @RegisterExtension static final SharedGroup SERVERS = new SharedGroup(2);

  private final FaultStage stage = new FaultStage(SERVERS);

  @AfterEach
  void close() {
    stage.close();
  }

  private static <T> CommandObject<T> command(Command name, Function<Object, T> reader) {
    return new CommandObject<>(
        new CommandArguments(name).add("key"),
        new Builder<>() {
          @Override
          public T build(Object reply) {
            return reader.apply(reply);
          }
        });
  }

  private static <T> T fail(RuntimeException failure) {
    throw failure;
  }

  @Test
  void aFailingDecoderDoesNotMoveReadsToTheMaster() {
    try (RedisFailoverClient redis = stage.client()) {
      redis.set("key", "1");
      stage.syncReplicas();
      // The master also serves while a replica has not answered yet, or is slow.
      await().pollInSameThread().until(() -> readsAtMasterBesideFailingDecoder(redis) < 5);
      assertThat(stage.source.hints).isEmpty();
    }
  }

  private long readsAtMasterBesideFailingDecoder(RedisFailoverClient redis) {
    long before = stage.master.calls("get");
    RuntimeException unreadable = new IllegalStateException("not the document we expected");
    for (int i = 0; i < 50; i++) {
      assertThatThrownBy(() -> redis.executeCommand(command(Command.GET, r -> fail(unreadable))))
          .isSameAs(unreadable);
      assertThat(redis.get("key")).isEqualTo("1");
    }
    return stage.master.calls("get") - before;
  }

  /** The exception simulates a reply decoder whose own call to another server fails. */
  @Test
  void aWriteWhoseDecoderFailsRunsOnce() {
    RetryPolicy eager = RetryPolicy.DEFAULT.repeatingIdempotentWrites();
    try (RedisFailoverClient redis = stage.client(b -> b.retry(eager))) {
      RuntimeException nested = new JedisConnectionException("another server has gone");
      assertThatThrownBy(() -> redis.executeCommand(command(Command.INCR, r -> fail(nested))))
          .isSameAs(nested);
      assertThat(redis.get("key")).isEqualTo("1");
      assertThat(stage.source.hints).isEmpty();
    }
  }

  @Test
  void anErrorInADecoderDoesNotAffectTheNextCall() {
    try (RedisFailoverClient redis = stage.client()) {
      redis.set("key", "1");
      for (int i = 0; i < 20; i++) {
        assertThatThrownBy(
                () ->
                    redis.executeCommand(
                        command(
                            Command.GET,
                            r -> {
                              throw new OutOfMemoryError("no room for a document");
                            })))
            .isInstanceOf(OutOfMemoryError.class);
        assertThat(redis.get("key")).isEqualTo("1");
      }
    }
  }

  /** The exception simulates an inner transaction that fails after the outer one has executed. */
  @Test
  void aTransactionIsNotRetriedWhenANestedTransactionFails() {
    try (RedisFailoverClient redis = stage.client()) {
      NotAppliedException inner =
          new NotAppliedException("somebody keeps changing the price", null);
      assertThatThrownBy(
              () ->
                  redis.transact(
                      t -> {
                        t.decr("stock");
                        return () -> fail(inner);
                      }))
          .isSameAs(inner);
      assertThat(redis.get("stock")).isEqualTo("-1");
      assertThatThrownBy(() -> redis.transact(t -> fail(inner))).isSameAs(inner);
    }
  }

  @Test
  void aListenerWithAMissingClassDoesNotAffectOtherListeners() {
    AtomicInteger heard = new AtomicInteger();
    FailoverListener broken =
        new FailoverListener() {
          @Override
          public void onSettingChanged(SettingChanged event) {
            throw new NoClassDefFoundError("optional/Library");
          }
        };
    FailoverListener good =
        new FailoverListener() {
          @Override
          public void onSettingChanged(SettingChanged event) {
            heard.incrementAndGet();
          }
        };
    try (RedisFailoverClient redis = stage.client(b -> b.listener(broken).listener(good))) {
      for (int i = 1; i <= 3; i++) {
        redis.settings().callTimeout(Duration.ofSeconds(i));
      }
      await().until(() -> heard.get() == 3);
    }
  }
}
