package io.github.jedisfailover.released;

import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.RetriedCommands;
import io.github.jedisfailover.testsupport.Waits;
import java.util.List;

/**
 * Makes one replica lag and gives it the best priority. A failover that does not rely on the
 * acknowledgements then promotes that replica, and loses writes.
 */
final class Lag {
  private Lag() {}

  /**
   * Kills the master once every client has made writes that the preferred replica lacks. The master
   * then changes twice, because the leader switches over to that replica once it has caught up.
   */
  static void crash(VersionedClients clients, RedisNode master) {
    List<RedisNode> replicas = clients.group().replicas();
    RedisNode lagging = replicas.get(0);
    replicas.forEach(replica -> configure(replica, "replica-priority", "0"));
    configure(lagging, "replica-priority", "1");
    configure(lagging, "masterauth", "wrong");
    lagging.command("CLIENT", "KILL", "TYPE", "master");
    // A writer begins its next write only after an acknowledgement.
    for (int round = 0; round <= LoadMain.WRITERS; round++) {
      clients.awaitWrites();
    }
    master.kill();
    configure(lagging, "masterauth", "");
    await("the switchover to the preferred replica")
        .atMost(Waits.JVM_START)
        .until(clients.group()::masters, List.of(lagging)::equals);
  }

  /** The monitors should know that these processes have caught up before one of them lags. */
  static List<String> replicaRunIds(RedisGroup group) {
    return group.replicas().stream().map(node -> node.info("server").get("run_id")).toList();
  }

  /** Restarts the crashed master, and resets the settings, which its file may contain too. */
  static void restart(RedisGroup group, RedisNode old, RedisNode master) {
    old.startAsReplicaOf(master);
    for (RedisNode node : group.nodes()) {
      configure(node, "masterauth", "");
      configure(node, "replica-priority", "100");
    }
  }

  private static void configure(RedisNode node, String setting, String value) {
    RetriedCommands.send(node, "CONFIG", "SET", setting, value);
  }
}
