package io.github.jedisfailover.internal.client.execution.marking;

import io.github.jedisfailover.internal.base.connection.BriefTalks;
import io.github.jedisfailover.internal.base.connection.KeptConnection;
import io.github.jedisfailover.internal.base.connection.LinkConfig;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.client.pool.marker.MarkerDatabase;
import io.github.jedisfailover.internal.client.routing.retry.ReplyEffect;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Queries the nodes for the {@link DatabaseChoice}, on connections outside the pools. It uses
 * {@code SELECT}, which the marker's script needs anyway, because few applications may run {@code
 * CONFIG GET}. Thread-safe.
 */
@NullMarked
public final class DatabaseSurvey {
  private static final Log log = Log.of(DatabaseSurvey.class);

  private static final int TIMEOUT_MILLIS = 2_000;

  /** By default, a master waits 5 s before it takes the snapshot for a new replica. */
  private static final long MASTER_INTERVAL_NANOS = 1_000_000_000;

  private final JedisClientConfig config;
  private final MonotonicClock clock;
  private final DaemonThreads threads;
  private final BriefTalks talks;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition answered = lock.newCondition();
  private final DatabaseChoice choice; // The lock guards it.
  private volatile @Nullable MarkerDatabase database;
  private volatile boolean otherExists; // Whether the nodes that are known have another database.
  private volatile @Nullable NodeAddress master;
  private volatile @Nullable Link link; // Only the caller of refresh() sets it.
  private long masterQueriedAt; // The same applies.

  private record Link(NodeAddress node, KeptConnection connection) {}

  public DatabaseSurvey(JedisClientConfig user, MonotonicClock clock, DaemonThreads threads) {
    this.clock = clock;
    this.threads = threads;
    config = new LinkConfig(user, null, TIMEOUT_MILLIS, TIMEOUT_MILLIS);
    talks = new BriefTalks(config);
    choice = new DatabaseChoice(user.getDatabase());
    masterQueriedAt = clock.nanos();
  }

  /** Takes a new topology, and the nodes of the settings. Does no I/O. */
  public void follow(TopologySnapshot snapshot, List<NodeAddress> configured) {
    master = snapshot.master().map(NodeView::address).orElse(null);
    if (master != null) {
      update(() -> choice.follow(snapshot.nodes(), configured, clock.nanos()), false);
    }
  }

  /** Returns the database for marker keys, or null while a new node is queried. */
  @Nullable MarkerDatabase database() {
    return database;
  }

  /** Waits briefly for new nodes, and returns a database that is safe. An interrupt stays set. */
  MarkerDatabase awaitDatabase(long mostNanos) {
    long end = clock.nanos() + mostNanos;
    lock.lock();
    try {
      long left = 1;
      while (database == null && left > 0) {
        long now = clock.nanos();
        left = Math.min(end - now, choice.patienceNanos(now));
        left = answered.awaitNanos(left);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      lock.unlock();
    }
    return Objects.requireNonNullElse(database, MarkerDatabase.OWN);
  }

  /**
   * Repeats the queries that are due. One thread calls it periodically.
   *
   * @param writing whether the client has marker keys
   */
  void refresh(boolean writing) {
    update(() -> {}, writing);
    NodeAddress node = writing && otherExists ? master : null;
    Link open = link;
    if (open != null && !open.node.equals(node)) {
      open.connection.release();
      open = null;
    }
    if (open == null && node != null) {
      open = new Link(node, new KeptConnection(node, config));
    }
    link = open;
    if (open != null && clock.nanos() - masterQueriedAt >= MASTER_INTERVAL_NANOS) {
      masterQueriedAt = clock.nanos();
      try {
        open.connection.ask(this::readMaster);
      } catch (JedisException e) {
        log.debug(
            "[{}] cannot read the replicas and the eviction policy of {}",
            threads.owner(),
            open.node,
            e);
      }
    }
  }

  private void update(Runnable change, boolean writing) {
    List<NodeAddress> due;
    lock.lock();
    try {
      change.run();
      long now = clock.nanos();
      due = choice.takeDue(writing, now);
      database = choice.database(now).orElse(null);
      otherExists = !choice.ofKnownNodes(now).isOwn();
      answered.signalAll();
    } finally {
      lock.unlock();
    }
    due.forEach(node -> threads.soon(() -> threads.start("databases-" + node, () -> query(node))));
  }

  private void query(NodeAddress node) {
    OptionalInt highest = OptionalInt.empty();
    try {
      highest = OptionalInt.of(talks.askAgainIfDropped(node, open -> query(node, open)));
    } catch (JedisException e) {
      log.debug("[{}] cannot query the databases of {}", threads.owner(), node, e);
    } finally {
      OptionalInt result = highest;
      update(() -> choice.answered(node, result, clock.nanos()), false);
    }
  }

  private int query(NodeAddress node, Connection connection) {
    int highest = highestDatabase(connection);
    if (highest >= 0 && node.equals(master)) {
      readMaster(connection);
    }
    return highest;
  }

  private static int highestDatabase(Connection connection) {
    for (int number = MarkerDatabase.HIGHEST; number >= 0; number--) {
      try {
        connection.executeCommand(new CommandArguments(Command.SELECT).add(number));
        return number;
      } catch (JedisDataException e) {
        if (ReplyEffect.isRefusal(e.getMessage())) {
          throw e;
        }
        if (!String.valueOf(e.getMessage()).contains("out of range")) {
          break;
        }
      }
    }
    return -1;
  }

  private NodeInfo readMaster(Connection connection) {
    NodeInfo info =
        MarkerKeys.infoIn(
            connection.executeCommand(
                new CommandArguments(Command.INFO).add("replication").add("memory")));
    if (info.master()) {
      update(() -> choice.masterReported(info), false);
    }
    return info;
  }

  /** Aborts the queries that are in flight. */
  void close() {
    talks.close();
    Link open = link;
    if (open != null) {
      open.connection.cut();
    }
  }
}
