package io.github.jedisfailover.acceptance.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.acceptance.fixture.SharedGroup;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.Response;
import redis.clients.jedis.exceptions.JedisDataException;

/** A reply that Jedis' parser would abandon halfway affects only its own call. */
@Tag("quick")
class OwnRepliesIT {
  @RegisterExtension static final SharedGroup SERVERS = new SharedGroup(2);

  private static final String ECHO = "return ARGV[1]";
  private static final List<String> FAILING =
      List.of(
          "return {map={a={err='ERR own'}, b={err='ERR own'}}}",
          "return {map={[{err='ERR own'}]='value'}}",
          "return {map={[{map={[{err='ERR own'}]=1}}]={1, {set={a=true}}}}}",
          "return {err='MOVED own'}",
          "return {err='ASK own way'}");

  private final FaultStage stage = new FaultStage(SERVERS);

  @AfterEach
  void close() {
    stage.close();
  }

  private RedisFailoverClient client() {
    return stage.client(b -> b.settings(Map.of("protocol", "resp3")));
  }

  private RedisFailoverClient client(String sharing) {
    return stage.client(b -> b.settings(Map.of("protocol", "resp3", "sharedConnections", sharing)));
  }

  private JedisFailoverPool pool() {
    return stage.pool(b -> b.settings(Map.of("protocol", "resp3")));
  }

  private static void throwsOwnError(ThrowingCallable call) {
    assertThatThrownBy(call)
        .isExactlyInstanceOf(JedisDataException.class)
        .hasMessageContaining("own");
  }

  @ParameterizedTest
  @ValueSource(strings = {"off", "all"})
  void concurrentCallersGetTheirOwnReplies(String sharing) throws Exception {
    try (RedisFailoverClient redis = client(sharing)) {
      List<Future<?>> callers = new ArrayList<>();
      for (String script : FAILING) {
        callers.add(
            stage.callers.submit(
                () -> {
                  for (int i = 0; i < 100; i++) {
                    throwsOwnError(() -> redis.eval(script));
                    assertThat(redis.eval(ECHO, 0, script + i)).isEqualTo(script + i);
                  }
                  return null;
                }));
      }
      for (Future<?> caller : callers) {
        caller.get();
      }
    }
  }

  @Test
  void aPipelineKeepsItsOrder() {
    try (RedisFailoverClient redis = client();
        AbstractPipeline pipeline = redis.pipelined()) {
      keepsOrder(pipeline);
    }
  }

  private static void keepsOrder(AbstractPipeline pipeline) {
    for (String script : FAILING) {
      Response<Object> failed = pipeline.eval(script);
      Response<Object> next = pipeline.eval(ECHO, 0, script);
      pipeline.sync();
      throwsOwnError(failed::get);
      assertThat(next.get()).isEqualTo(script);
    }
  }

  @Test
  void aTransactionKeepsItsOrder() {
    try (RedisFailoverClient redis = client()) {
      for (String script : FAILING) {
        try (AbstractTransaction transaction = redis.multi()) {
          Response<Object> failed = transaction.eval(script);
          Response<Object> next = transaction.eval(ECHO, 0, script);
          transaction.exec();
          throwsOwnError(failed::get);
          assertThat(next.get()).isEqualTo(script);
        }
      }
    }
  }

  @Test
  void aBorrowerLeavesNoReplyToTheNext() {
    try (JedisFailoverPool pool = pool()) {
      for (String script : FAILING) {
        try (Jedis jedis = pool.getResource()) {
          assertThat(jedis.echo(script)).isEqualTo(script);
          throwsOwnError(() -> jedis.eval(script));
        }
      }
      try (Jedis jedis = pool.getResource();
          Pipeline pipeline = jedis.pipelined()) {
        keepsOrder(pipeline);
      }
    }
  }

  @Test
  void anInvalidationIsNotTakenForAReply() {
    try (JedisFailoverPool pool = pool();
        Jedis jedis = pool.getResource()) {
      jedis.sendCommand(Command.CLIENT, "TRACKING", "ON");
      jedis.get("tracked");
      stage.master.command("SET", "tracked", "new");
      throwsOwnError(() -> jedis.eval(FAILING.get(0)));
      assertThat(jedis.get("tracked")).isEqualTo("new");
    }
  }

  @Test
  @NeedsRedis7("big numbers in scripts")
  void aMalformedNumberIsReturnedAsText() {
    try (RedisFailoverClient redis = client()) {
      assertThat(redis.eval("return {{big_number='many'}, 1}")).isEqualTo(List.of("many", 1L));
    }
  }
}
