package io.github.jedisfailover.internal.monitor.election.context;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * Measures for how long a script has blocked each node, from the replies on all of a participant's
 * command connections. The count therefore continues when a leader resigns.
 *
 * <p>Redis does not identify a script. The count begins again whenever one script may have ended
 * unobserved, so that the next one does not inherit its time.
 */
@NullMarked
public final class ScriptWatch {
  /** A participant runs at least once a second. After a longer gap, its inputs may be outdated. */
  private static final long PAUSE_MILLIS = 2_000;

  /** A slow script can let one request time out between two {@code BUSY} replies. */
  private static final long MEMORY_MILLIS = 20_000;

  private final Map<NodeAddress, Long> answeredAt = new TreeMap<>();
  private final Map<NodeAddress, Busy> blocked = new TreeMap<>();
  private final Map<NodeAddress, Busy> fresh = new TreeMap<>();
  private long now = Context.NEVER;
  private long watchedSince = Context.NEVER;

  /**
   * A {@code BUSY} reply.
   *
   * @param link the connection that has received it
   * @param since from when the node has owed a normal reply
   * @param at when it was read
   */
  public record Busy(NodeAddress route, long link, boolean function, long since, long at) {}

  /** Must precede each input. */
  public void advanceTo(long nowMillis) {
    boolean paused = nowMillis - now > PAUSE_MILLIS;
    now = nowMillis;
    if (paused) {
      restart();
    }
  }

  /** Discards all that was seen until now. */
  public void restart() {
    watchedSince = now;
    blocked.clear();
    fresh.clear();
  }

  public void answered(NodeAddress route) {
    answeredAt.put(route, now);
    blocked.remove(route);
    fresh.remove(route);
  }

  /**
   * @param askedAt when the request was sent. Redis is silent until its busy threshold, and that
   *     time counts, as it does for Sentinel.
   */
  public void busy(NodeAddress route, long link, String reply, long askedAt) {
    Busy earlier = blocked.get(route);
    long since =
        earlier != null
            ? earlier.since()
            : Math.max(askedAt, Math.max(watchedSince, answeredAt.getOrDefault(route, askedAt)));
    Busy busy = new Busy(route, link, reply.contains("FUNCTION KILL"), since, now);
    blocked.put(route, busy);
    fresh.put(route, busy);
  }

  /** Whether the count that includes this reply still runs. */
  public boolean continues(Busy earlier) {
    Busy latest = blocked.get(earlier.route());
    return latest != null && latest.since() == earlier.since();
  }

  /**
   * Returns the nodes' {@code BUSY} replies since the last call that no normal one has followed.
   * Must be called in each step.
   */
  public List<Busy> takeFresh() {
    answeredAt.values().removeIf(at -> now - at > MEMORY_MILLIS);
    blocked.values().removeIf(busy -> now - busy.at() > MEMORY_MILLIS);
    List<Busy> replies = new ArrayList<>(fresh.values());
    fresh.clear();
    return replies;
  }
}
