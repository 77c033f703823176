package io.github.jedisfailover.comparison.sentinel;

import static io.github.jedisfailover.comparison.sentinel.Setup.aof;
import static io.github.jedisfailover.comparison.sentinel.Workload.CHURN;
import static io.github.jedisfailover.comparison.sentinel.Workload.DRAIN;
import static io.github.jedisfailover.comparison.sentinel.Workload.EVICTION;
import static io.github.jedisfailover.comparison.sentinel.Workload.QUEUE;

import java.util.List;

/** The master crashes, in some scenarios while monitors are being restarted. */
final class MasterFailureScenarios {
  /** The permissions that the manual requires. They allow no access to keys. */
  private static final String MINIMAL_PERMISSIONS =
      "allchannels +multi +slaveof +ping +exec +subscribe +config|rewrite +role +publish +info"
          + " +client|setname +client|kill +script|kill +client|pause +client|unpause";

  private MasterFailureScenarios() {}

  static List<Scenario> all() {
    return List.of(
        new Scenario(
            "17",
            "AOF, queue: master down for 9 s",
            aof(QUEUE),
            MasterFailureScenarios::masterReturns),
        new Scenario(
            "18",
            "AOF, cache with allkeys-lru: master down for 9 s while keys are evicted",
            aof(EVICTION)
                .asCache()
                .withServerOption("maxmemory 4mb")
                .withServerOption("maxmemory-policy allkeys-lru"),
            MasterFailureScenarios::masterReturns),
        new Scenario(
            "19",
            "AOF, churn, monitors with minimal ACL permissions: master down for 9 s",
            aof(CHURN).withMonitorUser(MINIMAL_PERMISSIONS),
            MasterFailureScenarios::masterReturns),
        new Scenario(
            "20a",
            "AOF, drain, no monitor state: monitors restarted in turn while the old master is down",
            aof(DRAIN).withoutMonitorState(),
            MasterFailureScenarios::deployWhileOldMasterIsDown),
        new Scenario(
            "20b",
            "As 20a, with monitor state",
            aof(DRAIN),
            MasterFailureScenarios::deployWhileOldMasterIsDown),
        new Scenario(
            "24",
            "AOF, churn, copies 1: master crashes while all monitors restart",
            aof(CHURN).withOneCopy(),
            MasterFailureScenarios::crashWhileAllMonitorsRestart),
        new Scenario(
            "26",
            "AOF, churn, no monitor state: master's host fails while another monitor restarts",
            aof(CHURN).withoutMonitorState(),
            MasterFailureScenarios::hostFailsDuringDeploy),
        new Scenario(
            "37",
            "AOF, churn: two monitors restarted in the middle of a failover",
            aof(CHURN),
            MasterFailureScenarios::restartMonitorsDuringFailover));
  }

  private static void masterReturns(Run run) {
    run.crash(run.node(0));
    run.pause(9);
    run.node(0).start();
  }

  private static void deployWhileOldMasterIsDown(Run run) {
    run.crash(run.node(0));
    run.awaitReplacementOf(run.node(0));
    run.awaitSynchronized();
    for (int index = 0; index < Monitors.COUNT; index++) {
      run.monitors().restart(index);
      run.pause(4);
    }
    run.node(0).start();
  }

  private static void crashWhileAllMonitorsRestart(Run run) {
    run.application().stop();
    run.monitors().stopAll();
    run.crash(run.node(0));
    run.monitors().startAll();
    run.application().start();
  }

  private static void hostFailsDuringDeploy(Run run) {
    run.monitors().stop(1);
    run.monitors().stop(0);
    run.crash(run.node(0));
    // The surviving monitor must mark the master as down before the restarted one does. Otherwise
    // chance decides which Sentinel starts the election, and only one of them knows the replicas.
    run.pause(2);
    run.monitors().start(1);
  }

  private static void restartMonitorsDuringFailover(Run run) {
    run.crash(run.node(0));
    Waiting.forRecovery("a promotion", () -> !run.group().masters().isEmpty());
    run.monitors().stop(0);
    run.monitors().stop(1);
    run.monitors().start(0);
    run.monitors().start(1);
  }
}
