package io.github.jedisfailover.internal.client.cache;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.client.cache.CacheCounters.Count;
import io.github.jedisfailover.internal.client.lag.Progress;
import io.github.jedisfailover.internal.client.lag.Proofs;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.internal.client.pool.RawConnection;
import io.github.jedisfailover.internal.client.probe.Probes;
import io.github.jedisfailover.internal.client.probe.ReplicationInfo;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.SafeEncoder;

/**
 * The two connections over which one master tracks the cache's keys. If either is lost, Redis may
 * drop invalidations, so the session ends. It also ends if the node is no longer a master.
 * Thread-safe.
 */
@NullMarked
final class TrackingSession implements AutoCloseable {
  private static final byte[] INVALIDATE = SafeEncoder.encode("invalidate");
  private static final CommandArguments PING = new CommandArguments(Command.PING);

  /** A server that sends one of these errors may have missed writes, or has dropped the login. */
  private static final Set<ServerError> UNFIT =
      EnumSet.of(ServerError.LOADING, ServerError.MASTERDOWN, ServerError.NOAUTH);

  /** While callers read a connection, an invalidation can stay unread for this long. */
  private static final long INVALIDATIONS_PAUSE_NANOS = 2_000_000;

  private static final long READS_PAUSE_NANOS = 20_000_000;

  final NodePool master;
  final PipelinedConnection reads;
  final PipelinedConnection invalidations;

  /** On the connection for reads. They are {@code INFO replication} if the user may run that. */
  final Heartbeats roleChecks;

  /**
   * On the connection for invalidations. They prove that all earlier invalidations have arrived.
   */
  final Heartbeats barriers;

  /** These barriers also check the role. */
  final Heartbeats roleBarriers;

  /** Whether the server lets hash fields expire. */
  final boolean hasFieldTtls;

  private final EntryStore store;
  private final CacheCounters counters;
  private final AtomicLong masterAt;
  private final AtomicLong provenAt;
  private volatile boolean ended;

  /**
   * Connects and enables tracking.
   *
   * @param probes is told the master's offsets, which the reads at the master would otherwise
   *     report
   * @throws JedisDataException if the master rejects a command
   */
  TrackingSession(
      NodePool master,
      Probes probes,
      EntryStore store,
      CacheCounters counters,
      MonotonicClock clock)
      throws IOException {
    this.master = master;
    this.store = store;
    this.counters = counters;
    masterAt = new AtomicLong(clock.nanos());
    provenAt = new AtomicLong(masterAt.get());
    List<RawConnection> sockets = new ArrayList<>();
    try {
      sockets.add(master.dialRaw());
      invalidations =
          new PipelinedConnection(sockets.get(0), clock, INVALIDATIONS_PAUSE_NANOS, this::pushed);
      require(invalidations, Command.HELLO, 3);
      Object id = require(invalidations, Command.CLIENT, "ID");
      sockets.add(master.dialRaw());
      reads = new PipelinedConnection(sockets.get(1), clock, READS_PAUSE_NANOS, any -> {});
      require(reads, Command.CLIENT, "TRACKING", "ON", "REDIRECT", id);
      boolean mayAsk = ReplicationInfo.read(reads.call(ReplicationInfo.QUESTION)).isPresent();
      CommandArguments role = mayAsk ? ReplicationInfo.QUESTION : PING;
      CommandArguments barrier = barrier(require(reads, Command.CLIENT, "ID"));
      hasFieldTtls = FieldTtls.areSupported(reads);
      roleChecks = new Heartbeats(reads, List.of(role), () -> roleCheck(probes), clock);
      barriers = new Heartbeats(invalidations, List.of(barrier), () -> this::passedBarrier, clock);
      roleBarriers =
          new Heartbeats(
              invalidations,
              List.of(role, barrier),
              () -> roleCheck(probes).andThen(this::passedBarrier),
              clock);
      sockets.clear();
    } finally {
      sockets.forEach(RawConnection::close);
    }
  }

  private static Object require(PipelinedConnection connection, Command name, Object... arguments) {
    Object reply = connection.call(new CommandArguments(name).addObjects(arguments));
    if (reply instanceof JedisDataException error) {
      throw error;
    }
    return Objects.requireNonNullElse(reply, "");
  }

  /**
   * Redis silently stops tracking when the connection for reads closes. This command fails in that
   * case, which {@code PING} would not. It redirects no key, because its own connection reads none.
   */
  private static CommandArguments barrier(Object readsId) {
    return new CommandArguments(Command.CLIENT).addObjects("TRACKING", "ON", "REDIRECT", readsId);
  }

  private void passedBarrier(long sentAt, List<@Nullable Object> replies) {
    if (replies.get(replies.size() - 1) instanceof JedisDataException error) {
      throw new JedisConnectionException(error);
    }
    raise(provenAt, sentAt);
  }

  private static void raise(AtomicLong time, long to) {
    time.accumulateAndGet(to, (one, other) -> one - other > 0 ? one : other);
  }

  private Heartbeats.Check roleCheck(Probes probes) {
    NodeAddress node = master.address();
    Proofs.Reign reign = probes.proofs().reign();
    return (sentAt, replies) -> {
      Object reply = replies.get(0);
      if (reply instanceof JedisDataException error && UNFIT.contains(ServerError.of(error))) {
        throw new JedisConnectionException(error);
      }
      Optional<Progress> progress = ReplicationInfo.read(reply);
      progress.ifPresent(reported -> probes.told(reign, node, sentAt, reported));
      if (progress.filter(reported -> reported.kind() != Progress.Kind.MASTER).isPresent()) {
        throw new JedisConnectionException(node + " is no longer a master");
      }
      raise(masterAt, sentAt);
    };
  }

  /** A flush of the server arrives as an invalidation without keys. */
  private void pushed(List<@Nullable Object> parts) {
    if (parts.size() != 2 || !Objects.deepEquals(parts.get(0), INVALIDATE)) {
      return;
    }
    if (parts.get(1) instanceof List<?> keys) {
      for (Object key : keys) {
        counters.add(Count.INVALIDATION_MESSAGES, 1);
        counters.add(Count.INVALIDATIONS, store.invalidate(Entry.key(key)).size());
      }
    } else {
      store.flush();
    }
  }

  /** The pool is retired before any call can use the next master. */
  boolean isOpen() {
    return !ended && !master.isRetired() && !master.evidence().isDemoted();
  }

  /** Returns the time up to which every write has invalidated its entries. */
  long provenAt() {
    return provenAt.get();
  }

  /** Returns the last time at which the node is known to have been a master. */
  long masterAt() {
    return masterAt.get();
  }

  /** Returns how long a connection has waited for the master without receiving anything. */
  long silentNanos(long now) {
    return Math.max(reads.replies.silentNanos(now), invalidations.replies.silentNanos(now));
  }

  @Override
  public void close() {
    ended = true;
    reads.close();
    invalidations.close();
  }
}
