package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.OptionalCache;
import io.github.jedisfailover.acceptance.fixture.Workload;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.ReplicatedRedis;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.UnifiedJedis;

/** While the master is replaced there is always a replica to read from. */
class ReadsDuringFailoverIT {
  private enum Fault {
    KILLED(RedisNode::kill),
    FROZEN(RedisNode::freeze);

    private final Consumer<RedisNode> strike;

    Fault(Consumer<RedisNode> strike) {
      this.strike = strike;
    }
  }

  /** The readers fail fast, so any moment without a replica would cause a failure. */
  @ParameterizedTest
  @EnumSource
  void noReplicaReadFailsDuringAFailover(Fault fault) {
    try (ReplicatedRedis redis = ReplicatedRedis.start();
        RedisFailoverClient client =
            OptionalCache.apply(redis.clientBuilder()).readFrom(ReadFrom.REPLICA).build()) {
      client.set("key", "value");
      client.set("changing", "old");
      redis.awaitReplicasInSync();
      OptionalCache.load(() -> client.get("changing"));
      UnifiedJedis eager = client.failingFast();
      Workload.Call read = (thread, turn) -> assertThat(eager.get("key")).isEqualTo("value");
      try (Workload reads = Workload.start("eager", 4, read)) {
        reads.awaitMore(100);
        RedisNode old = redis.master();
        fault.strike.accept(old);
        RedisNode next = redis.awaitMasterOtherThan(old);
        client.set("key", "value"); // After this write, the client knows the new master.
        next.command("SET", "changing", "new");
        redis.group().awaitInSync(next);
        reads.awaitMore(100);
        assertThat(reads.failures()).isEmpty();
        await().until(() -> eager.get("changing"), "new"::equals);
        OptionalCache.assertUsed(client.getCache());
      }
    }
  }
}
