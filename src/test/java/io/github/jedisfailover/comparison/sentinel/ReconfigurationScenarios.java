package io.github.jedisfailover.comparison.sentinel;

import static io.github.jedisfailover.comparison.sentinel.Setup.aof;
import static io.github.jedisfailover.comparison.sentinel.Setup.rdb;
import static io.github.jedisfailover.comparison.sentinel.Workload.CHURN;
import static io.github.jedisfailover.comparison.sentinel.Workload.DRAIN;
import static io.github.jedisfailover.comparison.sentinel.Workload.GROW;

import io.github.jedisfailover.testing.RedisServers;
import java.util.List;

/** An operator changes the members, the roles or the release of a group. */
final class ReconfigurationScenarios {
  private static final int BACKUP_AGE_SECONDS = 5;

  private ReconfigurationScenarios() {}

  static List<Scenario> all() {
    return List.of(
        new Scenario(
            "16",
            "AOF, grow: replica returns with its volume at a new address",
            aof(GROW),
            ReconfigurationScenarios::moveReplica),
        new Scenario(
            "33",
            "RDB, churn: initial roles restored after a failover, servers restarted 5 s apart",
            rdb(CHURN),
            ReconfigurationScenarios::restoreInitialRoles),
        new Scenario(
            "34a",
            "RDB, drain: new replica that first runs as an empty standalone server",
            rdb(DRAIN),
            ReconfigurationScenarios::addEmptyReplica),
        new Scenario(
            "34b",
            "RDB, drain: new replica from an old backup",
            rdb(DRAIN),
            run -> {
              run.node(0).command("SAVE");
              addReplicaWithDataOf(run, run.node(0));
            }),
        new Scenario(
            "34c",
            "AOF, drain: new replica from a clone of another replica's volume",
            aof(DRAIN),
            run -> addReplicaWithDataOf(run, run.node(1))),
        new Scenario(
            "35a",
            "RDB, churn: upgrade from Redis 6.2 to 7.0 to Valkey 8.1",
            rdb(CHURN).withReleases(Release.REDIS_6_2, Release.REDIS_7_0, Release.VALKEY_8_1),
            run -> {
              upgrade(run, Release.REDIS_7_0);
              upgrade(run, Release.VALKEY_8_1);
            }),
        new Scenario(
            "35b",
            "AOF, churn: upgrade from Redis 7.0 to 8.0",
            aof(CHURN).withReleases(Release.REDIS_7_0, Release.REDIS_8_0),
            run -> upgrade(run, Release.REDIS_8_0)),
        new Scenario(
            "36",
            "RDB, churn: DEBUG RELOAD and DEBUG CHANGE-REPL-ID on the master",
            rdb(CHURN).withDebugCommand(),
            ReconfigurationScenarios::reloadAndChangeReplicationId));
  }

  private static void moveReplica(Run run) {
    run.node(2).stop();
    run.pause(4);
    run.node(2).changeAddress();
    run.node(2).start();
    run.awaitDiscovery();
  }

  /** The order is by role, so that it does not depend on which replica was promoted. */
  private static void restoreInitialRoles(Run run) {
    Node master = run.beginAfterFailover();
    Node otherReplica = master.equals(run.node(1)) ? run.node(2) : run.node(1);
    for (Node node : List.of(run.node(0), master, otherReplica)) {
      node.stop();
      node.restoreConfigFile();
      node.start();
      run.pause(5);
    }
  }

  private static void addEmptyReplica(Run run) {
    Node replica = run.group().addStandalone();
    replica.start();
    run.pause(2);
    replica.command("REPLICAOF", RedisServers.LOOPBACK, String.valueOf(run.node(0).port()));
    run.awaitDiscovery();
  }

  private static void addReplicaWithDataOf(Run run, Node source) {
    Node replica = run.group().addReplicaOf(run.node(0));
    replica.copyDataFrom(source);
    run.pause(BACKUP_AGE_SECONDS);
    replica.start();
    run.awaitDiscovery();
  }

  /** Upgrades the replicas, switches over to one of them, and upgrades the old master. */
  private static void upgrade(Run run, Release release) {
    Node master = run.awaitSynchronized();
    for (Node replica : run.group().replicas()) {
      replica.upgrade(run.program(release));
      run.awaitSynchronized();
    }
    Waiting.forRecovery("the switchover to be accepted", run.monitors()::requestFailover);
    run.awaitReplacementOf(master);
    master.upgrade(run.program(release));
  }

  private static void reloadAndChangeReplicationId(Run run) {
    run.node(0).command("DEBUG", "RELOAD");
    run.pause(3);
    run.node(0).command("DEBUG", "CHANGE-REPL-ID");
    // Sentinel requests INFO every ten seconds, so it sees the new ID within this time.
    run.pause(10);
  }
}
