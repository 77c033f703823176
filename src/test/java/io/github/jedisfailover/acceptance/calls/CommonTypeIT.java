package io.github.jedisfailover.acceptance.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.ReadFrom;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.UnifiedJedis;

/** An application in another package chooses between a client, a view and a session. */
class CommonTypeIT {
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void inferredTypesAreUsable(boolean special) {
    try (FaultStage stage = new FaultStage();
        RedisFailoverClient redis = stage.client(builder -> builder.readFrom(ReadFrom.MASTER))) {
      (special ? redis.failingFast() : redis).set("key", "value");
      var reader = special ? redis.session() : redis;

      assertThat(reader.get("key")).isEqualTo("value");
      assertThat((special ? redis.uncached() : redis).<Long>transact(t -> t.incr("n"))).isOne();
      List.of(redis, redis.uncached()).forEach(each -> each.incr("n"));
      assertThat(Stream.of(redis, redis.uncached(), redis.session()).map(each -> each.get("n")))
          .containsOnly("3");
      assertThat(Stream.of(redis, redis.uncached()).map(UnifiedJedis::ping)).containsOnly("PONG");
    }
  }
}
