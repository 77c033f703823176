package io.github.jedisfailover.acceptance.writes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.FailoverPipeline;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.exceptions.NotAppliedException;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.Response;

/** The database and the user that a pipeline selects hold for all its later batches. */
class PipelineSetupIT {
  @AutoClose private final FaultStage stage = new FaultStage();
  @AutoClose private final RedisFailoverClient redis = stage.client();

  @ParameterizedTest
  @ValueSource(strings = {"client", "RedisClient", "asPool"})
  void aSelectHoldsAfterAnEarlyBatchAndAfterASync(String type) {
    try (Jedis jedis = redis.asPool().getResource();
        AbstractPipeline pipeline =
            switch (type) {
              case "client" -> redis.pipelined();
              case "RedisClient" -> redis.as(RedisClient.class).pipelined();
              default -> jedis.pipelined();
            }) {
      pipeline.sendCommand(Command.SELECT, "1");
      IntStream.range(0, 15_000).forEach(i -> pipeline.incr("n"));
      pipeline.sync();
      Response<String> count = pipeline.get("n");
      pipeline.sync();

      assertThat(count.get()).isEqualTo("15000");
    }
    assertThat(redis.exists("n")).isFalse();
  }

  @Test
  void aRejectedSelectChangesNothingAndOnlyTheApplicationsRepliesAreReturned() {
    try (FailoverPipeline pipeline = redis.pipelined(2)) {
      pipeline.sendCommand(Command.SELECT, "1");
      pipeline.incr("n");
      pipeline.sendCommand(Command.SELECT, "999");
      pipeline.sync();
      IntStream.range(0, 3).forEach(i -> pipeline.incr("n"));

      assertThat(pipeline.syncAndReturnAll()).containsExactly(2L, 3L, 4L);
    }
  }

  @Test
  void aSelectOfTheConfiguredDatabaseIsNotRepeated() {
    try (FailoverPipeline pipeline = redis.pipelined()) {
      pipeline.sendCommand(Command.SELECT, "1");
      pipeline.sendCommand(Command.SELECT, "0");
      pipeline.sync();
      Response<Long> count = pipeline.incr("n");
      stage.syncReplicas();
      stage.one.promote();
      stage.master.replicaOf(stage.one);
      stage.source.onHint(() -> stage.source.say(stage.one, stage.master));
      pipeline.sync();

      assertThat(count.get()).isOne();
    }
    assertThat(stage.one.command("GET", "n")).isEqualTo("1");
  }

  @Test
  void aUserHoldsAndNoCommandRunsAfterItsRejection() {
    stage.master.command("ACL", "SETUSER", "guest", "on", ">secret", "~*", "+@all");
    try (FailoverPipeline pipeline = redis.pipelined()) {
      pipeline.sendCommand(Command.AUTH, "guest", "secret");
      pipeline.sync();
      Response<Object> user = pipeline.sendCommand(Command.ACL, "WHOAMI");
      pipeline.sync();
      assertThat((byte[]) user.get()).asString().isEqualTo("guest");

      stage.master.command("ACL", "SETUSER", "guest", "off");
      Response<String> write = pipeline.set("k", "v");
      assertThatThrownBy(pipeline::sync)
          .isInstanceOf(NotAppliedException.class)
          .hasMessageContaining("WRONGPASS");
      assertThatThrownBy(write::get).isInstanceOf(NotAppliedException.class);
    }
    assertThat(redis.exists("k")).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "MULTI;GET a;SELECT 1;EXEC, 1",
    "MULTI;SELECT 1;UNWATCH;SELECT 999;EXEC, 1",
    "MULTI;SELECT 1;DISCARD, 0",
    "MULTI now;SELECT 1;EXEC, 1",
    "MULTI;SELECT 1;GET;EXEC, 0",
    "WATCH w;INCR w;MULTI;SELECT 1;EXEC, 0"
  })
  void aSelectInARawTransactionHoldsOnlyIfItHasRun(String commands, int database) {
    try (FailoverPipeline pipeline = redis.pipelined()) {
      for (String command : commands.split(";", -1)) {
        String[] words = command.split(" ", -1);
        pipeline.sendCommand(Command.valueOf(words[0]), Arrays.copyOfRange(words, 1, words.length));
      }
      pipeline.sync();
      pipeline.set("k", "v");
    }
    try (Jedis master = new Jedis(HostAndPort.from(stage.master.address().toString()))) {
      master.select(database);
      assertThat(master.get("k")).isEqualTo("v");
    }
  }
}
