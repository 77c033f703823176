package io.github.jedisfailover.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testing.Access;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The replication user of the manual keeps a replica away from other groups. */
@Tag("deploy")
class ReplicationUserIT {
  /** The default user and the replication user of both groups have this password. */
  private static final String PASSWORD = "replication-secret";

  private static String[] settings(String group) {
    return PageCommands.blocks().stream()
        .filter(b -> b.page().endsWith("redis-conf.md") && b.text().startsWith("user replication-"))
        .findFirst()
        .orElseThrow()
        .text()
        .replace("shop", group)
        .lines()
        .flatMap(line -> Stream.of(("--" + line).split(" ")))
        .toArray(String[]::new);
  }

  @Test
  void aReplicaKeepsItsDataWhenAnotherGroupsServerGetsItsMastersAddress() {
    try (RedisServers servers = RedisServers.open(Access.password(PASSWORD))) {
      RedisNode master = servers.start(settings("shop"));
      RedisNode replica = servers.start(settings("shop"));
      master.command("SET", "order", "1");
      replica.replicaOf(master);
      await().until(() -> replica.isInSyncWith(master.address()));
      assertThat((List<?>) master.command("ACL", "LOG")).as("denied commands").isEmpty();

      master.kill();
      RedisNode stranger = servers.start(master.address(), settings("billing"));
      await("two rejected attempts")
          .until(() -> replica.output().split("Unable to AUTH to", -1).length > 2);
      assertThat(stranger.info("stats")).containsEntry("sync_full", "0");
      assertThat(replica.command("GET", "order")).isEqualTo("1");

      // The password alone does not protect the data.
      replica.command("CONFIG", "SET", "masteruser", "default");
      await().until(() -> replica.isInSyncWith(stranger.address()));
      assertThat(replica.command("GET", "order")).isNull();
    }
  }
}
