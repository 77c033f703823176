package io.github.jedisfailover.internal.client.observe;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Writes into the log what happens to one group, for people who have never seen the library. Never
 * waits; what is told later has a thread, which lives only as long as there is something to tell.
 * Thread-safe.
 */
@NullMarked
public final class TopologyLog {
  private static final Log log = Log.of("io.github.jedisfailover.RedisFailover");
  private static final long LOOK_MILLIS = 250;

  private final String owner;
  private final DaemonThreads threads;
  private final MonotonicClock clock;
  private final ReentrantLock lock = new ReentrantLock();
  private final MasterLogRule masters; // under the lock, as all below
  private final ReplicaLogRule replicas = new ReplicaLogRule(new Replicas());
  private boolean looking;

  /**
   * @param owner who speaks: the name of a client, or of a monitor and its group
   * @param trouble why a master cannot be used, or was replaced, in words that follow its address;
   *     empty if nobody knows. Quick, without I/O
   */
  public TopologyLog(
      String owner,
      DaemonThreads threads,
      MonotonicClock clock,
      Function<NodeAddress, String> trouble) {
    this.owner = owner;
    this.threads = threads;
    this.clock = clock;
    this.masters = new MasterLogRule(trouble, new Masters());
  }

  /** From here on; the start itself is told by others. */
  public void begin() {
    tell(
        millis -> {
          masters.begin();
          replicas.begin(millis);
        });
  }

  /** No I/O, no waiting. */
  public void changed(TopologySnapshot after) {
    tell(
        millis -> {
          masters.changed(after, millis).ifPresent(old -> replicas.replaced(old, millis));
          replicas.changed(after, millis);
        });
  }

  /** A master has answered the first write after others had to wait for so long. */
  void resumed(NodeAddress master, Duration waited) {
    tell(millis -> masters.resumed(master, waited.toMillis()));
  }

  private interface Step {
    void at(long millis);
  }

  private void tell(Step step) {
    lock.lock();
    try {
      step.at(clock.millis());
      if (!looking && isOpen()) {
        looking = true;
        threads.startSoon("story", this::lookNowAndThen);
      }
    } finally {
      lock.unlock();
    }
  }

  private boolean isOpen() {
    return masters.isOpen() || replicas.isOpen();
  }

  private void lookNowAndThen() {
    while (DaemonThreads.pause(LOOK_MILLIS)) {
      lock.lock();
      try {
        masters.look(clock.millis());
        replicas.look(clock.millis());
        looking = isOpen();
        if (!looking) {
          return;
        }
      } finally {
        lock.unlock();
      }
    }
  }

  private final class Masters implements MasterLogRule.Teller {
    private String numbered(long epoch) {
      return epoch == 0 ? "" : " (epoch " + epoch + ")"; // 0: nobody has voted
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
      String trouble = why.isEmpty() ? "does not answer" : why;
      log.warn(
          "[{}] master {} {}. Writes block until a master is available", owner, master, trouble);
    }

    @Override
    public void back(NodeAddress master, long waited) {
      log.info("[{}] master {} is available again{}", owner, master, waited(waited));
    }

    @Override
    public void replaced(NodeAddress old, NodeAddress master, long epoch, String why, long waited) {
      if (why.isEmpty()) {
        log.info(
            "[{}] switchover: {} is the master now{}, replacing {}{}",
            owner,
            master,
            numbered(epoch),
            old,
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
    public void writesGoOn(NodeAddress master, long waited) {
      log.info("[{}] writes resumed on {} after waiting {} ms", owner, master, waited);
    }
  }

  private final class Replicas implements ReplicaLogRule.Teller {
    @Override
    public void lost(NodeView replica) {
      String state = HealthRule.stateOf(replica);
      if (replica.reachable()) {
        log.warn("[{}] replica {} serves no reads because it {}", owner, replica.address(), state);
      } else {
        log.warn(
            "[{}] replica {} {}. Restart it or check the network", owner, replica.address(), state);
      }
    }

    @Override
    public void added(NodeAddress replica) {
      log.info("[{}] new replica {} serves reads", owner, replica);
    }

    @Override
    public void back(NodeAddress replica, long away, boolean replaced) {
      String since = replaced ? "the failover" : "it became unavailable";
      log.info("[{}] {} is back as a replica, {} ms after {}", owner, replica, away, since);
    }
  }
}
