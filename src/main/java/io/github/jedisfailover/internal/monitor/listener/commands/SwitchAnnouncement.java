package io.github.jedisfailover.internal.monitor.listener.commands;

import io.github.jedisfailover.internal.base.text.ProtocolText;
import io.github.jedisfailover.internal.monitor.core.message.CoreView;
import io.github.jedisfailover.internal.monitor.listener.clients.ClientState;
import io.github.jedisfailover.internal.monitor.wire.Reply;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Builds the replies that a non-voting client (observer) would request after a master switch. The
 * monitor pushes them before the event, because hundreds of clients would otherwise send the same
 * queries at once. The frame has two elements where a Pub/Sub message has three, so older clients
 * ignore it.
 */
@NullMarked
public final class SwitchAnnouncement {
  private SwitchAnnouncement() {}

  /** Returns the group for which this event names a new master; empty for any other event. */
  public static Optional<String> group(String event, String payload) {
    return switch (event) {
      case "+switch-master" -> Optional.of(payload.split(" ")[0]);
      case "+promoted-slave" -> Optional.of(payload.split(" ")[5]);
      default -> Optional.empty();
    };
  }

  /** Whether this is an observer's event connection. No other client expects the frame. */
  public static boolean isFor(ClientState client) {
    return client.name().equals(ProtocolText.OBSERVER_EVENTS_NAME) && !client.resp3();
  }

  /** The replies in the order in which an observer asks for them. */
  public static Reply of(CoreView.Master master, Optional<String> diskTrouble) {
    Reply address = Reply.bulks(master.current().host(), Integer.toString(master.current().port()));
    Reply replicas =
        new Reply.Array(
            master.replicas().stream()
                .filter(CoreView.Replica::announced)
                .map(SentinelReplies::replicaForObserver)
                .toList());
    List<Reply> replies =
        List.of(address, SentinelReplies.masterForObserver(master, diskTrouble), replicas, address);
    return new Reply.Array(List.of(new Reply.Bulk("answers"), new Reply.Array(replies)));
  }
}
