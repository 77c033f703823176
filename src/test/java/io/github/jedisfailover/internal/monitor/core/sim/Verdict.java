package io.github.jedisfailover.internal.monitor.core.sim;

/** The outcome of a run, compared with the run of the same seed under Sentinel's policy. */
enum Verdict {
  BETTER("better: a decision kept more writes, or Sentinel needs an operator"),
  BETTER_BY_CHANCE("better by chance"),
  SAME("same"),
  CHANCE("worse by chance: no decision dropped a write, a later fault hit another master"),
  SERVED_SOONER("worse a: only by writes that Sentinel refused"),
  GUARD("worse b: a persistent group is not started empty, which needs an operator"),
  EARLY_FAILOVER("worse c: the unreplicated tail of a master that exited (row 4)"),
  EMPTY_SNAPSHOT(
      "worse d: a snapshot without keys and without a position looks like a lost volume"),
  MASTER_IS_REPLICA("worse e: two disks that nothing orders (row 9)"),
  UNPROVEN_SNAPSHOT("worse f: the unreplicated tail of a snapshot of unknown age (row 7)"),
  LATE_MONITORS("worse g: a replica fell behind unobserved"),
  EMPTY_REPLICA("worse: a replica without keys that has not joined the last master looks blank"),
  OUTDATED_DNS("worse: under an outdated DNS answer, another node is taken for the master"),
  MISSED_MOVE("worse: the master moved again before DNS showed its first move"),
  MOVED_MASTER_GONE(
      "worse: a moved master is destroyed before it is accepted, so its replica looks foreign"),
  MASTER_FOUND_LATE("worse: after a restart of all nodes, DNS shows the master after downAfter"),
  STRANGER_BY_DNS("worse: an outdated DNS answer leads to a stranger, which is taken for a node"),
  STRANGER_WITHOUT_NAME("worse: a stranger is taken for a node whose name the monitor never saw"),
  STRANGER_AT_MASTER("worse: a stranger is taken for the master, whose name does not resolve"),
  COPIED_STRANGER("worse: an operator is needed, because the replicas replicate from a stranger"),
  NO_CANDIDATE("worse by chance: an operator is needed where Sentinel has no candidate either"),
  NO_STATE("worse: monitors without state find several masters"),
  LEFT_ALONE("worse: a node looks foreign (rows C and D), or is not known as a member"),
  OPERATOR_PROMOTION("worse: the monitors follow a mistaken promotion (row 1)"),
  BYPASSING_CLIENTS("worse: writes of clients that bypass the monitors (rows 6 and 7)");

  final String text;

  Verdict(String text) {
    this.text = text;
  }

  boolean isWorse() {
    return this != BETTER && this != BETTER_BY_CHANCE && this != SAME;
  }
}
