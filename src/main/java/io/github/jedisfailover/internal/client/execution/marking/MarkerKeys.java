package io.github.jedisfailover.internal.client.execution.marking;

import io.github.jedisfailover.internal.base.runtime.Entropy;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.settings.ResolvedConfig;
import io.github.jedisfailover.internal.base.text.CommandAdvice;
import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.client.execution.failure.FailureClassifier;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.pool.connection.ServerIdentity.Instance;
import io.github.jedisfailover.internal.client.pool.marker.MarkerDatabase;
import io.github.jedisfailover.internal.client.pool.marker.MarkerKey;
import io.github.jedisfailover.internal.client.routing.retry.ReplyEffect;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.args.RawableFactory;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.SafeEncoder;

/**
 * Supplies the marker key of one client, and creates it directly before a write that needs it. No
 * name is created twice, because that would lower its counter. Thread-safe.
 */
@NullMarked
public final class MarkerKeys {
  private static final Log log = Log.of(MarkerKeys.class);

  static final CommandArguments IDENTITY = new CommandArguments(Command.INFO).add("server");

  /** With a short {@code callTimeout}, occasional writes still share a key. */
  private static final long SHORTEST_USE_NANOS = 5_000_000_000L;

  private static final int NAME_DIGITS = 16;

  /** A call spends at most a quarter of its time on waiting for the choice of a database. */
  private static final int WAIT_SHARE = 4;

  private final ResolvedConfig config;
  private final MonotonicClock clock;
  private final MarkerCleanup cleanup;
  private final DatabaseSurvey databases;
  private final CreationTurns turns;
  private final Set<ServerError> warned = ConcurrentHashMap.newKeySet();
  private volatile @Nullable MarkerKey current;
  private volatile CreationPause pause = CreationPause.NONE;
  private volatile String withoutScripts = ""; // The run ID of a process that has rejected them.

  public MarkerKeys(
      ResolvedConfig config,
      MonotonicClock clock,
      MarkerCleanup cleanup,
      DatabaseSurvey databases) {
    this.config = config;
    this.clock = clock;
    this.cleanup = cleanup;
    this.databases = databases;
    turns = new CreationTurns(clock);
  }

  /**
   * Returns a key on the connection's server, or null if the write must run without a marker.
   *
   * @param deadline when the call ends
   */
  @Nullable MarkerKey keyFor(NodeConnection connection, OwnCommands server, long deadline) {
    Instance known = connection.server().instance();
    Instance instance = known == null ? identify(connection, server) : known;
    if (instance == null) {
      return null;
    }
    long now = clock.nanos();
    MarkerKey key = reserved(instance, now, deadline);
    long began = now;
    while (needsNewKey(key, instance, now)) {
      if (turns.tryRun(deadline - began, () -> create(instance, server, deadline))) {
        return reserved(instance, clock.nanos(), deadline);
      }
      if (key != null) {
        break; // The old key serves until its successor exists.
      }
      turns.await(deadline - began, deadline);
      now = clock.nanos();
      key = reserved(instance, now, deadline);
    }
    return key;
  }

  private @Nullable MarkerKey reserved(Instance instance, long now, long deadline) {
    MarkerKey key = current;
    return key != null && key.reserve(instance.runId(), now, neededUntil(now, deadline))
        ? key
        : null;
  }

  private static long neededUntil(long now, long deadline) {
    return now + Math.max(deadline - now, SHORTEST_USE_NANOS);
  }

  private boolean needsNewKey(@Nullable MarkerKey key, Instance instance, long now) {
    return (key == null || key.isOld(now) || isMisplaced(key))
        && !pause.holds(instance.runId(), now)
        && !cleanup.isClosed()
        && supportsMarkers(instance);
  }

  private boolean isMisplaced(MarkerKey key) {
    MarkerDatabase wanted = databases.database();
    return wanted != null && !wanted.equals(key.database()) && !withoutScripts.equals(key.runId());
  }

  private boolean needsNewKey(Instance instance, long deadline) {
    long now = clock.nanos();
    return needsNewKey(reserved(instance, now, deadline), instance, now);
  }

  private boolean supportsMarkers(Instance instance) {
    if (instance.runId().isEmpty()) {
      if (warned.isEmpty()) {
        warn(ServerError.OTHER, "the master reports no run ID");
      }
      return false;
    }
    if (instance.release().startsWith("6.")) {
      warn(
          ServerError.UNKNOWN_COMMAND,
          "the master runs Redis 6, which lacks PEXPIRETIME. Upgrade to Redis 7.0 or later");
      return false;
    }
    return true;
  }

  private @Nullable Instance identify(NodeConnection connection, OwnCommands server) {
    Object reply = server.run(List.of(IDENTITY)).get(0);
    if (reply instanceof JedisDataException error) {
      if (ReplyEffect.isRefusal(error.getMessage())) {
        return null;
      }
      warn(
          ServerError.of(error),
          "the master rejected INFO ("
              + error.getMessage()
              + "). "
              + CommandAdvice.forError(error.getMessage(), "Grant +info"));
    }
    return connection.server().identify(infoIn(reply));
  }

  static NodeInfo infoIn(@Nullable Object reply) {
    return reply instanceof byte[] text ? NodeInfo.parse(SafeEncoder.encode(text)) : NodeInfo.NONE;
  }

  private void create(Instance instance, OwnCommands server, long deadline) {
    if (!needsNewKey(instance, deadline)) {
      return;
    }
    String runId = instance.runId();
    MarkerDatabase database =
        withoutScripts.equals(runId)
            ? MarkerDatabase.OWN
            : databases.awaitDatabase((deadline - clock.nanos()) / WAIT_SHARE);
    JedisDataException error = createIn(database, instance, server, deadline);
    if (error != null && !database.isOwn() && !MarkerCleanup.isTemporary(error)) {
      log.debug("[{}] cannot keep the marker key in {}", config.clientName(), database, error);
      withoutScripts = runId;
      error = createIn(MarkerDatabase.OWN, instance, server, deadline);
    }
    if (error != null) {
      failed(runId, error);
    }
  }

  /** Returns the server's first error, or null. */
  private @Nullable JedisDataException createIn(
      MarkerDatabase database, Instance instance, OwnCommands server, long deadline) {
    String runId = instance.runId();
    String name = config.retryWritesKeyPrefix() + Entropy.id().substring(0, NAME_DIGITS);
    // The server may create the key although its reply is lost.
    register(name, database, runId, 0, deadline);
    List<?> replies =
        server.run(
            List.of(
                database.create(name, MarkerKey.TTL_MILLIS),
                // This command changes nothing, and tests the permission for markers.
                database.stamp(RawableFactory.from(name), 1),
                database.expiry(name)));
    if (replies.get(0) instanceof JedisDataException) {
      cleanup.forget(name);
    }
    for (Object reply : replies) {
      if (reply instanceof JedisDataException error) {
        return error;
      }
    }
    if (needsNewKey(instance, deadline)) { // Another writer may have been faster.
      if (replies.get(2) instanceof Long base && base > 0) {
        MarkerKey key = register(name, database, runId, base, deadline);
        cleanup.audit(key);
        current = key;
      }
      countCreation(runId);
    }
    return null;
  }

  private void countCreation(String runId) {
    long now = clock.nanos();
    pause = pause.afterCreation(runId, now);
    if (pause.holds(runId, now)) {
      warn(ServerError.OOM, "the marker key keeps disappearing, by eviction, FLUSHDB or FLUSHALL");
    }
  }

  private MarkerKey register(
      String name, MarkerDatabase database, String runId, long base, long deadline) {
    long now = clock.nanos();
    MarkerKey key = new MarkerKey(name, database, runId, base, now);
    key.reserve(runId, now, neededUntil(now, deadline));
    cleanup.add(key);
    return key;
  }

  /** A refusal also applies to the write, whose next attempt creates the key. */
  private void failed(String runId, JedisDataException error) {
    if (ReplyEffect.isRefusal(error.getMessage())) {
      return;
    }
    pause =
        CreationPause.afterFailure(runId, !FailureClassifier.isOutOfSpace(error), clock.nanos());
    String advice =
        FailureClassifier.isDenial(error)
            ? ". Grant +set +pexpireat +pexpiretime +del on ~"
                + config.retryWritesKeyPrefix()
                + "*, or set retryWritesKeyPrefix"
            : "";
    warn(
        ServerError.of(error),
        "the master rejected the marker key (" + error.getMessage() + ")" + advice);
  }

  private void warn(ServerError kind, String cause) {
    if (!warned.contains(kind) && warned.add(kind)) {
      log.warn(
          "[{}] retryWrites cannot retry unanswered writes because {}", config.clientName(), cause);
    }
  }
}
