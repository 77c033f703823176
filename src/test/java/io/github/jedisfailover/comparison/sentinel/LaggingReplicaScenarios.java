package io.github.jedisfailover.comparison.sentinel;

import static io.github.jedisfailover.comparison.sentinel.Setup.aof;
import static io.github.jedisfailover.comparison.sentinel.Setup.rdb;
import static io.github.jedisfailover.comparison.sentinel.Workload.DRAIN;
import static io.github.jedisfailover.comparison.sentinel.Workload.GROW;
import static io.github.jedisfailover.comparison.sentinel.Workload.QUEUE;

import java.time.Duration;
import java.util.List;

/** The master is restarted cleanly, with all its data, while replicas are behind. */
final class LaggingReplicaScenarios {
  private static final int LAG_SECONDS = 12;
  private static final Duration DEFAULT_DOWN_AFTER = Duration.ofSeconds(30);

  private LaggingReplicaScenarios() {}

  static List<Scenario> all() {
    return List.of(
        new Scenario(
            "1",
            "AOF, drain: replicas have an outdated masterauth for 12 s, master restarted",
            aof(DRAIN),
            LaggingReplicaScenarios::allReplicasBehind),
        new Scenario(
            "2a",
            "As 1, on Redis 8.0",
            aof(DRAIN).withReleases(Release.REDIS_8_0),
            LaggingReplicaScenarios::allReplicasBehind),
        new Scenario(
            "2b",
            "As 1, on Redis 6.2 with RDB, grow",
            rdb(GROW).withReleases(Release.REDIS_6_2),
            LaggingReplicaScenarios::allReplicasBehind),
        new Scenario(
            "3",
            "AOF, drain, downAfter 30 s: only replica in a long full sync, master restarted",
            aof(DRAIN).withOneReplica().withDownAfter(DEFAULT_DOWN_AFTER),
            LaggingReplicaScenarios::longFullSync),
        new Scenario(
            "4",
            "As 3, with a second replica in sync",
            aof(DRAIN).withDownAfter(DEFAULT_DOWN_AFTER),
            LaggingReplicaScenarios::longFullSync),
        new Scenario(
            "5",
            "AOF, drain, restartGrace: one replica 12 s behind, one in sync, master restarted",
            aof(DRAIN).withRestartGrace(Duration.ofSeconds(3)),
            run -> restartWithReplicasBehind(run, List.of(run.node(1)), 1)),
        new Scenario(
            "7",
            "RDB, grow, downAfter 30 s: preferred replica 12 s behind, master restarted in 2 s",
            rdb(GROW).withDownAfter(DEFAULT_DOWN_AFTER),
            LaggingReplicaScenarios::preferredReplicaBehind),
        new Scenario(
            "8",
            "AOF, queue: only replica in maintenance, master restarted, replica returns",
            aof(QUEUE).withOneReplica(),
            LaggingReplicaScenarios::replicaInMaintenance));
  }

  private static void allReplicasBehind(Run run) {
    restartWithReplicasBehind(run, run.group().replicas(), 0);
  }

  private static void preferredReplicaBehind(Run run) {
    run.node(1).configure("replica-priority", "10");
    restartWithReplicasBehind(run, List.of(run.node(1)), 2);
  }

  private static void restartWithReplicasBehind(Run run, List<Node> replicas, int downSeconds) {
    replicas.forEach(LaggingReplicaScenarios::cutLink);
    run.pause(LAG_SECONDS);
    run.node(0).stop();
    run.pause(downSeconds);
    run.node(0).start();
    run.pause(2);
    replicas.forEach(LaggingReplicaScenarios::restoreLink);
  }

  private static void cutLink(Node replica) {
    replica.configure("masterauth", "outdated");
    replica.command("CLIENT", "KILL", "TYPE", "master");
  }

  private static void restoreLink(Node replica) {
    replica.configure("masterauth", "");
  }

  private static void longFullSync(Run run) {
    Node master = run.node(0);
    // A delay of 10 ms for each key makes the snapshot outlast the master's shutdown.
    master.configure("rdb-key-save-delay", "10000");
    cutLink(run.node(1));
    // Messages are replicated, so they overflow the backlog of 1 MB without changing any key.
    String message = "x".repeat(200_000);
    for (int i = 0; i < 15; i++) {
      master.command("PUBLISH", "filler", message);
    }
    restoreLink(run.node(1));
    Waiting.forRecovery("a full sync", () -> "1".equals(master.info("rdb_bgsave_in_progress")));
    // The forked child keeps the delay. The snapshot at shutdown must not have it.
    master.configure("rdb-key-save-delay", "0");
    run.pause(5);
    master.restart();
  }

  private static void replicaInMaintenance(Run run) {
    run.node(1).stop();
    run.pause(8);
    run.node(0).restart();
    run.pause(4);
    run.node(1).start();
  }
}
