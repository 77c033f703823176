package io.github.jedisfailover.internal.monitor.election.sim;

import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.internal.monitor.core.sim.NodeData;
import java.util.List;

/**
 * The installation and the settings of one run.
 *
 * @param latency the longest usual delay of a message, in milliseconds
 * @param hasFiles whether {@code CONFIG REWRITE} works, so that restarts restore old registers
 * @param operatorWords the operator's own value of {@link Register#SETTING}
 * @param naming whether host names are used, and how servers learn their role
 */
record Setup(
    int nodes,
    int copies,
    int downAfter,
    int latency,
    int diskKind,
    boolean sinceSeven,
    boolean hasFiles,
    String operatorWords,
    Naming naming) {
  static final String GROUP = "orders";
  static final int FAILOVER_TIMEOUT = 2_000;

  enum Naming {
    /** Everything is configured by IP address. */
    NONE,
    /** The clients list host names, and the replicas start with the first master's name. */
    REPLICA_OF_NAME,
    /** The clients list host names, and all servers start with {@code --replicaof 127.0.0.1 1}. */
    WITHOUT_ROLE
  }

  Setup(
      int nodes,
      int copies,
      int downAfter,
      int latency,
      int diskKind,
      boolean sinceSeven,
      boolean hasFiles,
      String operatorWords) {
    this(
        nodes,
        copies,
        downAfter,
        latency,
        diskKind,
        sinceSeven,
        hasFiles,
        operatorWords,
        Naming.NONE);
  }

  Setup with(Naming other) {
    return new Setup(
        nodes, copies, downAfter, latency, diskKind, sinceSeven, hasFiles, operatorWords, other);
  }

  Setup withDownAfter(int millis) {
    return new Setup(
        nodes, copies, millis, latency, diskKind, sinceSeven, hasFiles, operatorWords, naming);
  }

  Setup withCopies(int changed) {
    return new Setup(
        nodes, changed, downAfter, latency, diskKind, sinceSeven, hasFiles, operatorWords, naming);
  }

  boolean hasNames() {
    return naming != Naming.NONE;
  }

  static Setup random(SimClock clock) {
    int nodes = clock.anyOf(List.of(3, 3, 3, 4, 4, 5));
    return new Setup(
        nodes,
        clock.oneIn(3) ? 0 : nodes > 3 && clock.oneIn(4) ? 2 : 1,
        clock.anyOf(List.of(500, 1_000, 1_000, 2_000)),
        clock.anyOf(List.of(1, 3, 10)),
        clock.random.nextInt(NodeData.DISK_KINDS),
        !clock.oneIn(3),
        !clock.oneIn(4),
        clock.oneIn(4) ? "ARM64-COW-BUG" : "");
  }

  MasterSettings settings(int ownCopies, int ownDownAfter) {
    return new MasterSettings(GROUP, 1, ownDownAfter, FAILOVER_TIMEOUT, 1)
        .with(MasterOption.REBOOT_DOWN_AFTER, ownDownAfter)
        .with(MasterOption.COPIES, ownCopies);
  }
}
