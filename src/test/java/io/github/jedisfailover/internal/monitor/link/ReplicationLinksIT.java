package io.github.jedisfailover.internal.monitor.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;

class ReplicationLinksIT {
  @Test
  void aReplicaReportsItsMasterWhichCanCloseItsConnection() {
    try (RedisServers servers = RedisServers.open()) {
      RedisGroup group = servers.group(1);
      RedisNode master = group.master();
      RedisNode replica = group.replicas().get(0);
      try (Connection toMaster = connect(master);
          Connection toReplica = connect(replica)) {
        ReplicationLinks ofMaster = new ReplicationLinks(toMaster, Command.CLIENT);
        assertThat(ofMaster.master()).isEmpty();
        assertThat(new ReplicationLinks(toReplica, Command.CLIENT).master())
            .contains(master.address());
        assertThat(master.info("stats")).containsEntry("sync_partial_ok", "0");
        ofMaster.closeReplica(replica.address());
        await()
            .untilAsserted(
                () -> assertThat(master.info("stats")).containsEntry("sync_partial_ok", "1"));
      }
    }
  }

  private static Connection connect(RedisNode node) {
    return new Connection(node.address().host(), node.port());
  }
}
