package io.github.jedisfailover.internal.program.cli.settle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.internal.base.connection.BriefTalks;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.program.doctor.NodeFacts;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;

/** Data that would be overwritten is saved completely or not at all. */
class DataFileIT {
  @Test
  void aFileThatCannotBeFinishedIsRemoved() {
    try (RedisServers servers = RedisServers.open();
        BriefTalks talks = new BriefTalks(DefaultJedisClientConfig.builder().build())) {
      RedisNode node = servers.start();
      node.command("SET", "order", "paid");
      NodeFacts facts =
          NodeFacts.told(
              node.address(),
              NodeInfo.parse("# Keyspace\r\ndb0:keys=1,expires=0,avg_ttl=0\r\n"),
              Map.of(),
              NodeFacts.Access.UNKNOWN);
      Path directory = servers.scratch("saved");
      Thread.currentThread().interrupt(); // The interrupt closes the file at its only write.
      assertThatThrownBy(() -> DataFile.save(talks, facts, directory, MonotonicClock.SYSTEM))
          .hasMessageContaining("cannot be written");
      assertThat(Thread.interrupted()).isTrue();
      assertThat(directory).isEmptyDirectory();
    }
  }
}
