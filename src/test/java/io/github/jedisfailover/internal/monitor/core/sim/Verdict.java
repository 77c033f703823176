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
  NO_STATE("worse: monitors without state find several masters"),
  LEFT_ALONE("worse: a node looks foreign (rows C and D), or is not known as a member"),
  OPERATOR_PROMOTION("worse: the monitors follow a mistaken promotion (row 1)"),
  BYPASSING_CLIENTS("worse: writes of clients that bypass the monitors (rows 6 and 7)");

  final String text;

  Verdict(String text) {
    this.text = text;
  }
}
