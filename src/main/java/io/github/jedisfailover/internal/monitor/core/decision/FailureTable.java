package io.github.jedisfailover.internal.monitor.core.decision;

import io.github.jedisfailover.internal.monitor.core.message.IdleConnection;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import java.util.Collections;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether the master has failed, from what the monitor and the replicas see. Pure. The
 * first matching row wins. {@link MasterTable} then chooses the successor, and requires it to be in
 * sync before {@code downAfter}.
 *
 * @param elected whether the nodes have elected this monitor. It can then wait for the clients'
 *     leases, and the replicas take the place of a quorum. A voter's leases last for all of {@code
 *     downAfter}.
 */
@NullMarked
public record FailureTable(
    MasterSettings settings,
    Departures departures,
    boolean elected,
    Master master,
    Replicas replicas) {
  /** The time between two pings, and between two dials, where a sign of life matters. */
  public static final long PROBE_MILLIS = 250;

  /** Dials begin after this time without a sign of life. */
  private static final long DIAL_AFTER_MILLIS = 400;

  /** Without {@code unreachableAfter}, a healthy master is silent for a second between pings. */
  private static final long STALLED_MILLIS = 1_500;

  /** By this time, a master that has only closed a connection has answered a dial. */
  private static final long VANISHED_MILLIS = 600;

  private static final int VANISHED_DIALS = 2;

  /** Failed dials are required in addition to the time, so that a paused JVM concludes nothing. */
  private static final int UNREACHABLE_DIALS = 8;

  public enum Verdict {
    /** The master pauses writes for its shutdown, and a replica has all of them. */
    STOPPING,
    /** The process has exited, and every replica confirms it. */
    EXITED,
    /**
     * The process has exited, but its address is silent, a replica abstains, or a child process
     * holds its connections.
     */
    PROBABLY_EXITED,
    /** The master does not serve this monitor, but it feeds a replica or rejects the monitor. */
    ALIVE,
    /** The master's kernel has not answered for {@code unreachableAfter}. */
    UNREACHABLE,
    /** The master has sent no valid reply for {@code downAfter}. */
    HUNG,
    /** The master has sent no reply at all for {@code hungAfter}. */
    HUNG_EARLY,
    WAIT;

    /** Whether the master is replaced before {@code downAfter} without any sign of an exit. */
    public boolean isEarlyTimeout() {
      return this == UNREACHABLE || this == HUNG_EARLY;
    }
  }

  /** What the master's {@code BUSY} replies show. */
  public enum Script {
    NONE,
    /** A script is running, and a failover waits to see whether a kill ends it. */
    MAY_END,
    /** A script is running, and a failover does not wait for it. */
    CONTINUES
  }

  /**
   * What the monitor sees of the master.
   *
   * @param stopping whether it waits for its replicas before it shuts down
   * @param rejects whether it rejects new connections, for their credentials or their number
   * @param closed whether it was seen to close a connection, or an earlier leader has detached its
   *     replicas, and there is no new connection
   * @param refuses whether two connections were refused after such a close, or since this monitor
   *     was elected
   * @param refusingMillis how long a reply has been due, if all dials in that time and the last two
   *     attempts to connect were refused; otherwise 0
   * @param unansweredMillis how long a valid reply has been due
   * @param hungMillis the silence that {@link HangRule} counts
   * @param lifelessMillis the time since the last reply of any kind, handshake or close
   * @param failedDials the number of failed dials in that time
   */
  public record Master(
      boolean stopping,
      boolean rejects,
      boolean closed,
      boolean refuses,
      IdleConnection idle,
      long refusingMillis,
      long unansweredMillis,
      long hungMillis,
      long lifelessMillis,
      int failedDials,
      Script script) {}

  /** The state of one replica's link to the master. */
  public enum Link {
    /** The replica's reply is awaited. */
    PENDING,
    /** The replica has not replied in time, and abstains. */
    OVERDUE,
    /** The replica is loading or receiving a snapshot, and abstains. */
    SYNCING,
    /** The link is up, but nothing has arrived for a while. The master may be idle or dead. */
    QUIET,
    /** The link broke by itself when the master closed the monitor's connection. */
    LOST,
    /**
     * The link broke by itself after the master's last reply. A busy monitor notices a close late.
     */
    LOST_EARLIER,
    /** The link leads to another process under the master's name. */
    OTHER_PROCESS,
    /** The monitor has closed the link, and it has not returned. */
    NOT_RECONNECTED,
    /** The link is down for another reason. */
    DOWN
  }

  /**
   * What the replicas see of the master.
   *
   * @param links the states that occur
   * @param heardMillis the time since a replica was last seen to receive data or to reconnect
   * @param caughtUp whether one has all writes of a master that is stopping
   */
  public record Replicas(Set<Link> links, long heardMillis, boolean caughtUp) {
    public static final Replicas NOT_ASKED =
        new Replicas(Set.of(Link.PENDING), Long.MAX_VALUE, false);

    private boolean areUnlinked() {
      boolean allOverdue = links.size() == 1 && links.contains(Link.OVERDUE);
      return !links.contains(Link.PENDING) && !links.contains(Link.QUIET) && !allOverdue;
    }

    private boolean haveLostTheMaster() {
      return areUnlinked()
          && !Collections.disjoint(links, Set.of(Link.LOST, Link.LOST_EARLIER, Link.OTHER_PROCESS));
    }

    private boolean cannotReachTheMaster() {
      return haveLostTheMaster() || areUnlinked() && links.contains(Link.NOT_RECONNECTED);
    }

    private boolean areUnanimous() {
      return links.contains(Link.LOST)
          && Set.of(Link.LOST, Link.LOST_EARLIER, Link.DOWN).containsAll(links);
    }
  }

  public FailureTable with(Replicas asked) {
    return new FailureTable(settings, departures, elected, master, asked);
  }

  public Verdict verdict() {
    if (isStopping() && replicas.caughtUp()) {
      return Verdict.STOPPING;
    }
    // A firewall or a proxy can also close and refuse connections. The replicas use another path.
    boolean lost = mayHaveExited() && replicas.haveLostTheMaster();
    if (lost && master.refuses() && replicas.areUnanimous()) {
      return Verdict.EXITED;
    }
    if (lost && elected && (master.refuses() || master.failedDials() >= VANISHED_DIALS)) {
      return Verdict.PROBABLY_EXITED;
    }
    if (hasStoppedListening() && replicas.cannotReachTheMaster()) {
      return Verdict.PROBABLY_EXITED;
    }
    if (isAlive()) {
      return Verdict.ALIVE;
    }
    if (isTimedOutEarly() && !isSilent() && replicas.areUnlinked() && !replicas.links().isEmpty()) {
      return isUnreachable() ? Verdict.UNREACHABLE : Verdict.HUNG_EARLY;
    }
    boolean confirmed = !elected || runsScript() || replicas.areUnlinked();
    return isSilent() && confirmed ? Verdict.HUNG : Verdict.WAIT;
  }

  /** Whether the master is subjectively down, as in Sentinel. */
  public boolean isSilent() {
    return isOverdue() && master.script() != Script.MAY_END;
  }

  /** Whether the master has sent no valid reply for {@code downAfter}. */
  public boolean isOverdue() {
    return master.unansweredMillis() > settings.downAfterMillis();
  }

  /**
   * A master that replies {@code BUSY} serves no client, whatever its replicas receive. Their links
   * must stay open. With a password, a reconnecting replica first gets {@code BUSY} for {@code
   * PSYNC}, and then loops on {@code SYNC} ({@code syncWithMaster} in replication.c).
   */
  private boolean runsScript() {
    return master.script() != Script.NONE;
  }

  /** With {@code restartGrace}, the operator prefers to wait for the master's return. */
  public boolean isStopping() {
    return master.stopping()
        && departures.handover()
        && departures.endedMaster()
        && !settings.awaitsRestart()
        && !isSilent();
  }

  /** Whether the monitor's own connections indicate an exit. */
  public boolean mayHaveExited() {
    boolean vanished = isClosed() && master.lifelessMillis() >= VANISHED_MILLIS;
    return departures.endedMaster() && !isSilent() && (master.refuses() || vanished);
  }

  /**
   * The child of a background save keeps all connections of a crashed server open, and closes only
   * its listening socket. If a replica has heard from the master meanwhile, a firewall refuses.
   */
  public boolean hasStoppedListening() {
    return elected
        && departures.endedMaster()
        && !isSilent()
        && !master.rejects()
        && master.refusingMillis() > 0
        && replicas.heardMillis() > master.refusingMillis();
  }

  private boolean isClosed() {
    return elected && master.closed() && master.idle() != IdleConnection.OPEN;
  }

  private boolean watchesKernel() {
    return elected
        && settings.unreachableAfterMillis() > 0
        && master.idle() != IdleConnection.UNKNOWN;
  }

  /**
   * A busy server with a full accept queue ignores dials too, but its kernel keeps the idle
   * connection open.
   */
  private boolean isUnreachable() {
    return watchesKernel()
        && master.idle() != IdleConnection.OPEN
        && master.lifelessMillis() >= settings.unreachableAfterMillis()
        && master.failedDials() >= UNREACHABLE_DIALS;
  }

  private boolean watchesHang() {
    return elected && master.hungMillis() > 0 && !runsScript() && !master.rejects();
  }

  /** This needs no sign from TCP, which a proxy would hide. */
  private boolean hangs() {
    return watchesHang() && master.hungMillis() >= settings.hungAfterMillis();
  }

  private boolean isTimedOutEarly() {
    return isUnreachable() || hangs();
  }

  /** A quorum of voters replaces a master that only the replicas reach, as Sentinels do. */
  private boolean isAlive() {
    return elected
        && !runsScript()
        && (isSilent() || isTimedOutEarly())
        && (master.rejects() || replicas.heardMillis() <= limitMillis());
  }

  /** The timeout that applies to the master at the moment. */
  public long limitMillis() {
    long unreachable = isUnreachable() ? settings.unreachableAfterMillis() : Long.MAX_VALUE;
    long hung = hangs() ? settings.hungAfterMillis() : Long.MAX_VALUE;
    return Math.min(settings.downAfterMillis(), Math.min(unreachable, hung));
  }

  /** Whether the monitor tries TCP handshakes with the master. */
  public boolean needsDials() {
    boolean urgent = watchesKernel() || isClosed();
    return (urgent || elected && departures.endedMaster())
        && !isSilent()
        && master.lifelessMillis() >= (urgent ? DIAL_AFTER_MILLIS : STALLED_MILLIS);
  }

  /** Whether the replicas are asked for their links. That does not disturb replication. */
  public boolean needsReplicas() {
    return mayHaveExited() || hasStoppedListening() || isWithinOneLease(Long.MAX_VALUE);
  }

  /**
   * Whether the quiet links are closed, to see if they return. That can cost a full
   * resynchronization.
   */
  public boolean needsReconnects() {
    return elected
        && (isSilent() || isTimedOutEarly() || hasStoppedListening())
        && !isAlive()
        && !runsScript()
        && !replicas.links().contains(Link.PENDING);
  }

  /** Whether clients get no more leases. They then expire by the time of the verdict. */
  public boolean suspects() {
    return isWithinOneLease(runsScript() ? Long.MAX_VALUE : replicas.heardMillis())
        || mayHaveExited() && replicas.haveLostTheMaster()
        || hasStoppedListening() && replicas.cannotReachTheMaster();
  }

  private boolean isWithinOneLease(long heardMillis) {
    long lease = settings.leaseMillis();
    boolean hung =
        Math.min(master.unansweredMillis(), heardMillis) >= settings.downAfterMillis() - lease;
    boolean unreachable =
        watchesKernel()
            && Math.min(master.lifelessMillis(), heardMillis)
                >= settings.unreachableAfterMillis() - lease;
    boolean hungEarly =
        watchesHang()
            && Math.min(master.hungMillis(), heardMillis) >= settings.hungAfterMillis() - lease;
    return elected && !master.rejects() && (hung || unreachable || hungEarly);
  }
}
