package io.github.jedisfailover.internal.monitor.core.durability;

import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.topology.NodeAddress;
import org.jspecify.annotations.NullMarked;

/**
 * Decides which replicas may acknowledge writes. With node election only its members do, so that
 * another replica, such as one for reports, never blocks a failover.
 */
@NullMarked
final class AcknowledgingMembers {
  private AcknowledgingMembers() {}

  /** Whether the replica may be added to the stored set. */
  static boolean include(CoreState s, Group g, NodeAddress replica) {
    return s.electionMembers.isEmpty()
        || s.electionMembers.stream().anyMatch(member -> g.known(s.names, member).equals(replica));
  }

  /** Whether a client may still count the replica, because it knows only the previous members. */
  static boolean mayBeCounted(CoreState s, Group g, NodeAddress replica) {
    return s.now - s.electionMembersSince < RaisedCopiesRule.CLIENTS_MILLIS
        || include(s, g, replica);
  }
}
