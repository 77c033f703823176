package io.github.jedisfailover.internal.monitor.election.leader;

import io.github.jedisfailover.internal.base.replication.CopiesWish;
import io.github.jedisfailover.internal.monitor.election.context.Context;
import io.github.jedisfailover.internal.monitor.election.context.NodeChannel;
import io.github.jedisfailover.internal.monitor.election.register.ElectionChannels;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Reads from one node the {@code copies} of the clients that never lead. Their users may subscribe
 * only to the heartbeats, so they put the value into the name of that connection.
 */
@NullMarked
final class NamedWishes {
  /** A long list is read less often, so that it causes about 10 KB of traffic per second. */
  private static final int BYTES_PER_MILLISECOND = 10;

  private static final long LONGEST_PERIOD_MILLIS = 20_000;

  private final Context context;
  private CopiesWish wish = CopiesWish.NONE;
  private long receivers;
  private long listAt = Context.NEVER;

  NamedWishes(Context context) {
    this.context = context;
  }

  CopiesWish wish() {
    return wish;
  }

  /** Takes the node's reply to a heartbeat, which counts the subscribers of both kinds. */
  void published(Object reply) {
    receivers = reply instanceof Long count ? count : 0;
  }

  /**
   * Lists the subscribers if some never lead, and no other client asks for the default.
   *
   * @param subscribers the node's reply to {@link ElectionChannels#COUNT_SUBSCRIBERS}
   */
  void check(NodeChannel channel, Object subscribers) {
    if (receivers <= ElectionChannels.participants(subscribers)
        || ElectionChannels.wish(subscribers).followsMembers()) {
      wish = CopiesWish.NONE;
    } else if (context.now() >= listAt) {
      listAt = context.now() + LONGEST_PERIOD_MILLIS;
      channel.send(List.of(ElectionChannels.LIST_SUBSCRIBERS), replies -> read(replies.get(0)));
    }
  }

  private void read(Object reply) {
    if (reply instanceof String clients) {
      wish = ElectionChannels.namedWish(clients);
      listAt =
          context.now() + Math.min(LONGEST_PERIOD_MILLIS, clients.length() / BYTES_PER_MILLISECOND);
    }
  }
}
