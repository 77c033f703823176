package io.github.jedisfailover.internal.monitor.listener.commands;

import io.github.jedisfailover.internal.monitor.core.message.CoreView;
import io.github.jedisfailover.internal.monitor.listener.clients.ClientState;
import io.github.jedisfailover.internal.monitor.wire.Reply;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * What an observer would ask when it hears of a new master. A voter says it unasked, ahead of the
 * event: else hundreds of them ask the same in the same moment. The frame has two parts where a
 * message has three, so older observers pass over it.
 */
@NullMarked
public final class SwitchAnnouncement {
  private SwitchAnnouncement() {}

  /** The group of which this event names a new master; empty for any other event. */
  public static Optional<String> group(String event, String payload) {
    return switch (event) {
      case "+switch-master" -> Optional.of(payload.split(" ")[0]);
      case "+promoted-slave" -> Optional.of(payload.split(" ")[5]);
      default -> Optional.empty();
    };
  }

  /** Nobody else expects it. */
  public static boolean isFor(ClientState client) {
    return client.name().equals("observer-events") && !client.resp3();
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
