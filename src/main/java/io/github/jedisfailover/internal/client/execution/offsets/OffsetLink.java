package io.github.jedisfailover.internal.client.execution.offsets;

import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.connection.Dialer;
import io.github.jedisfailover.internal.base.connection.LinkSocket;
import io.github.jedisfailover.internal.base.runtime.Backoff;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.text.CommandAdvice;
import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.client.execution.failure.FailureClassifier;
import io.github.jedisfailover.internal.client.lag.Progress;
import io.github.jedisfailover.internal.client.probe.ReplicationInfo;
import io.github.jedisfailover.internal.client.routing.retry.ReplyEffect;
import io.github.jedisfailover.topology.NodeAddress;
import java.net.SocketTimeoutException;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Reads the replication offset of one node over a connection of its own. The thread that needs an
 * offset sends the query itself, which saves a thread switch, and the link's thread connects and
 * reads the replies. Thread-safe.
 */
@NullMarked
public final class OffsetLink implements Runnable {
  private static final Log log = Log.of(OffsetLink.class);
  private static final CommandArguments SERVER = new CommandArguments(Command.INFO).add("server");

  /** So few queries always fit into the socket's buffer, so that sending never blocks. */
  private static final int MOST_IN_FLIGHT = 4;

  /** Under load, more reads then share each query. With a limit of one, most reads would wait. */
  private static final int MOST_IN_FLIGHT_FOR_READS = 2;

  /** A nearby replica often gets the first query just before the write. */
  private static final int QUICK_REPEATS = 1;

  private static final Backoff REPEATS = new Backoff(100_000, 10_000_000);
  private static final long URGED_NANOS = 5_000_000;
  private static final long URGED_RECONNECT_NANOS = 50_000_000;
  private static final long RECONNECT_NANOS = 1_000_000_000;

  /** A query after this time keeps firewalls from forgetting an idle connection. */
  private static final long IDLE_NANOS = 10_000_000_000L;

  /**
   * The master is queried sooner, so that no write is sent once it denies {@code INFO}. So is a
   * process that has not caught up.
   */
  private static final long WATCHED_NANOS = 1_000_000_000;

  /** What the writes that wait for a node make of its reply. */
  enum Demand {
    NONE,
    /** The reply has confirmed a write, and later writes still wait. */
    ADVANCING,
    WAITING
  }

  /** Is called on the link's thread after each reply and each failure. */
  interface Listener {
    Demand changed(NodeAddress node, NodeOffset state);
  }

  /** A query that has been sent, and the link's state after its reply or failure. */
  private record Query(long askedAt, CompletableFuture<NodeOffset> result) {}

  private final String client;
  private final NodeAddress node;
  private final LinkSocket socket;
  private final MonotonicClock clock;
  private final Listener listener;
  private final ReentrantLock sending = new ReentrantLock();
  private final Queue<Query> inFlight = new ConcurrentLinkedQueue<>();
  private final ReplyTimes replyTimes = new ReplyTimes();
  private final AtomicReference<CatchUp> catchUp = new AtomicReference<>(CatchUp.NONE);
  private final AtomicReference<NodeOffset> state;
  private @Nullable Connection connection; // The lock guards it.
  private volatile @Nullable Query last; // Null if its connection has ended.
  private volatile @Nullable Query next; // It is unsent, and has the time of its first request.
  private volatile long lastAskedAt;
  private volatile boolean wanted; // Whether a query could not be sent.
  private volatile boolean closed;
  private volatile @Nullable Thread thread;

  OffsetLink(
      String client, NodeAddress node, LinkSocket socket, MonotonicClock clock, Listener listener) {
    this.client = client;
    this.node = node;
    this.socket = socket;
    this.clock = clock;
    this.listener = listener;
    lastAskedAt = clock.nanos();
    state = new AtomicReference<>(new NodeOffset(null, null, lastAskedAt));
  }

  public NodeOffset state() {
    return Objects.requireNonNull(state.get());
  }

  public CatchUp catchUp() {
    return Objects.requireNonNull(catchUp.get());
  }

  /** Compares the node's latest reply with the master's, and returns whether a goal is new. */
  boolean compareWith(NodeOffset master) {
    NodeOffset.Reading own = state().reading();
    CatchUp before = catchUp();
    if (own == null || before.counts(own.runId())) {
      return false;
    }
    CatchUp after = Objects.requireNonNull(catchUp.updateAndGet(known -> known.after(own, master)));
    return !after.done() && !Objects.equals(after.goal(), before.goal());
  }

  /** Returns the median of the recent reply times, or 0 until there are enough. */
  public long typicalNanos() {
    return replyTimes.median();
  }

  /** Returns how long the oldest query has waited for its reply. */
  public long silentNanos(long now) {
    Query oldest = inFlight.peek();
    oldest = oldest == null ? next : oldest;
    return oldest == null ? 0 : now - oldest.askedAt();
  }

  /**
   * Returns the state after a query that was sent at this time or later, or after a failure.
   * Concurrent callers share their queries. Never blocks.
   */
  public CompletableFuture<NodeOffset> report(long since) {
    Query known = usable(since);
    if (known == null) {
      sending.lock();
      try {
        known = usable(since);
        if (known == null) {
          known = unsent();
          send(MOST_IN_FLIGHT_FOR_READS);
          if (closed) {
            endUnsent();
          }
        }
      } finally {
        sending.unlock();
      }
    }
    return known.result();
  }

  private @Nullable Query usable(long since) {
    Query sent = last;
    return sent != null && sent.askedAt() - since >= 0 ? sent : next;
  }

  private Query unsent() {
    Query query = next;
    if (query == null) {
      query = new Query(clock.nanos(), new CompletableFuture<>());
      next = query;
    }
    return query;
  }

  /** Queries a node that is not known to fail. Never blocks. */
  void ask() {
    if (state().failure() == null) {
      send();
    }
  }

  /** Queries the node even after a failure, but at a limited rate. Never blocks. */
  public void urge() {
    askAfter(URGED_NANOS);
  }

  /** Queries the node unless a query is in flight, or was sent this recently. Never blocks. */
  public void askAfter(long nanos) {
    if (inFlight.isEmpty() && clock.nanos() - lastAskedAt >= nanos) {
      send();
    }
  }

  private void send() {
    send(MOST_IN_FLIGHT);
  }

  private void send(int mostInFlight) {
    sending.lock();
    try {
      Connection open = connection;
      wanted = open == null || inFlight.size() >= mostInFlight;
      if (open != null && !wanted) {
        CompletableFuture<NodeOffset> result = unsent().result();
        next = null; // It comes first, so that no later caller gets this query.
        lastAskedAt = clock.nanos();
        Query query = new Query(lastAskedAt, result);
        inFlight.add(query);
        last = query;
        open.sendCommand(ReplicationInfo.QUESTION);
        open.getMany(0); // It flushes the buffer without reading.
      }
    } catch (JedisException e) {
      socket.drop(); // The link's thread then fails to read the reply.
    } finally {
      sending.unlock();
    }
    LockSupport.unpark(thread);
  }

  void close() {
    closed = true;
    socket.cut();
    LockSupport.unpark(thread);
  }

  @Override
  public void run() {
    thread = Thread.currentThread();
    while (isRunning()) {
      long begin = clock.nanos();
      try {
        serve(socket.connect());
      } catch (JedisException e) {
        // A promotion, an idle timeout or an expired token ends a connection to a healthy node.
        boolean worked = state().since(begin) != null && !FailureClassifier.isTimeout(e);
        if (!worked && isRunning()) {
          failed(kindOf(e), Connections.reason(e));
          listener.changed(node, state());
          pause();
        }
      }
    }
    endUnsent();
  }

  private boolean isRunning() {
    return !closed && !Thread.currentThread().isInterrupted();
  }

  private void serve(Connection open) {
    try {
      String runId = NodeInfo.parse(Connections.text(open.executeCommand(SERVER))).runId();
      offer(open);
      send();
      readReplies(open, runId);
    } catch (JedisDataException e) {
      throw NodeOffset.isDenial(e) ? new InfoDeniedException(e) : e;
    } finally {
      socket.drop();
      offer(null);
      Connections.close(open);
    }
  }

  private void offer(@Nullable Connection open) {
    sending.lock();
    try {
      connection = open;
      last = null;
      for (Query lost = inFlight.poll(); lost != null; lost = inFlight.poll()) {
        unsent().result().thenAccept(lost.result()::complete);
      }
    } finally {
      sending.unlock();
    }
  }

  private void readReplies(Connection open, String runId) {
    int misses = 0;
    while (isRunning()) {
      Query asked = inFlight.peek();
      if (asked != null) {
        NodeInfo info = NodeInfo.parse(Connections.text(open.getUnflushedObject()));
        Progress progress =
            Progress.of(info)
                .orElseThrow(() -> new JedisException("INFO replication has no offset"));
        replyTimes.add(clock.nanos() - asked.askedAt());
        inFlight.remove();
        NodeOffset.Reading reading =
            new NodeOffset.Reading(
                runId, progress, info, info.master() && info.hasNoGoodReplica(), asked.askedAt());
        NodeOffset after = state.updateAndGet(known -> known.with(reading));
        Demand demand = listener.changed(node, after);
        asked.result().complete(after);
        misses = demand == Demand.NONE ? 0 : demand == Demand.ADVANCING ? 1 : misses + 1;
        if (wanted) {
          send();
        }
        continue;
      }
      long rest = restNanos(misses) - (clock.nanos() - lastAskedAt);
      if (rest <= 0 || wanted) {
        send();
      } else {
        LockSupport.parkNanos(this, rest);
      }
    }
  }

  private long restNanos(int misses) {
    if (misses == 0) {
      return state().isMaster() || !catchUp().done() ? WATCHED_NANOS : IDLE_NANOS;
    }
    return misses <= QUICK_REPEATS ? 0 : REPEATS.doubled(Math.min(misses - QUICK_REPEATS - 1, 8));
  }

  private void pause() {
    long begin = clock.nanos();
    wanted = false;
    while (isRunning()) {
      long rest = begin + (wanted ? URGED_RECONNECT_NANOS : RECONNECT_NANOS) - clock.nanos();
      if (rest <= 0) {
        return;
      }
      LockSupport.parkNanos(this, rest);
    }
  }

  private static NodeOffset.Failure.Kind kindOf(JedisException e) {
    if (e instanceof InfoDeniedException) {
      return NodeOffset.Failure.Kind.DENIED;
    }
    if (e instanceof JedisDataException && !ReplyEffect.isRefusal(e.getMessage())) {
      return NodeOffset.Failure.Kind.REJECTED;
    }
    if (e.getCause() instanceof SocketTimeoutException) {
      return NodeOffset.Failure.Kind.SILENT;
    }
    Throwable[] causes = e.getSuppressed();
    return causes.length > 0 && Stream.of(causes).allMatch(Dialer::isRefusal)
        ? NodeOffset.Failure.Kind.REFUSED
        : NodeOffset.Failure.Kind.OTHER;
  }

  private void failed(NodeOffset.Failure.Kind kind, String text) {
    NodeOffset.Failure failure = new NodeOffset.Failure(kind, text, clock.nanos());
    NodeOffset before = state.getAndUpdate(known -> known.with(failure));
    endUnsent();
    if (kind == NodeOffset.Failure.Kind.DENIED && !before.isDenied()) {
      log.warn(
          "[{}] {} denies INFO, so this client cannot confirm that writes are replicated ({}). {}. If this client may lose writes in a failover, set durability to async instead",
          client,
          node,
          text,
          CommandAdvice.forError(text, "Grant +info to its user on every node"));
    }
  }

  private void endUnsent() {
    sending.lock();
    try {
      unsent().result().complete(state());
      next = null;
    } finally {
      sending.unlock();
    }
  }

  /** Distinguishes a denial of {@code INFO} from one of a command in the handshake. */
  private static final class InfoDeniedException extends JedisException {
    private static final long serialVersionUID = 1L;

    InfoDeniedException(JedisDataException cause) {
      super(cause);
    }
  }
}
