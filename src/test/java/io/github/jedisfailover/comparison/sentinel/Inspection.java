package io.github.jedisfailover.comparison.sentinel;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import redis.clients.jedis.exceptions.JedisException;

/** Checks whether a group is healthy, and determines the outcome of a run. */
record Inspection(Group group, Monitors monitors, Application application, Ledger ledger) {
  /** A run ends once the group has been healthy for this long. It exceeds the usual downAfter. */
  private static final Duration STABLE = Duration.ofSeconds(4);

  /** Returns what is wrong with the group. Nodes and monitors that are stopped are ignored. */
  Optional<String> defect() {
    if (!application.isWriting()) {
      return Optional.of("no writes");
    }
    try {
      List<Node> masters = group.masters();
      if (masters.size() != 1) {
        return Optional.of(masters.isEmpty() ? "no master" : "second master");
      }
      Node master = masters.get(0);
      if (!group.replicas().stream().allMatch(replica -> replica.replicatesFrom(master))) {
        return Optional.of("replica left out");
      }
      return monitors.allReportMaster(master)
          ? Optional.empty()
          : Optional.of("a monitor does not report the master");
    } catch (JedisException e) {
      return Optional.of("no reply: " + e.getMessage());
    }
  }

  /** Waits until the group stays healthy. Returns the last problem if that does not happen. */
  Optional<String> awaitStability() {
    long deadline = System.nanoTime() + Waiting.PATIENCE.toNanos();
    long healthySince = System.nanoTime();
    while (System.nanoTime() - healthySince < STABLE.toNanos()) {
      Waiting.pause(Duration.ofMillis(200));
      Optional<String> defect = defect();
      if (defect.isPresent()) {
        healthySince = System.nanoTime();
        if (healthySince - deadline > 0) {
          return defect;
        }
      }
    }
    return Optional.empty();
  }

  /** Stops the application and compares its ledger with the data. */
  Outcome finish(Optional<String> defect) {
    boolean writable = defect.isEmpty() || application.isWriting();
    application.stop();
    // Without a master, a write counts as lost only if the most complete node lacks it.
    List<Node> candidates = writable ? servingMaster() : List.of();
    int lost =
        (candidates.isEmpty() ? group.running() : candidates)
            .stream().mapToInt(this::lostWrites).min().orElseThrow();
    return new Outcome(application.outage(), writable, lost, defect);
  }

  /** Returns the master that most monitors report, or an empty list if no node is a master. */
  private List<Node> servingMaster() {
    return group.masters().stream()
        .max(Comparator.comparingLong(monitors::countReportingMaster))
        .stream()
        .toList();
  }

  private int lostWrites(Node node) {
    Waiting.forStaging(node + " to load its data", () -> "0".equals(node.info("loading")));
    return ledger.lostIn(node.read(ledger.keys()), System.nanoTime());
  }
}
