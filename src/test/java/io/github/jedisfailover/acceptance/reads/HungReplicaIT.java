package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Replicas hang, no monitor reports it, and the socket timeout outlasts the test. */
class HungReplicaIT {
  private final FaultStage stage = new FaultStage();

  @AfterEach
  void close() {
    stage.close();
  }

  @ParameterizedTest
  @CsvSource({"QUICK, off", "QUICK, on", "VARIABLE, off", "PIPELINE, off", "ITERATION, off"})
  void readsMoveToOtherNodesAndReturn(ReadKind read, String shared) throws Exception {
    try (RedisFailoverClient redis =
        client(Map.of("sharedConnections", shared, "retry.maxAttempts", 1))) {
      readEverywhere(() -> read.finds(redis));
      stage.one.freeze();
      readEverywhere(() -> read.finds(redis));
      stage.two.freeze();
      readEverywhere(() -> read.finds(redis));
      stage.one.thaw();
      await().until(() -> redis.uncached().strlen("cart") > 0 && stage.one.calls("strlen") > 0);
    }
  }

  @Test
  void anExpensiveReadIsNotSentToAReplicaThatHangsAlready() throws Exception {
    try (RedisFailoverClient redis = client(Map.of())) {
      stage.one.freeze();
      stage.two.freeze();
      readEverywhere(() -> redis.keys("*").contains("cart"));
    }
  }

  @Test
  void aShortRunOfAnExpensiveCommandLeavesAReplicaThatHangsUnderTraffic() throws Exception {
    stage.source.say(stage.master, stage.one);
    try (RedisFailoverClient redis = client(Map.of())) {
      await()
          .until(
              () -> {
                return IntStream.range(0, 1_000)
                    .allMatch(
                        run -> {
                          long start = System.nanoTime();
                          redis.uncached().sinter("a", "b");
                          return System.nanoTime() - start < 200_000_000;
                        });
              });
      stage.one.command("CLIENT", "PAUSE", "60000");

      readEverywhere(() -> redis.uncached().sinter("c", "d").isEmpty());
    }
  }

  @Test
  void aReadWaitsIfEveryPermittedNodeHangs() throws Exception {
    try (RedisFailoverClient redis =
        client(Map.of("readFrom", "replica", "retry.maxAttempts", 1))) {
      stage.one.freeze();
      stage.two.freeze();
      Future<String> read = stage.callers.submit(() -> redis.uncached().get("cart"));
      await().until(() -> read.isDone() || stage.source.hints.size() > 2);
      stage.two.thaw();
      assertThat(read.get(1, TimeUnit.MINUTES)).isEqualTo("full");
    }
  }

  private RedisFailoverClient client(Map<String, Object> settings) {
    stage.master.command("SET", "cart", "full");
    stage.syncReplicas();
    return stage.client(builder -> builder.settings(settings));
  }

  private void readEverywhere(BooleanSupplier read) throws Exception {
    for (int i = 0; i < 6; i++) {
      assertThat(stage.callers.submit(read::getAsBoolean).get(20, TimeUnit.SECONDS)).isTrue();
    }
  }
}
