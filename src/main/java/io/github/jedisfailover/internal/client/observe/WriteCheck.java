package io.github.jedisfailover.internal.client.observe;

import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.client.pool.NodePool;
import java.util.EnumSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Finds the errors with which the master rejects writes. It sends a test write only if {@code INFO}
 * cannot rule them out. Thread-safe.
 */
@NullMarked
final class WriteCheck {
  private static final long RECENT_NANOS = 3_000_000_000L;
  static final String KEY = "__jedis_failover__:health";

  /** The generation of the pool whose node has denied the test write, which fills its ACL log. */
  private volatile long deniedAt = -1;

  static Set<ServerError> ofRecentCalls(NodePool master) {
    return master.evidence().writeErrorsWithin(RECENT_NANOS);
  }

  Set<ServerError> run(NodePool master, Connection connection, NodeInfo info) {
    Set<ServerError> errors = EnumSet.noneOf(ServerError.class);
    if (info.replica()) {
      return errors;
    }
    // The field exists only with min-replicas-to-write, whose value INFO does not show.
    OptionalLong good = info.number("min_slaves_good_slaves");
    if (info.hasNoGoodReplica()) {
      errors.add(ServerError.NOREPLICAS);
    } else if (!info.master() || good.isPresent() || isAboveMaxmemory(info) || failedToSave(info)) {
      errors.addAll(tryWrite(master, connection, info));
    }
    // A command's own size counts, so the application's writes can fail while a small one fits.
    if (ofRecentCalls(master).contains(ServerError.OOM)) {
      errors.add(ServerError.OOM);
    }
    return errors;
  }

  /** {@code SETRANGE} with an empty value creates, changes and replicates nothing. */
  private Set<ServerError> tryWrite(NodePool master, Connection connection, NodeInfo info) {
    if (deniedAt != master.generation()) {
      Set<ServerError> errors =
          errorOf(connection, Command.SETRANGE, KEY, "0", "").map(Set::of).orElse(Set.of());
      if (!errors.contains(ServerError.NOPERM) && !errors.contains(ServerError.UNKNOWN_COMMAND)) {
        return errors;
      }
      deniedAt = master.generation();
    }
    return withoutWrite(master, connection, info);
  }

  private static Set<ServerError> withoutWrite(
      NodePool master, Connection connection, NodeInfo info) {
    Set<ServerError> errors = EnumSet.noneOf(ServerError.class);
    errors.addAll(ofRecentCalls(master));
    // With another policy, the server accepts writes while it evicts.
    if (isAboveMaxmemory(info) && "noeviction".equals(info.field("maxmemory_policy"))) {
      errors.add(ServerError.OOM);
    }
    if (failedToSave(info)) { // Redis' processCommand rejects PING if the disk stops writes.
      errorOf(connection, Command.PING).filter(ServerError.MISCONF::equals).ifPresent(errors::add);
    }
    return errors;
  }

  private static boolean isAboveMaxmemory(NodeInfo info) {
    long limit = info.number("maxmemory").orElse(0);
    long exempt = info.number("mem_not_counted_for_evict").orElse(0);
    return limit > 0 && info.number("used_memory").orElse(0) - exempt > limit;
  }

  private static boolean failedToSave(NodeInfo info) {
    return "err".equals(info.field("rdb_last_bgsave_status"))
        || "err".equals(info.field("aof_last_write_status"));
  }

  static Optional<ServerError> errorOf(
      Connection connection, Command command, String... arguments) {
    try {
      Connections.reply(connection, command, arguments);
      return Optional.empty();
    } catch (JedisDataException e) {
      return Optional.of(ServerError.of(e));
    }
  }
}
