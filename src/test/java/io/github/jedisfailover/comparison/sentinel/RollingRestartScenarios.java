package io.github.jedisfailover.comparison.sentinel;

import static io.github.jedisfailover.comparison.sentinel.Setup.aof;
import static io.github.jedisfailover.comparison.sentinel.Setup.noPersistence;
import static io.github.jedisfailover.comparison.sentinel.Setup.rdb;
import static io.github.jedisfailover.comparison.sentinel.Workload.DRAIN;
import static io.github.jedisfailover.comparison.sentinel.Workload.GROW;

import java.time.Duration;
import java.util.List;

/** Servers or whole hosts are restarted one at a time. */
final class RollingRestartScenarios {
  private static final int ESTABLISHED_MASTER_SECONDS = 61;

  /** The replicas first, and the master last. */
  private static final List<Integer> ORDER = List.of(2, 1, 0);

  private RollingRestartScenarios() {}

  static List<Scenario> all() {
    return List.of(
        new Scenario(
            "12",
            "AOF, drain: three hosts (server and monitor) rebooted in turn, 10 s apart",
            aof(DRAIN),
            RollingRestartScenarios::rebootAllHosts),
        new Scenario(
            "13",
            "AOF, drain: host of a replica and a monitor rebooted, master over 60 s old",
            aof(DRAIN),
            RollingRestartScenarios::rebootBesideEstablishedMaster),
        new Scenario(
            "14a",
            "As 13, master under 60 s old, on Redis 7.0",
            aof(DRAIN).withReleases(Release.REDIS_7_0),
            run -> run.rebootHost(2)),
        new Scenario(
            "14b",
            "As 14a, on Valkey 8.1",
            aof(DRAIN).withReleases(Release.VALKEY_8_1),
            run -> run.rebootHost(2)),
        new Scenario(
            "15a",
            "As 13, grow",
            aof(GROW),
            RollingRestartScenarios::rebootBesideEstablishedMaster),
        new Scenario(
            "15b",
            "As 13, with RDB",
            rdb(DRAIN),
            RollingRestartScenarios::rebootBesideEstablishedMaster),
        new Scenario(
            "27a",
            "AOF, drain: rolling restart of the servers, 1 s apart",
            aof(DRAIN),
            RollingRestartScenarios::restartQuickly),
        new Scenario(
            "27b",
            "As 27a, without persistence, grow",
            noPersistence(GROW),
            RollingRestartScenarios::restartQuickly),
        new Scenario(
            "27c",
            "As 27a, on Redis 6.2 with RDB",
            rdb(DRAIN).withReleases(Release.REDIS_6_2),
            RollingRestartScenarios::restartQuickly),
        new Scenario(
            "28a",
            "AOF, drain: rolling restart of the servers that waits for each sync",
            aof(DRAIN),
            RollingRestartScenarios::restartAwaitingSync),
        new Scenario(
            "28b",
            "As 28a, with copies 1",
            aof(DRAIN).withOneCopy(),
            RollingRestartScenarios::restartAwaitingSync));
  }

  private static void rebootAllHosts(Run run) {
    run.rebootHost(2);
    run.pause(10);
    run.rebootHost(1);
    run.pause(10);
    run.rebootHost(0);
  }

  private static void rebootBesideEstablishedMaster(Run run) {
    long uptime = Long.parseLong(run.node(0).info("uptime_in_seconds"));
    Waiting.pause(Duration.ofSeconds(Math.max(0, ESTABLISHED_MASTER_SECONDS - uptime)));
    run.rebootHost(2);
  }

  private static void restartQuickly(Run run) {
    for (int index : ORDER) {
      run.node(index).restart();
      run.pause(1);
    }
  }

  private static void restartAwaitingSync(Run run) {
    for (int index : ORDER) {
      run.awaitSynchronized();
      run.node(index).restart();
    }
  }
}
