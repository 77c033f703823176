package io.github.jedisfailover.internal.discovery.port;

import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.connection.KeptConnection;
import io.github.jedisfailover.internal.base.connection.LinkConfig;
import io.github.jedisfailover.internal.base.connection.RoleQuery;
import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import java.net.SocketTimeoutException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.SafeEncoder;

/**
 * Checks that an accepted process answers as a master at one address. A connection never changes
 * its process, so the run ID is read once for each. A second thread may call only {@link #cut()}
 * and {@link #isVerified()}.
 */
@NullMarked
final class MasterProbe {
  private static final int CONNECT_MILLIS = 2_000;
  private static final int REPLY_MILLIS = 5_000;

  private final KeptConnection connection;
  private final MasterProcess accepted;
  private final String infoCommand;
  private final Consumer<Connection> sourceCheck;
  private volatile boolean verified;

  /**
   * Opens no connection.
   *
   * @param infoCommand the nodes' name for {@code INFO}
   * @param sourceCheck the topology source's own check of a new connection
   */
  MasterProbe(
      NodeAddress master,
      MasterProcess accepted,
      JedisClientConfig login,
      String infoCommand,
      Consumer<Connection> sourceCheck) {
    connection =
        new KeptConnection(
            master, new LinkConfig(login, "sentinel-port", CONNECT_MILLIS, REPLY_MILLIS));
    this.accepted = accepted;
    this.infoCommand = infoCommand;
    this.sourceCheck = sourceCheck;
  }

  /** Returns why the node must not be used, or an empty string. */
  String objection() {
    boolean reused = connection.isOpen();
    try {
      String objection = connection.ask(open -> objection(open, reused));
      verified = objection.isEmpty();
      return objection;
    } catch (JedisException e) {
      if (verified && showsBusyServer(e)) {
        return "";
      }
      verified = false;
      // A server closes its clients' connections when its role changes, and when they are idle.
      return reused ? objection() : Connections.reason(e);
    }
  }

  /** A process that exits closes its connections, and a lost host accepts no new one. */
  private static boolean showsBusyServer(JedisException e) {
    return e instanceof JedisDataException error
        ? ServerError.of(error) == ServerError.BUSY
        : e.getCause() instanceof SocketTimeoutException && e.getSuppressed().length == 0;
  }

  /** Whether the last check has passed only because the verified master is busy. */
  boolean wasBusy() {
    return verified && !connection.isOpen();
  }

  private String objection(Connection open, boolean reused) {
    if (!reused) {
      sourceCheck.accept(open);
      if (!permitted(() -> runId(open)).map(accepted::admits).orElse(true)) {
        connection.release();
        return "it has restarted, and no leader has accepted the new process";
      }
    }
    return permitted(() -> RoleQuery.byHello(open)).map("master"::equals).orElse(true)
        ? ""
        : "it is a replica";
  }

  private String runId(Connection open) {
    return NodeInfo.parse(Connections.ask(open, () -> SafeEncoder.encode(infoCommand), "server"))
        .runId();
  }

  /** Empty if this user may not run the query. The client then writes without that check too. */
  private static Optional<String> permitted(Supplier<String> query) {
    try {
      return Optional.of(query.get());
    } catch (JedisDataException e) {
      ServerError error = ServerError.of(e);
      if (error == ServerError.NOPERM || error == ServerError.UNKNOWN_COMMAND) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /** Whether the last check has passed, and no connection was lost or refused since. */
  boolean isVerified() {
    return verified;
  }

  /** Aborts a check that is in flight, and makes all later ones fail. */
  void cut() {
    connection.cut();
  }
}
