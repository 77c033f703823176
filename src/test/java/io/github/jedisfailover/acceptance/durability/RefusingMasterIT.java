package io.github.jedisfailover.acceptance.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.WritePromise;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.Response;

/**
 * A default write is not sent without a replica, but a lasting {@code NOREPLICAS} ends its wait as
 * it ends an {@code async} write. The {@code callTimeout} never expires.
 */
class RefusingMasterIT {
  @AutoClose private final FaultStage stage = new FaultStage();

  @Test
  void writesFailUnsentUntilAReplicaReturns() throws Exception {
    stage.source.promise = new WritePromise(1, "");
    stage.source.leaseNanos = Waits.NEVER_EXPIRES.toNanos();
    try (RedisFailoverClient redis = stage.client(b -> b.callTimeout(Waits.NEVER_EXPIRES))) {
      redis.rpush("jobs", "first");
      stage.master.command("CONFIG", "SET", "min-replicas-to-write", "1");
      stage.one.kill();
      stage.two.kill();
      stage.source.say(stage.master);
      await().until(() -> "0".equals(stage.master.info("replication").get("connected_slaves")));
      Future<List<String>> job = stage.callers.submit(() -> redis.blpop(0, "jobs"));

      long start = System.nanoTime();
      assertRefused(() -> redis.incr("n"));
      assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofSeconds(9));
      assertRefused(() -> redis.lpop("jobs"));
      assertRefused(() -> redis.transact(transaction -> transaction.incr("n")));
      assertRefused(() -> incrementInPipeline(redis));
      assertThat(redis.lpop("nothing")).isNull();
      assertThat(job).isNotDone();

      stage.one.start();
      stage.one.replicaOf(stage.master);
      stage.source.say(stage.master, stage.one);
      assertThat(Waits.resultOf(job)).containsExactly("jobs", "first");
      assertThat(redis.incr("n")).isOne();
    }
  }

  private void assertRefused(Runnable write) {
    assertThatThrownBy(() -> Waits.resultOf(stage.callers.submit(write)))
        .cause()
        .isInstanceOf(MasterUnavailableException.class)
        .hasMessageContaining("NOREPLICAS");
  }

  private static void incrementInPipeline(RedisFailoverClient redis) {
    try (AbstractPipeline pipeline = redis.pipelined()) {
      Response<Long> count = pipeline.incr("n");
      pipeline.sync();
      count.get();
    }
  }
}
