package io.github.jedisfailover.internal.monitor.election.follower;

import io.github.jedisfailover.internal.base.text.LoginSource;
import io.github.jedisfailover.internal.monitor.election.context.Routes;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.Heartbeat;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a participant may read on the nodes, and what it can conclude from that. It is chosen once,
 * by {@code mayLead}.
 */
@NullMarked
public abstract sealed class NodeAccess implements Routes.Probe permits RegisterAccess, InfoAccess {
  /** Queries one node, and reports the result to the survey. */
  abstract void ask(Survey survey, Readers.Reader reader);

  /** Whether so many nodes have answered that the survey need not wait long for the others. */
  abstract boolean hasMajority(Survey survey);

  /** The nodes to list as unreachable replicas if they do not answer and no record is known. */
  abstract List<NodeAddress> presumedReplicas(List<NodeAddress> seeds);

  /**
   * Whether a heartbeat's record replaces the known one, whatever its group and its age.
   *
   * @param led whether the leader of the known record sends heartbeats
   */
  abstract boolean introducesGroup(
      ElectionRecord record, @Nullable ElectionRecord known, boolean led, Routes routes);

  /** Whether the known record still counts while no leader sends heartbeats. */
  abstract boolean reliesOnRecordWithoutLeader();

  /** The warning that is due because the leader has other failover settings, if any. */
  abstract Optional<String> settingsWarning(Heartbeat heartbeat, long now);

  /** Describes an error of a subscription that rules the node out, and the fix; else empty. */
  abstract String subscriptionProblem(String error, LoginSource login);
}
