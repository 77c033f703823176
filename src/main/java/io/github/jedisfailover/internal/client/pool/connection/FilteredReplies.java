package io.github.jedisfailover.internal.client.pool.connection;

import io.github.jedisfailover.internal.base.jedis.MarkerFilter;
import io.github.jedisfailover.internal.client.routing.CommandNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.args.Rawable;

/**
 * Finds the replies of one connection to which the {@link MarkerFilter} applies. No shared
 * connection runs {@code KEYS} or {@code SCAN}, so this covers all blocking client types. Only the
 * borrower may use it, but another thread may change a subscription.
 */
@NullMarked
final class FilteredReplies {
  private final Queue<Listing> due = new ConcurrentLinkedQueue<>();
  private final List<Integer> queuedListings = new ArrayList<>(0);
  private int queued; // The number of commands in the open transaction.
  private long received;
  private volatile boolean subscribed;

  /**
   * @param position the number of replies that precede it
   * @param indexes the places of the lists of keys in a reply to {@code EXEC}; otherwise empty
   */
  private record Listing(long position, List<Integer> indexes) {}

  /**
   * @param outstanding the replies to earlier commands that are unread. Messages make it negative.
   * @param queueing whether a transaction is open after this command
   */
  void sent(CommandArguments command, int outstanding, boolean queueing) {
    String name = CommandNames.name(command);
    long position = received + Math.max(0, outstanding);
    boolean lists = ("KEYS".equals(name) || "SCAN".equals(name)) && !namesMarkers(command);
    if (queueing) {
      if (lists) {
        queuedListings.add(queued);
      }
      queued += "MULTI".equals(name) || "WATCH".equals(name) ? 0 : 1; // Neither is queued.
    } else if (queued > 0) {
      if ("EXEC".equals(name) && !queuedListings.isEmpty()) {
        due.add(new Listing(position, List.copyOf(queuedListings)));
      }
      queuedListings.clear();
      queued = 0;
    } else if (lists) {
      due.add(new Listing(position, List.of()));
    } else if ("SUBSCRIBE".equals(name) || "PSUBSCRIBE".equals(name)) {
      subscribed = true;
    }
  }

  private static boolean namesMarkers(CommandArguments command) {
    for (Rawable argument : command) {
      if (MarkerFilter.isLiftedBy(argument.getRaw())) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether this input is a hidden event, which counts as no reply. */
  boolean skips(@Nullable Object input) {
    return subscribed && input instanceof List<?> parts && MarkerFilter.hidesMessage(parts);
  }

  /** Takes the next reply or error, and returns what the borrower gets. */
  @Nullable Object received(@Nullable Object reply) {
    Listing next = due.peek();
    received++;
    if (next == null || next.position >= received) {
      return reply;
    }
    due.remove();
    if (next.indexes.isEmpty() || !(reply instanceof List<?> results)) {
      return MarkerFilter.omitFrom(reply);
    }
    List<@Nullable Object> filtered = new ArrayList<>(results);
    for (int index : next.indexes) {
      if (index < filtered.size()) {
        filtered.set(index, MarkerFilter.omitFrom(filtered.get(index)));
      }
    }
    return filtered;
  }
}
