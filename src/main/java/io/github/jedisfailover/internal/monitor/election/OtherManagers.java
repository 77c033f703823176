package io.github.jedisfailover.internal.monitor.election;

import io.github.jedisfailover.internal.monitor.core.message.Hello;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Tracks the Sentinels and voters that monitor the group. While there are any, no client leads. */
@NullMarked
final class OtherManagers {
  static final String PRESENT = "Sentinels or voting monitors manage this group";

  /** Each of them sends a hello message every two seconds. */
  private static final long GONE_MILLIS = 3_000;

  private static final int MAX_SENDERS = 15;

  private final Set<NodeAddress> senders = new TreeSet<>();
  private long seenAt = Context.NEVER;
  private @Nullable Hello latest;

  boolean arePresent(long now) {
    return now - seenAt < GONE_MILLIS;
  }

  /** A node has counted a subscriber of the hello channel. */
  void seen(long now) {
    if (!arePresent(now)) {
      senders.clear();
      latest = null;
    }
    seenAt = now;
  }

  /** Returns whether the message names another master or epoch. */
  boolean heard(Hello hello, long now) {
    seen(now);
    if (senders.size() < MAX_SENDERS) {
      senders.add(hello.sender());
    }
    Hello before = latest;
    if (before != null && hello.configEpoch() < before.configEpoch()) {
      return false;
    }
    latest = hello;
    return before == null
        || hello.configEpoch() > before.configEpoch()
        || !hello.master().equals(before.master());
  }

  /** The hello message with the highest epoch, until a leader has taken over from them. */
  @Nullable Hello latest() {
    return latest;
  }

  void succeeded(long now) {
    latest = arePresent(now) ? latest : null;
  }

  /** A lease needs a majority of them, so none is forgotten while others are present. */
  List<NodeAddress> senders(long now) {
    return arePresent(now) ? List.copyOf(senders) : List.of();
  }
}
