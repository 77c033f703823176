package io.github.jedisfailover.internal.client.observe;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.text.AvoidReason;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Logs the topology changes of one group, in words that need no knowledge of the library. It never
 * blocks. Delayed lines are written by a thread that lives only while such a line is pending.
 * Thread-safe.
 */
@NullMarked
public final class TopologyLog {
  private static final Log log = Log.of("io.github.jedisfailover.RedisFailover");
  private static final long POLL_MILLIS = 250;
  private static final int MAX_CHANGES = 10;

  private final String owner;
  private final DaemonThreads threads;
  private final MonotonicClock clock;
  private final ReentrantLock lock = new ReentrantLock();
  private final MasterLogRule masters; // The lock guards this field and those below.
  private volatile TopologySnapshot latest = TopologySnapshot.UNKNOWN;
  private final ReplicaLogRule replicas = new ReplicaLogRule(new Replicas());
  private final AvoidLogRule avoidance = new AvoidLogRule(new Avoidance());
  private final Deque<String> changes = new ArrayDeque<>();
  private boolean polling;

  /**
   * Creates the log of a monitor, which makes no calls.
   *
   * @param owner the prefix of each line: the name of a client, or of a monitor and its group
   * @param downReason gives the reason why a master is unavailable or was replaced, as text that
   *     follows its address; empty if unknown. It must be fast and must not do I/O
   */
  public TopologyLog(
      String owner,
      DaemonThreads threads,
      MonotonicClock clock,
      Function<NodeAddress, String> downReason) {
    this(owner, threads, clock, downReason, () -> MasterLogRule.NONE);
  }

  /**
   * Creates the log of a client.
   *
   * @param sinceLastAnswer gives the milliseconds since the master last answered a call, or {@link
   *     MasterLogRule#NONE}
   */
  TopologyLog(
      String owner,
      DaemonThreads threads,
      MonotonicClock clock,
      Function<NodeAddress, String> downReason,
      LongSupplier sinceLastAnswer) {
    this.owner = owner;
    this.threads = threads;
    this.clock = clock;
    this.masters = new MasterLogRule(downReason, sinceLastAnswer, new Masters());
  }

  /** Starts logging changes. The caller logs the startup itself. */
  public void begin() {
    update(
        millis -> {
          masters.begin();
          replicas.begin(millis);
        });
  }

  /** Processes a new snapshot without I/O or blocking. */
  public void changed(TopologySnapshot after, Map<NodeAddress, AvoidReason> avoided) {
    update(
        millis -> {
          latest = after;
          masters.changed(after, millis);
          avoidance.changed(after, avoided, millis);
          replicas.changed(after, millis);
        });
  }

  /** Records that a master answered a write after writes had waited for this long. */
  void resumed(NodeAddress master, Duration waited) {
    update(millis -> masters.resumed(master, waited.toMillis()));
  }

  /** Returns the latest changes of the master that were logged, oldest first. */
  List<String> changes() {
    lock.lock();
    try {
      return List.copyOf(changes);
    } finally {
      lock.unlock();
    }
  }

  private interface Step {
    void at(long millis);
  }

  private void update(Step step) {
    lock.lock();
    try {
      step.at(clock.millis());
      if (!polling && hasPendingReport()) {
        threads.startSoon("story", this::pollUntilReported);
        polling = true;
      }
    } finally {
      lock.unlock();
    }
  }

  private boolean hasPendingReport() {
    return masters.hasPendingReport()
        || replicas.hasPendingReport()
        || avoidance.hasPendingReport();
  }

  private void pollUntilReported() {
    while (DaemonThreads.pause(POLL_MILLIS)) {
      lock.lock();
      try {
        masters.reportDue(clock.millis());
        replicas.reportDue(clock.millis());
        avoidance.reportDue(clock.millis());
        polling = hasPendingReport();
        if (!polling) {
          return;
        }
      } finally {
        lock.unlock();
      }
    }
  }

  private final class Masters implements MasterLogRule.Output {
    private String numbered(long epoch) {
      return epoch == 0 ? "" : " (epoch " + epoch + ")"; // 0 means that no election was held.
    }

    private String waited(long millis) {
      return millis == MasterLogRule.NONE ? "" : ". Writes waited " + millis + " ms";
    }

    @Override
    public void found(NodeAddress master) {
      log.info("[{}] the master is {}", owner, master);
    }

    @Override
    public void lost(NodeAddress master, String why) {
      String reason = why.isEmpty() ? "does not answer" : why;
      log.warn(
          "[{}] master {} {}. Writes block until a master is available", owner, master, reason);
    }

    @Override
    public void servesUnmonitored(NodeAddress master) {
      log.warn(
          "[{}] the monitor does not reach master {}, which still serves commands", owner, master);
    }

    @Override
    public void back(NodeAddress master, long waited) {
      log.info("[{}] master {} is available again{}", owner, master, waited(waited));
    }

    @Override
    public void replaced(NodeAddress old, NodeAddress master, long epoch, String why, long waited) {
      if (changes.size() == MAX_CHANGES) {
        changes.removeFirst();
      }
      changes.add(
          "%s %s -> %s%s, %s%s"
              .formatted(
                  clock.wallNow(),
                  old,
                  master,
                  numbered(epoch),
                  why.isEmpty() ? "switchover" : "failover: the master " + why,
                  waited(waited)));
      if (why.isEmpty()) {
        log.info(
            "[{}] switchover: {} is the master now{}, replacing {}{}",
            owner,
            master,
            numbered(epoch),
            old,
            waited(waited));
      } else if (latest.nodes().stream().noneMatch(node -> node.address().equals(old))) {
        log.warn(
            "[{}] failover: {} is the master now{}, since {} {}{}",
            owner,
            master,
            numbered(epoch),
            old,
            why,
            waited(waited));
      } else {
        log.warn(
            "[{}] failover: {} is the master now{}, since {} {}{}. Restart {} if it"
                + " does not recover. It will rejoin as a replica",
            owner,
            master,
            numbered(epoch),
            old,
            why,
            waited(waited),
            old);
      }
    }

    @Override
    public void failed(NodeAddress old, long millis) {
      replicas.replaced(old, millis);
    }

    @Override
    public void writesResumed(NodeAddress master, long waited) {
      log.info("[{}] writes resumed on {} after waiting {} ms", owner, master, waited);
    }
  }

  private final class Avoidance implements AvoidLogRule.Output {
    @Override
    public void avoided(NodeAddress replica, AvoidReason reason) {
      if (reason == AvoidReason.DIVERGED_MASTER) {
        log.warn("[{}] master {} {}", owner, replica, reason.explanation());
      } else if (reason.isFault()) {
        log.warn("[{}] replica {} {}", owner, replica, reason.explanation());
      } else {
        log.info("[{}] replica {} {}", owner, replica, reason.explanation());
      }
    }

    @Override
    public void usedAgain(NodeAddress replica) {
      log.info("[{}] replica {} serves its share of the reads again", owner, replica);
    }
  }

  private final class Replicas implements ReplicaLogRule.Output {
    @Override
    public void lost(NodeView replica) {
      String state = HealthRule.stateOf(replica);
      if (replica.reachable() && !replica.syncing() && !replica.linkUp()) {
        log.warn(
            "[{}] replica {} serves no reads because it {}. A missing or wrong masterauth is a"
                + " likely cause. Check its log",
            owner,
            replica.address(),
            state);
      } else if (replica.reachable()) {
        log.warn("[{}] replica {} serves no reads because it {}", owner, replica.address(), state);
      } else {
        log.warn(
            "[{}] replica {} {}. Restart it or check the network", owner, replica.address(), state);
      }
    }

    @Override
    public void added(NodeAddress replica) {
      if (!avoidance.isAvoided(replica)) {
        log.info("[{}] new replica {} serves reads", owner, replica);
      }
    }

    @Override
    public void back(NodeAddress replica, long away, boolean replaced) {
      String since = replaced ? "the failover" : "it became unavailable";
      log.info("[{}] {} is back as a replica, {} ms after {}", owner, replica, away, since);
    }
  }
}
