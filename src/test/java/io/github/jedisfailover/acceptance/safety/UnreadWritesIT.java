package io.github.jedisfailover.acceptance.safety;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.Waits;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.Response;

/** The master is killed while unread writes are in its socket buffers. */
@NeedsRedis7("PEXPIRETIME")
class UnreadWritesIT {
  private static final int CALLERS = 4;

  private final FaultStage stage = new FaultStage();

  @AfterEach
  void close() {
    stage.close();
  }

  @RepeatedTest(5)
  @NeedsRedis7("marker key")
  void unreadWritesAreAppliedOnceOnTheNewMaster() throws Exception {
    try (RedisFailoverClient redis = stage.client()) {
      warmUpWithMarkerKey(redis, CALLERS);
      stage.master.freeze();
      List<Future<Long>> writes = new ArrayList<>();
      for (int i = 0; i < CALLERS; i++) {
        writes.add(stage.callers.submit(() -> redis.incr("n")));
      }
      stage.callers.stayBlocked(writes.toArray(Future[]::new));
      stage.master.kill();
      stage.callers.stayBlocked(writes.toArray(Future[]::new));
      stage.switchToOne();
      for (Future<Long> write : writes) {
        assertThat(write.get(1, TimeUnit.MINUTES)).isBetween(1L, (long) CALLERS);
      }
      assertThat(redis.get("n")).isEqualTo("" + CALLERS);
    }
  }

  @Test
  @NeedsRedis7("marker key")
  void anUnreadPipelineOfOneCommandIsAppliedOnceOnTheNewMaster() throws Exception {
    try (RedisFailoverClient redis = stage.client()) {
      warmUpWithMarkerKey(redis, 1);
      stage.master.freeze();
      Future<Long> write = stage.callers.submit(() -> incrementInPipeline(redis));
      stage.callers.stayBlocked(write);
      stage.master.kill();
      stage.callers.stayBlocked(write);
      stage.switchToOne();

      assertThat(Waits.resultOf(write)).isOne();
      assertThat(stage.one.command("GET", "n")).isEqualTo("1");
    }
  }

  /** Otherwise the client would wait for the creation of that key, and not send the write. */
  private void warmUpWithMarkerKey(RedisFailoverClient redis, int connections) {
    redis.set("warm", "up");
    incrementInPipeline(redis);
    redis.del("n");
    stage.warmUpTrusted(redis, connections);
    stage.syncReplicas();
  }

  private static long incrementInPipeline(RedisFailoverClient redis) {
    try (AbstractPipeline pipeline = redis.pipelined()) {
      Response<Long> count = pipeline.incr("n");
      pipeline.sync();
      return count.get();
    }
  }

  /**
   * The process closes its connections in the order in which they were made. Only the client IDs
   * show that order, because Redis rotates the rows of {@code CLIENT LIST}.
   */
  @Test
  void theConnectionThatDetectsACrashIsOpenedFirst() {
    try (RedisFailoverClient redis = stage.client()) {
      stage.warmUpTrusted(redis, CALLERS);
      String first =
          stage
              .master
              .command("CLIENT", "LIST", "TYPE", "normal")
              .toString()
              .lines()
              .filter(line -> line.contains(" cmd=get ") || line.contains(" cmd=NULL "))
              .min(Comparator.comparingLong(line -> Long.parseLong(line.split("[= ]")[1])))
              .orElseThrow();
      assertThat(first).as("one that never said a word").contains(" cmd=NULL ");
    }
  }
}
