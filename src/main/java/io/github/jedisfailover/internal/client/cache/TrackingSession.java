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
import java.util.function.Supplier;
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

  final NodePool master;
  final PipelinedConnection reads;
  final PipelinedConnection invalidations;

  /** On the connection for reads. They are {@code INFO replication} if the user may run that. */
  final Heartbeats roleChecks;

  final Heartbeats pings;

  private final EntryStore store;
  private final CacheCounters counters;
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
    List<RawConnection> sockets = new ArrayList<>();
    try {
      sockets.add(master.dialRaw());
      invalidations = new PipelinedConnection(sockets.get(0), clock, this::pushed);
      require(invalidations, Command.HELLO, 3);
      Object id = require(invalidations, Command.CLIENT, "ID");
      sockets.add(master.dialRaw());
      reads = new PipelinedConnection(sockets.get(1), clock, any -> {});
      require(reads, Command.CLIENT, "TRACKING", "ON", "REDIRECT", id);
      boolean mayAsk = ReplicationInfo.read(reads.call(ReplicationInfo.QUESTION)).isPresent();
      Supplier<Heartbeats.Check> check = () -> check(master.address(), probes);
      roleChecks = new Heartbeats(reads, mayAsk ? ReplicationInfo.QUESTION : PING, check, clock);
      pings = new Heartbeats(invalidations, PING, () -> (sentAt, reply) -> checkFit(reply), clock);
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

  private static Heartbeats.Check check(NodeAddress node, Probes probes) {
    Proofs.Reign reign = probes.proofs().reign();
    return (sentAt, reply) -> {
      checkFit(reply);
      Optional<Progress> progress = ReplicationInfo.read(reply);
      progress.ifPresent(reported -> probes.told(reign, node, sentAt, reported));
      if (progress.filter(reported -> reported.kind() != Progress.Kind.MASTER).isPresent()) {
        throw new JedisConnectionException(node + " is no longer a master");
      }
    };
  }

  /** Any other error is in order behind the invalidations, and so is as good as a reply. */
  private static void checkFit(@Nullable Object reply) {
    if (reply instanceof JedisDataException error && UNFIT.contains(ServerError.of(error))) {
      throw new JedisConnectionException(error);
    }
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
    return !ended && !master.isRetired();
  }

  /** Returns the time up to which every write has invalidated its entries. */
  long provenAt() {
    long one = roleChecks.provenAt();
    long other = pings.provenAt();
    return one - other < 0 ? one : other;
  }

  /** Returns how long the oldest request has waited for the master. */
  long waitingNanos(long now) {
    return Math.max(reads.waitingNanos(now), invalidations.waitingNanos(now));
  }

  /** Returns how long a connection has waited for the master without receiving anything. */
  long silentNanos(long now) {
    return Math.max(reads.silentNanos(now), invalidations.silentNanos(now));
  }

  @Override
  public void close() {
    ended = true;
    reads.close();
    invalidations.close();
  }
}
