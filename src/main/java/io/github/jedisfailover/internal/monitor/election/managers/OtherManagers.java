package io.github.jedisfailover.internal.monitor.election.managers;

import io.github.jedisfailover.internal.monitor.core.message.Hello;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the Sentinels and voters that monitor the group. While there are any, no client leads,
 * unless {@link ManagerRule} shows that they are outdated.
 */
@NullMarked
public final class OtherManagers {
  public static final String PRESENT = "Sentinels or voting monitors manage this group";

  /** Each of them sends a hello message every two seconds. */
  private static final long GONE_MILLIS = 3_000;

  /** A leader that has replaced the master beside them has this long to attach the replicas. */
  private static final long RECONFIGURE_MILLIS = 3_000;

  private static final int MAX_SENDERS = 15;

  /** How a participant treats them. */
  public enum Stance {
    /** There are none. */
    NONE,
    /** They are outdated, and node election continues. */
    IGNORE,
    /**
     * Their hello message or a node's reply is outstanding. A leader stays, but none is elected.
     */
    AWAIT,
    /** The node that they name has not answered. No client leads, and the master stays. */
    SUSPEND,
    /** No client leads, and they choose the master. */
    FOLLOW;

    public boolean allowsElection() {
      return this == NONE || this == IGNORE;
    }

    public boolean allowsLeader() {
      return allowsElection() || this == AWAIT;
    }
  }

  private record Choice(NodeAddress master, long epoch) {}

  private final Set<NodeAddress> senders = new TreeSet<>();

  /** The current choice of each monitor, by its run ID. */
  private final Map<String, Choice> choices = new TreeMap<>();

  private long seenAt = Long.MIN_VALUE / 4; // Differences with it do not overflow.
  private @Nullable Hello latest;
  private @Nullable ManagerCheck check;
  private long reconfiguresUntil = Long.MIN_VALUE;
  private Stance stance = Stance.NONE;

  public boolean arePresent(long now) {
    return now - seenAt < GONE_MILLIS;
  }

  /**
   * Decides on the stance, and returns whether it has changed.
   *
   * @param known the last committed record
   */
  public boolean update(@Nullable ElectionRecord known, long now) {
    Stance before = stance;
    if (!arePresent(now)) {
      latest = stance == Stance.IGNORE ? null : latest;
      check = null;
      stance = Stance.NONE;
    } else if (known == null) {
      stance = Stance.FOLLOW;
    } else {
      if (check == null || !check.isAbout(known)) {
        reconfiguresUntil = stance == Stance.IGNORE ? now + RECONFIGURE_MILLIS : Long.MIN_VALUE;
        check = new ManagerCheck(known, named(), now);
      }
      Stance judged = check.stance(now);
      stance = now < reconfiguresUntil && !judged.allowsLeader() ? Stance.AWAIT : judged;
    }
    return stance != before;
  }

  /** The nodes that they name as the master, each with its highest epoch. */
  private Map<NodeAddress, Long> named() {
    Map<NodeAddress, Long> named = new TreeMap<>();
    choices.values().forEach(choice -> named.merge(choice.master(), choice.epoch(), Math::max));
    return named;
  }

  /** The result of the last {@link #update}. */
  public Stance stance() {
    return stance;
  }

  /** Empty unless they are present and a record is known. */
  public Optional<ManagerCheck> check() {
    return Optional.ofNullable(check);
  }

  /**
   * The leader suspects the master, which counts until the master replies again. Returns whether it
   * may begin a failover.
   */
  public boolean masterFailed() {
    return check == null ? stance == Stance.NONE : check.masterFailed();
  }

  /** A remark for the health report; empty unless they are ignored. */
  public String remark() {
    return stance == Stance.IGNORE
        ? "Outdated Sentinels or voting monitors at %s name %s as the master, and prevent safe failovers while they run, so each write waits for all replicas. Stop them and delete their state"
            .formatted(senders, named().keySet())
        : "";
  }

  /** Their choice of the master outlasts them, until a leader has taken over. */
  public boolean chooseMaster() {
    return stance == Stance.FOLLOW || latest() != null;
  }

  /** A node has counted a subscriber of the hello channel. */
  public void seen(long now) {
    if (!arePresent(now)) {
      senders.clear();
      choices.clear();
      check = null;
      latest = null;
    }
    seenAt = now;
  }

  /**
   * Returns whether the message names another master or epoch.
   *
   * @param master the group's address of the node that it names
   */
  public boolean heard(Hello hello, NodeAddress master, long now) {
    seen(now);
    Map<NodeAddress, Long> earlier = named();
    if (choices.size() > MAX_SENDERS) {
      choices.clear(); // Those that still run repeat their choice.
    }
    choices.put(hello.senderId(), new Choice(master, hello.configEpoch()));
    if (check != null && !named().equals(earlier)) {
      check = check.with(named(), now);
    }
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

  /**
   * The hello message with the highest epoch, while they choose the master and until a leader has
   * taken over from them.
   */
  public @Nullable Hello latest() {
    return stance == Stance.FOLLOW || stance == Stance.NONE ? latest : null;
  }

  public void succeeded(long now) {
    latest = arePresent(now) ? latest : null;
  }

  /** A lease needs a majority of them, so none is forgotten while others are present. */
  public List<NodeAddress> senders() {
    return stance.allowsLeader() ? List.of() : List.copyOf(senders);
  }
}
