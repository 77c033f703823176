package io.github.jedisfailover.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The events that disturb a phase. {@link FaultInjector} causes them. */
enum Fault {
  NONE,
  /** The replicas stop applying writes for a while, but still serve reads. */
  REPLICATION_LAG,
  SWITCHOVER,
  /** The master is stopped with SIGSTOP for a while. */
  FREEZE_MASTER,
  FREEZE_REPLICAS,
  KILL_REPLICA,
  /** An operator sends the master {@code REPLICAOF} a dead address and then {@code NO ONE}. */
  DEMOTE_AND_PROMOTE,
  /** An operator makes the master a replica of its own replica, and later undoes that. */
  REVERSE_REPLICATION,
  /** An operator sends a replica {@code REPLICAOF NO ONE}, and later undoes that. */
  PROMOTE_REPLICA,
  KILL_MASTER,
  /** The master is stopped until it has been replaced, and then resumes as a second master. */
  FREEZE_UNTIL_FAILOVER,
  /** The client's JVM is stopped with SIGSTOP for a while. */
  PAUSE_JVM,
  PAUSE_JVM_DURING_SWITCHOVER,
  /** All packets to the master are dropped for a while. */
  PARTITION_MASTER,
  /** The packets are dropped until the master has been replaced. It then is a second master. */
  PARTITION_UNTIL_FAILOVER;

  boolean isPartition() {
    return this == PARTITION_MASTER || this == PARTITION_UNTIL_FAILOVER;
  }

  boolean causesFailover() {
    return this == KILL_MASTER || this == FREEZE_UNTIL_FAILOVER || this == PARTITION_UNTIL_FAILOVER;
  }

  /** Whether a master is demoted or replaced, which also affects idle connections. */
  boolean changesRoles() {
    return this == SWITCHOVER
        || this == DEMOTE_AND_PROMOTE
        || this == REVERSE_REPLICATION
        || this == KILL_MASTER;
  }

  /** Returns the faults that a setup allows. A fault that is listed twice is twice as likely. */
  static List<Fault> possibleIn(Setup setup) {
    List<Fault> faults =
        new ArrayList<>(
            switch (setup.conditions()) {
              case CALM -> List.of(NONE, REPLICATION_LAG);
              case PLANNED -> List.of(SWITCHOVER);
              case TRANSIENT ->
                  List.of(
                      NONE,
                      REPLICATION_LAG,
                      SWITCHOVER,
                      FREEZE_MASTER,
                      FREEZE_MASTER,
                      FREEZE_REPLICAS,
                      KILL_REPLICA,
                      DEMOTE_AND_PROMOTE,
                      DEMOTE_AND_PROMOTE,
                      REVERSE_REPLICATION,
                      PROMOTE_REPLICA);
              case FAILOVERS ->
                  List.of(
                      KILL_MASTER,
                      KILL_MASTER,
                      KILL_MASTER,
                      FREEZE_UNTIL_FAILOVER,
                      FREEZE_UNTIL_FAILOVER,
                      SWITCHOVER,
                      DEMOTE_AND_PROMOTE);
            });
    if (setup.childJvm()) {
      faults.addAll(Collections.nCopies(4, PAUSE_JVM));
      faults.addAll(Collections.nCopies(2, PAUSE_JVM_DURING_SWITCHOVER));
    }
    // Further faults would change what the seeds without a cache mean.
    if (setup.cache().isPresent() && setup.hasFaults()) {
      boolean failsOver = setup.conditions() == Setup.Conditions.FAILOVERS;
      faults.addAll(
          Collections.nCopies(3, failsOver ? PARTITION_UNTIL_FAILOVER : PARTITION_MASTER));
    }
    return faults;
  }
}
