package io.github.jedisfailover.acceptance.retries;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.WritePromise;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.Response;

/**
 * Sends large writes to a paused master. The matrix runs it on Valkey 9, which does not resume a
 * partly received command behind a paused one.
 */
@NeedsRedis7("PEXPIRETIME")
class LargeWritesInPauseIT {
  private static final List<Integer> SIZES =
      List.of(8_000, 8_100, 8_200, 12_000, 40_000, 1_000_000);

  /** Matches a client list with a client that is blocked in another command than WAIT. */
  private static final String PAUSED_WRITE = "(?s).* flags=b [^\\n]* cmd=(?!wait ).*";

  private final FaultStage stage = new FaultStage();

  /** Each write of this client blocks its own connection. */
  private final RedisFailoverClient redis =
      stage.client(builder -> builder.settings(Map.of("sharedConnections", "off")));

  @AfterEach
  void close() {
    stage.close();
    redis.close();
  }

  @Test
  void theyCompleteAfterThePause() throws Exception {
    List<Future<Long>> writes = writesInPause();

    stage.master.command("CLIENT", "UNPAUSE");

    assertAppliedOnce(writes, stage.master);
  }

  @Test
  void theyContinueAtTheNextMasterAfterASwitchover() throws Exception {
    List<Future<Long>> writes = writesInPause();

    stage.one.promote();
    stage.master.replicaOf(stage.one);
    stage.master.command("CLIENT", "UNPAUSE");
    await().until(() -> blocked() == 0);
    stage.source.say(stage.one, stage.master);

    assertAppliedOnce(writes, stage.one);
  }

  @Test
  void theyContinueAtTheNextMasterAfterACrash() throws Exception {
    List<Future<Long>> writes = writesInPause();

    stage.master.kill();
    stage.switchToOne();

    assertAppliedOnce(writes, stage.one);
  }

  @Test
  void otherServersThanValkey9ReceiveTheWriteBeforeTheyAnswerItsMarker() {
    boolean separate =
        stage.master.info("server").getOrDefault("valkey_version", "").matches("9\\.[01]\\..*");
    writesInPause();

    await()
        .untilAsserted(
            () ->
                assertThat(
                        Long.parseLong(stage.master.info("stats").get("total_net_input_bytes"))
                            < 1_000_000)
                    .isEqualTo(separate));
  }

  @ParameterizedTest
  @EnumSource(names = {"ASYNC", "REPLICATED"})
  void aMultiplexedBatchCompletesAfterThePause(Durability durability) throws Exception {
    try (RedisFailoverClient shared = client(durability, "all");
        Socket operator = new Socket(stage.master.address().host(), stage.master.port())) {
      awaitMultiplexing(shared);
      operator.getOutputStream().write("PING\r\n".getBytes(US_ASCII));
      operator.getInputStream().readNBytes("+PONG\r\n".length());
      // The other writes gather behind the first, which the master runs just before the pause.
      stage.master.freeze();
      List<Future<Long>> writes = new ArrayList<>(List.of(push(shared, 1)));
      stage.callers.stayBlocked(writes.get(0));
      for (int i = 0; i < 16; i++) {
        writes.add(push(shared, 6_000));
      }
      await().until(() -> shared.dump().contains("16 calls waiting"));
      operator.getOutputStream().write("CLIENT PAUSE 600000 WRITE\r\n".getBytes(US_ASCII));
      stage.master.thaw();
      stage.callers.stayBlocked(writes.get(16));
      await().until(() -> stage.master.command("CLIENT", "LIST").toString().matches(PAUSED_WRITE));

      stage.master.command("CLIENT", "UNPAUSE");

      assertAppliedOnce(writes, stage.master);
    }
  }

  @Test
  void replicatedWritesThatAlmostFillABufferCompleteAfterThePause() throws Exception {
    try (RedisFailoverClient durable = client(Durability.REPLICATED, "off")) {
      durable.set("creates-the-marker-key", "");
      pause();
      List<Future<Long>> writes = new ArrayList<>();
      for (int size = 7_980; size < 8_200; size += 15) {
        writes.add(push(durable, size));
        // A busy master would read both packets of a write at once.
        await().until(() -> blocked() == writes.size());
      }

      stage.master.command("CLIENT", "UNPAUSE");

      assertAppliedOnce(writes, stage.master);
    }
  }

  private RedisFailoverClient client(Durability durability, String sharedConnections) {
    stage.source.promise = new WritePromise(1, "");
    stage.source.lease = () -> System.nanoTime() + Waits.DEFAULT.toNanos();
    return stage.client(
        builder ->
            builder
                .durability(durability)
                .copyTimeout(Waits.DEFAULT)
                .settings(Map.of("sharedConnections", sharedConnections)));
  }

  private static void awaitMultiplexing(RedisFailoverClient client) {
    await()
        .until(
            () -> {
              client.set("creates-the-marker-key", "");
              return client.dump().contains("calls waiting");
            });
    client.set("creates-the-marker-key", "");
  }

  private Future<Long> push(RedisFailoverClient client, int size) {
    return stage.callers.submit(() -> client.rpush("list", "x".repeat(size)));
  }

  private void pause() {
    stage.master.command("CLIENT", "PAUSE", Long.toString(Waits.NEVER_EXPIRES.toMillis()), "WRITE");
  }

  private List<Future<Long>> writesInPause() {
    redis.set("creates-the-marker-key", "");
    stage.syncReplicas();
    pause();
    List<Future<Long>> writes = new ArrayList<>();
    for (int size : SIZES) {
      String value = "x".repeat(size);
      writes.add(stage.callers.submit(() -> redis.rpush("list", value)));
      writes.add(
          stage.callers.submit(
              () ->
                  (Long)
                      redis.eval(
                          "return redis.call('rpush', KEYS[1], ARGV[1])", 1, "list", value)));
      writes.add(stage.callers.submit(() -> inPipeline(value)));
    }
    await().until(() -> blocked() == writes.size());
    return writes;
  }

  private long inPipeline(String value) {
    try (AbstractPipeline pipeline = redis.pipelined()) {
      Response<Long> length = pipeline.rpush("list", value);
      pipeline.sync();
      return length.get();
    }
  }

  private int blocked() {
    return Integer.parseInt(stage.master.info("clients").get("blocked_clients"));
  }

  private static void assertAppliedOnce(List<Future<Long>> writes, RedisNode master)
      throws Exception {
    for (Future<Long> write : writes) {
      Waits.resultOf(write);
    }
    assertThat(master.command("LLEN", "list")).isEqualTo((long) writes.size());
  }
}
