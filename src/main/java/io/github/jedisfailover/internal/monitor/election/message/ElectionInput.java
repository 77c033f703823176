package io.github.jedisfailover.internal.monitor.election.message;

import io.github.jedisfailover.internal.base.replication.CopiesWish;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Everything that can happen to a {@code Participant}. */
@NullMarked
public sealed interface ElectionInput {
  /** The time of {@code Participant.wakeAt()} has come. */
  record Tick() implements ElectionInput {}

  /**
   * The configured nodes were resolved. Nothing happens before this input, which repeats on each
   * change.
   *
   * @param hosts the IP address of each host name
   */
  record Nodes(CoreInput.Seeds seeds, Map<String, String> hosts) implements ElectionInput {}

  /**
   * The replies to one {@link ElectionAction.Send}.
   *
   * @param replies each a {@code String}, {@code Long}, {@code List} or {@link ErrorReply}
   */
  record Replies(long link, List<Object> replies) implements ElectionInput {}

  /** An error reply of a node. */
  record ErrorReply(String message) {}

  /** A result of an {@link ElectionAction.Execute}. */
  record FromNode(long link, CoreInput.FromLink input) implements ElectionInput {}

  /** The connection broke or could not be opened. It is never reopened. */
  record LinkLost(long link, String reason, CoreInput.LinkDown.Sign sign)
      implements ElectionInput {}

  /**
   * A node has replied to the subscription.
   *
   * @param error empty if the subscription works
   */
  record Subscribed(NodeAddress node, String error) implements ElectionInput {}

  /**
   * A subscription that worked has ended, and this client has not ended it.
   *
   * @param closed whether the node has closed or reset it; otherwise its kernel has stopped
   *     answering
   */
  record SubscriptionLost(NodeAddress node, boolean closed) implements ElectionInput {}

  /** The result of an {@link ElectionAction.Dial}. */
  record Dialed(CoreInput.Dialed result) implements ElectionInput {}

  /** The result of an {@link ElectionAction.KillScript}. */
  record KillAnswered(CoreInput.KillAnswered result) implements ElectionInput {}

  /** A heartbeat or a hello message has arrived. */
  record Message(NodeAddress node, String channel, String text) implements ElectionInput {}

  /** This is a {@code monitor} process, which shares its CPU with no application. */
  record Standalone() implements ElectionInput {}

  /** The client is closing, so it gives up the lead and no longer stands for election. */
  record Withdrawal() implements ElectionInput {}

  /** A call has failed at this node. */
  record Hint(NodeAddress node) implements ElectionInput {
    // The generated methods would be linked during the first failure, by all callers at once.
    @Override
    public boolean equals(Object other) {
      return other instanceof Hint hint && node.equals(hint.node);
    }

    @Override
    public int hashCode() {
      return node.hashCode();
    }
  }

  /** An operator's command, for which the participant takes the lead. It is answered once. */
  record Operator(long ticket, Order order) implements ElectionInput {}

  /** The operator no longer waits, so a command that has not begun must never run. */
  record Cancel(long ticket) implements ElectionInput {}

  /** Replaces the {@code copies} of the participant's settings. */
  record Wish(CopiesWish wish) implements ElectionInput {}
}
