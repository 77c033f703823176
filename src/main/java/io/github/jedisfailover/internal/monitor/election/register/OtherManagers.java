package io.github.jedisfailover.internal.monitor.election.register;

import io.github.jedisfailover.internal.monitor.core.message.Hello;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Tracks the Sentinels and voters that monitor the group. While there are any, no client leads. */
@NullMarked
public final class OtherManagers {
  public static final String PRESENT = "Sentinels or voting monitors manage this group";

  /** Each of them sends a hello message every two seconds. */
  private static final long GONE_MILLIS = 3_000;

  private static final int MAX_SENDERS = 15;

  private final Set<NodeAddress> senders = new TreeSet<>();
  private long seenAt = Long.MIN_VALUE / 4; // Differences with it do not overflow.
  private @Nullable Hello latest;

  public boolean arePresent(long now) {
    return now - seenAt < GONE_MILLIS;
  }

  /** Their choice of the master outlasts them, until a leader has taken over. */
  public boolean chooseMaster(long now) {
    return arePresent(now) || latest != null;
  }

  /** A node has counted a subscriber of the hello channel. */
  public void seen(long now) {
    if (!arePresent(now)) {
      senders.clear();
      latest = null;
    }
    seenAt = now;
  }

  /** Returns whether the message names another master or epoch. */
  public boolean heard(Hello hello, long now) {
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
  public @Nullable Hello latest() {
    return latest;
  }

  public void succeeded(long now) {
    latest = arePresent(now) ? latest : null;
  }

  /** A lease needs a majority of them, so none is forgotten while others are present. */
  public List<NodeAddress> senders(long now) {
    return arePresent(now) ? List.copyOf(senders) : List.of();
  }
}
