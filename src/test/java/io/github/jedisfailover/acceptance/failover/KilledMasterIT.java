package io.github.jedisfailover.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.UniqueWrites;
import io.github.jedisfailover.acceptance.fixture.Workload;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.testing.Readiness;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.ReplicatedRedis;
import io.github.jedisfailover.testsupport.Waits;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** In each election mode, the monitors replace a master that is killed during durable writes. */
@Tag("quick")
class KilledMasterIT {
  @ParameterizedTest
  @EnumSource
  void noReplicatedWriteIsLostOrAppliedTwice(ElectionMode election) {
    try (ReplicatedRedis redis =
            ReplicatedRedis.builder()
                .election(election)
                .copies(1)
                .downAfter(Waits.NEVER_EXPIRES)
                .start();
        RedisFailoverClient client =
            redis
                .clientBuilder()
                .durability(Durability.REPLICATED)
                .copyTimeout(Waits.DEFAULT)
                .callTimeout(Waits.DEFAULT)
                .build()) {
      Readiness.await(redis.group(), client);
      client.set("deleted", "value");
      client.del("deleted");
      client.set("expiring", "value");
      client.expire("expiring", 3_600);
      UniqueWrites writes = new UniqueWrites(client);

      RedisNode master;
      Workload load = Workload.start("durable", 4, writes);
      try (load) {
        load.awaitMore(100);
        master = redis.awaitMasterOtherThan(redis.killMaster());
        load.awaitMore(100);
      }

      assertThat(load.failures()).isEmpty();
      writes.assertNoDuplicate(master);
      assertThat(writes.lost(master)).isEmpty();
      assertThat(client.exists("deleted")).isFalse();
      assertThat(client.ttl("expiring")).isPositive();
    }
  }
}
