package io.github.jedisfailover.comparison.sentinel;

import static io.github.jedisfailover.comparison.sentinel.Setup.aof;
import static io.github.jedisfailover.comparison.sentinel.Setup.rdb;
import static io.github.jedisfailover.comparison.sentinel.Workload.CHURN;
import static io.github.jedisfailover.comparison.sentinel.Workload.DRAIN;
import static io.github.jedisfailover.comparison.sentinel.Workload.EXPIRY;

import java.util.List;

/** All servers of a persistent group are down at the same time. */
final class FullOutageScenarios {
  /** Half a second of writes. */
  private static final int WRITES_BETWEEN_SNAPSHOTS = 15;

  private FullOutageScenarios() {}

  static List<Scenario> all() {
    return List.of(
        new Scenario(
            "6",
            "RDB, drain: power cut, the replica with a 0.5 s newer snapshot boots 15 s late",
            rdb(DRAIN),
            FullOutageScenarios::newerSnapshotBootsLate),
        new Scenario(
            "9",
            "AOF, drain: replicas stopped, then the master, all started 4 s later",
            aof(DRAIN),
            FullOutageScenarios::orderlyRestart),
        new Scenario(
            "10a",
            "AOF: keys expire while all servers are down, no write in between",
            aof(EXPIRY),
            FullOutageScenarios::keysExpire),
        new Scenario(
            "10b",
            "As 10a, on Redis 6.2 with RDB",
            rdb(EXPIRY).withReleases(Release.REDIS_6_2),
            FullOutageScenarios::keysExpire),
        new Scenario(
            "11",
            "AOF, drain: all servers restarted, one replica returns after writes have resumed",
            aof(DRAIN),
            FullOutageScenarios::lateReplica),
        new Scenario(
            "25",
            "AOF, copies 1, servers start detached: all stopped and started, no write in between",
            aof(CHURN).withOneCopy(),
            FullOutageScenarios::detachedRestart),
        new Scenario("29", "As 9, with RDB", rdb(DRAIN), FullOutageScenarios::orderlyRestart),
        new Scenario(
            "30a",
            "AOF, churn: servers, monitors and application stopped and started",
            aof(CHURN),
            FullOutageScenarios::restartEverything),
        new Scenario(
            "30b",
            "As 30a, with RDB and no configuration file, after a failover",
            rdb(CHURN).withoutConfigFile(),
            run -> {
              run.beginAfterFailover();
              restartEverything(run);
            }),
        new Scenario("31", "AOF, churn: power cut", aof(CHURN), FullOutageScenarios::powerCut));
  }

  /** The snapshots are a fixed number of writes apart, so the unavoidable loss is constant. */
  private static void newerSnapshotBootsLate(Run run) {
    stopWriting(run);
    run.node(1).command("SAVE");
    run.node(0).command("SAVE");
    run.application().runFor(WRITES_BETWEEN_SNAPSHOTS);
    run.awaitNoWriteInTransit();
    run.node(2).command("SAVE");
    cutPower(run);
    run.node(0).start();
    run.node(1).start();
    run.monitors().startAll();
    run.application().start();
    run.pause(15);
    run.node(2).start();
  }

  private static void orderlyRestart(Run run) {
    run.group().replicas().forEach(Node::stop);
    run.pause(2);
    run.node(0).stop();
    run.pause(4);
    run.group().startAll();
  }

  private static void keysExpire(Run run) {
    stopWriting(run);
    run.group().stopAll();
    Waiting.pause(Workload.TIME_TO_LIVE);
    // The master removes the expired keys within this second. The replicas start with them.
    run.node(0).start();
    run.pause(1);
    run.group().startAll();
    run.pause(1);
    run.application().start();
  }

  private static void lateReplica(Run run) {
    run.node(2).stop();
    run.pause(1);
    stopWriting(run);
    run.group().stopAll();
    run.node(0).start();
    run.node(1).start();
    run.application().start();
    run.awaitWrite();
    run.pause(8);
    run.node(2).start();
  }

  private static void detachedRestart(Run run) {
    stopWriting(run);
    run.group().stopAll();
    // This option belongs to the copies setting. Sentinel could never recover from it.
    if (run.monitors().supportsCopies()) {
      run.group().nodes().forEach(node -> node.addCommandLineOption("replicaof 127.0.0.1 1"));
    }
    run.group().startAll();
    run.application().start();
  }

  private static void restartEverything(Run run) {
    stopWriting(run);
    run.monitors().stopAll();
    run.group().stopAll();
    run.pause(2);
    startEverything(run);
  }

  private static void powerCut(Run run) {
    stopWriting(run);
    cutPower(run);
    startEverything(run);
  }

  private static void stopWriting(Run run) {
    run.application().stop();
    run.awaitNoWriteInTransit();
  }

  /** The monitors stop first, so that they cannot react to the failure of the first server. */
  private static void cutPower(Run run) {
    run.monitors().stopAll();
    run.group().killAll();
    run.pause(2);
  }

  private static void startEverything(Run run) {
    run.group().startAll();
    run.monitors().startAll();
    run.application().start();
  }
}
