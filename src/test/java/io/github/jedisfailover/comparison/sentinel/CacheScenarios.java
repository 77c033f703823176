package io.github.jedisfailover.comparison.sentinel;

import static io.github.jedisfailover.comparison.sentinel.Setup.noPersistence;
import static io.github.jedisfailover.comparison.sentinel.Workload.GROW;
import static io.github.jedisfailover.comparison.sentinel.Workload.OVERWRITE;

import java.util.List;

/** The servers have no persistence. */
final class CacheScenarios {
  private CacheScenarios() {}

  static List<Scenario> all() {
    return List.of(
        new Scenario(
            "21",
            "Cache, one replica, roles on the command line: all servers recreated after a failover",
            noPersistence(GROW).asCache().withoutConfigFile().withOneReplica(),
            CacheScenarios::recreateAfterFailover),
        new Scenario(
            "22",
            "As 21, with two replicas",
            noPersistence(GROW).asCache().withoutConfigFile(),
            CacheScenarios::recreateAfterFailover),
        new Scenario(
            "23",
            "Cache: all servers restarted, replicas have the dump.rdb of an old full sync",
            noPersistence(OVERWRITE).asCache(),
            CacheScenarios::restartWithOldDumps),
        new Scenario(
            "32a",
            "Cache: all servers recreated",
            noPersistence(GROW).asCache(),
            CacheScenarios::recreateAll),
        new Scenario(
            "32b",
            "No persistence, grow: master killed and back at once, empty",
            noPersistence(GROW),
            CacheScenarios::masterReturnsEmpty),
        new Scenario(
            "32c",
            "No persistence, grow: FLUSHALL, then master killed",
            noPersistence(GROW),
            CacheScenarios::flushThenCrash));
  }

  private static void recreateAfterFailover(Run run) {
    run.beginAfterFailover();
    recreateAll(run);
  }

  private static void recreateAll(Run run) {
    run.group().stopAll();
    run.group().nodes().forEach(Node::deleteData);
    run.pause(1);
    run.group().startAll();
  }

  private static void restartWithOldDumps(Run run) {
    run.group().stopAll();
    // Redis 6.2 also leaves a dump on the master, because its full sync uses the disk.
    run.node(0).deleteData();
    run.pause(1);
    run.group().startAll();
  }

  private static void masterReturnsEmpty(Run run) {
    run.crash(run.node(0));
    run.node(0).deleteData();
    run.node(0).start();
  }

  private static void flushThenCrash(Run run) {
    run.application()
        .betweenWrites(
            () -> {
              run.application().flushAll();
              run.crash(run.node(0));
            });
  }
}
