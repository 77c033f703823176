package io.github.jedisfailover.comparison.sentinel;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One execution of a scenario with one kind of monitors, and the steps that scenarios share. */
final class Run {
  /** Three seconds of writes, in which the monitors observe the healthy group. */
  private static final int WARM_UP_WRITES = 90;

  /** Long enough for either kind of monitors to complete a failover with the usual downAfter. */
  private static final int REBOOT_SECONDS = 6;

  private final Group group;
  private final Monitors monitors;
  private final Application application;
  private final Inspection inspection;
  private final Map<Release, Path> releases;

  Run(Inspection inspection, Map<Release, Path> releases) {
    this.group = inspection.group();
    this.monitors = inspection.monitors();
    this.application = inspection.application();
    this.inspection = inspection;
    this.releases = releases;
  }

  /** Starts the monitors and the application, executes the steps and waits for the recovery. */
  Outcome execute(Scenario scenario) {
    monitors.startAll();
    Waiting.forStaging("the first discovery", () -> monitors.haveDiscovered(group.replicas()));
    application.start();
    Waiting.forStaging(
        "the first writes",
        () -> application.acknowledged() >= WARM_UP_WRITES && inspection.defect().isEmpty());
    application.resetOutage();
    try {
      scenario.steps().accept(this);
    } catch (Waiting.NoRecoveryException e) {
      String defect = inspection.defect().map(d -> d + "; ").orElse("") + e.getMessage();
      return inspection.finish(Optional.of(defect));
    }
    return inspection.finish(inspection.awaitStability());
  }

  Group group() {
    return group;
  }

  Node node(int index) {
    return group.node(index);
  }

  Monitors monitors() {
    return monitors;
  }

  Application application() {
    return application;
  }

  Path program(Release release) {
    return releases.get(release);
  }

  /** Lets time pass where the duration is part of the scenario. */
  void pause(int seconds) {
    Waiting.pause(Duration.ofSeconds(seconds));
  }

  /**
   * Kills a node at a moment when no write is in transit. Otherwise asynchronous replication would
   * lose the last write in some runs, regardless of the monitors.
   */
  void crash(Node node) {
    application.betweenWrites(
        () -> {
          awaitNoWriteInTransit();
          node.kill();
        });
  }

  void awaitNoWriteInTransit() {
    Waiting.forStaging("the replication of the last write", group::hasNoWriteInTransit);
  }

  /** Shuts down a node and the monitor on its host, and starts both again after a while. */
  void rebootHost(int index) {
    monitors.stop(index);
    node(index).stop();
    pause(REBOOT_SECONDS);
    node(index).start();
    monitors.start(index);
  }

  /** Waits until another write is acknowledged. */
  void awaitWrite() {
    // The write in flight may have been executed before the previous step.
    int expected = application.acknowledged() + 2;
    Waiting.forRecovery("a write", () -> application.acknowledged() >= expected);
  }

  /** Waits until the group is healthy and all replicas have caught up, and returns the master. */
  Node awaitSynchronized() {
    Waiting.forRecovery(
        "the replicas to synchronize",
        () -> inspection.defect().isEmpty() && group.isSynchronized());
    return group.masters().get(0);
  }

  /** Waits until all monitors list all running replicas. */
  void awaitDiscovery() {
    Waiting.forRecovery(
        "the monitors to list all replicas", () -> monitors.haveDiscovered(group.replicas()));
  }

  /** Waits until all monitors report a master other than the given one, and writes succeed. */
  void awaitReplacementOf(Node oldMaster) {
    List<Node> others = group.nodes().stream().filter(node -> !node.equals(oldMaster)).toList();
    Waiting.forRecovery("a failover", () -> others.stream().anyMatch(monitors::allReportMaster));
    awaitWrite();
  }

  /**
   * Prepares a scenario that begins after a failover, and returns the new master. The initial
   * master is a replica again, and the outage of this failover is not counted.
   */
  Node beginAfterFailover() {
    crash(node(0));
    awaitReplacementOf(node(0));
    node(0).start();
    Node master = awaitSynchronized();
    application.resetOutage();
    return master;
  }
}
