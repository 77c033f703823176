package io.github.jedisfailover.internal.client.observe;

import io.github.jedisfailover.internal.base.connection.BriefTalks;
import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.client.execution.failure.FailureClassifier;
import io.github.jedisfailover.internal.client.execution.failure.LoginFailures;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.discovery.LateLogin;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Tests whether the master accepts the application's login and writes. The monitors cannot know
 * that, because they keep their connections and may have another user. Thread-safe.
 */
@NullMarked
final class MasterCheck implements AutoCloseable {
  private static final int TIMEOUT_MILLIS = 2_000;
  private static final long RETRY_MILLIS = 100;
  private static final long RECENT_NANOS = 3_000_000_000L;
  private static final String KEY = "__jedis_failover__:health";

  private final JedisClientConfig config;
  private final BriefTalks talks;

  /** The generation of the pool whose node has denied the test write, which fills its ACL log. */
  private volatile long deniedAt = -1;

  /**
   * The outcome of a check.
   *
   * @param rejection why no new connection can be opened, and the fix; empty if one can
   * @param connected whether a new or an open connection works
   * @param lacksReplicas whether writes fail with {@code NOREPLICAS}
   * @param replication the master's {@code INFO replication}, which has no fields if it is unknown
   */
  record Result(String rejection, boolean connected, boolean lacksReplicas, NodeInfo replication) {
    static final Result UNKNOWN = new Result("", true, false, NodeInfo.NONE);
  }

  MasterCheck(JedisClientConfig connections) {
    config =
        DefaultJedisClientConfig.builder().from(connections).timeoutMillis(TIMEOUT_MILLIS).build();
    talks = new BriefTalks(config);
  }

  /** Returns empty if the master is busy or hangs, which the monitors judge. */
  Optional<Result> run(NodePool master) {
    for (int attempt = 1; ; attempt++) {
      try {
        return Optional.of(talks.askAgainIfDropped(master.address(), c -> examine(master, c, "")));
      } catch (JedisException e) {
        if (isBusy(e) || LateLogin.isAwaited(config, e)) {
          return Optional.empty();
        }
        // A change of role or a pause of this JVM can fail one attempt.
        if (e instanceof JedisDataException || attempt > 1 || !DaemonThreads.pause(RETRY_MILLIS)) {
          return Optional.of(
              withOpenConnections(master, LoginFailures.explain(e, master.address(), config)));
        }
      }
    }
  }

  /** A timeout of the connect itself is a suppressed exception, not the cause. */
  private static boolean isBusy(JedisException failure) {
    ServerError error = ServerError.of(failure);
    return error == ServerError.BUSY
        || error == ServerError.LOADING
        || failure.getSuppressed().length == 0 && FailureClassifier.isTimeout(failure);
  }

  private Result withOpenConnections(NodePool master, String rejection) {
    boolean connected = master.hasOpenConnection();
    if (master.jedisPool().getNumIdle() > 0) {
      try (NodeConnection idle = master.borrow(Duration.ZERO, null)) {
        idle.limit(TIMEOUT_MILLIS);
        return examine(master, idle, rejection);
      } catch (JedisException e) {
        connected = ServerError.of(e) != ServerError.NOAUTH && master.isInUse();
      }
    }
    return new Result(
        rejection, connected, master.evidence().writeErrorsWithin(RECENT_NANOS).contains(ServerError.NOREPLICAS), NodeInfo.NONE);
  }

  private Result examine(NodePool master, Connection connection, String rejection) {
    NodeInfo info = replication(connection);
    // The field exists only with min-replicas-to-write, whose value INFO does not show.
    OptionalLong good = info.number("min_slaves_good_slaves");
    boolean mayLack = !info.replica() && (good.isPresent() || !info.master());
    boolean lacks = mayLack && (good.orElse(1) == 0 || rejectsWrite(master, connection));
    return new Result(rejection, true, lacks, info);
  }

  private static NodeInfo replication(Connection connection) {
    try {
      return NodeInfo.parse(Connections.ask(connection, Command.INFO, "replication"));
    } catch (JedisDataException e) {
      if (ServerError.of(e) == ServerError.NOPERM
          || ServerError.of(e) == ServerError.UNKNOWN_COMMAND) {
        return NodeInfo.NONE;
      }
      throw e;
    }
  }

  /** {@code SETRANGE} with an empty value creates, changes and replicates nothing. */
  private boolean rejectsWrite(NodePool master, Connection connection) {
    if (deniedAt != master.generation()) {
      try {
        Connections.reply(connection, Command.SETRANGE, KEY, "0", "");
        return false;
      } catch (JedisDataException e) {
        if (ServerError.of(e) != ServerError.NOPERM) {
          return ServerError.of(e) == ServerError.NOREPLICAS;
        }
        deniedAt = master.generation();
      }
    }
    return master.evidence().writeErrorsWithin(RECENT_NANOS).contains(ServerError.NOREPLICAS);
  }

  @Override
  public void close() {
    talks.close();
  }
}
