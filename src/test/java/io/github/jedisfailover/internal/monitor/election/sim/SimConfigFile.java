package io.github.jedisfailover.internal.monitor.election.sim;

import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.LabelledNode;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.stream.Stream;

/** A node's {@code redis.conf}, and the faults of the disk that holds it. */
final class SimConfigFile {
  static final String ALLOWS = "jedis-failover-rewrite=yes";
  static final String FORBIDS = "jedis-failover-rewrite=no";

  /** The operator's own part of {@link #setting}. */
  String operatorWords;

  /** The value of {@link Register#SETTING}. */
  String setting;

  /** {@code null} for a master. */
  NodeAddress master;

  /** How long a rewrite blocks the server. */
  int rewriteMillis;

  /** Until this time, a rewrite returns an error and leaves the file unchanged. */
  long failsUntil;

  /** Whether a rewrite has failed, or a backup was restored, since the last successful rewrite. */
  boolean faulty;

  /** The register that such a fault has made the node forget; {@code null} once it has rejoined. */
  Register forgotten;

  SimConfigFile(String operatorWords, NodeAddress master) {
    this.operatorWords = operatorWords;
    this.master = master;
    setting = operatorWords;
  }

  /** Returns the same contents on a healthy disk. */
  SimConfigFile copy() {
    SimConfigFile copy = new SimConfigFile(operatorWords, master);
    copy.setting = setting;
    return copy;
  }

  /** Whether the file states that leaders keep it up to date for this record's group. */
  boolean isMaintained(ElectionRecord group) {
    Register register = Register.parse(setting);
    return !register.hasWord(FORBIDS)
        && register.record() != null
        && register.record().groupId().equals(group.groupId())
        && Stream.of(group, register.record())
            .allMatch(r -> r.labelled(register.label()).filter(LabelledNode::saved).isPresent());
  }
}
