package io.github.jedisfailover.internal.discovery.startup;

import io.github.jedisfailover.internal.base.connection.BriefTalks;
import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.connection.InstanceFields;
import io.github.jedisfailover.internal.base.connection.LinkConfig;
import io.github.jedisfailover.internal.base.connection.LocalConnectException;
import io.github.jedisfailover.internal.base.connection.SentinelQueries;
import io.github.jedisfailover.internal.base.connection.TlsProbe;
import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.base.text.SentinelAsNode;
import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.discovery.startup.ServerDiagnosis.State;
import io.github.jedisfailover.topology.NodeAddress;
import java.net.SocketTimeoutException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Connection;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/** Queries a node or a monitor with the client's settings and diagnoses the reply. Thread-safe. */
@NullMarked
final class ServerCheck implements AutoCloseable {
  private static final int TIMEOUT_MILLIS = 1_000;

  private final JedisClientConfig login;
  private final Predicate<Throwable> permanent;
  private final BriefTalks connections;
  private final BriefTalks anonymous;
  private volatile boolean closed;

  /**
   * @param permanent whether a connection failure persists until the settings are changed
   */
  ServerCheck(JedisClientConfig login, String client, Predicate<Throwable> permanent) {
    this.login = login;
    this.permanent = permanent;
    this.connections =
        new BriefTalks(new LinkConfig(login, client, TIMEOUT_MILLIS, TIMEOUT_MILLIS));
    this.anonymous = new BriefTalks(LinkConfig.anonymous(login, TIMEOUT_MILLIS));
  }

  /** Empty unless the client uses TLS and the server does not. Faster than a failing handshake. */
  Optional<ServerDiagnosis> missingTls(NodeAddress server) {
    if (!TlsProbe.serverLacksTls(server, login)) {
      return Optional.empty();
    }
    return Optional.of(
        rejected(
            server,
            "the port does not use TLS, but this client does",
            "Disable TLS in the client, or connect to the server's TLS port",
            null));
  }

  ServerDiagnosis node(NodeAddress node) {
    ServerDiagnosis found = check(node, connection -> node(node, connection));
    if (found.failure() instanceof JedisDataException && isSentinel(node)) {
      // A rejected login remains one, so that calls fail at once if the start does not wait.
      State state = found.state() == State.REJECTED ? State.REJECTED : State.WRONG_KIND;
      return sentinel(node, state, found.failure());
    }
    return found;
  }

  /**
   * Recognizes a Sentinel without a login, because it rarely has the password of the nodes. Redis
   * reports an unknown command before it demands a password. Valkey 9 does not.
   */
  boolean isSentinel(NodeAddress server) {
    try {
      return anonymous.ask(
          server, c -> !knows(c, Command.DBSIZE) && knows(c, Command.SENTINEL, "MYID"));
    } catch (JedisException e) {
      return false;
    }
  }

  private static boolean knows(Connection connection, Command command, String... arguments) {
    try {
      Connections.reply(connection, command, arguments);
      return true;
    } catch (JedisDataException e) {
      return ServerError.of(e) != ServerError.UNKNOWN_COMMAND;
    }
  }

  private static ServerDiagnosis sentinel(
      NodeAddress node, State state, @Nullable JedisException failure) {
    return new ServerDiagnosis(
        node, state, SentinelAsNode.KIND, SentinelAsNode.ADVICE, failure, Set.of());
  }

  /**
   * @param masterProblem why a master cannot be used; empty if that is not known
   */
  ServerDiagnosis monitor(
      NodeAddress monitor, String masterName, Function<NodeAddress, String> masterProblem) {
    return check(monitor, connection -> monitor(monitor, connection, masterName, masterProblem));
  }

  /** Adds the failure to a monitor's diagnosis if its master has rejected a fixed password. */
  ServerDiagnosis withRejectedLogin(ServerDiagnosis monitor) {
    JedisDataException error = new JedisDataException(ServerError.WRONGPASS.name());
    return monitor.state() == State.MASTER
            && monitor.text().contains(ServerError.WRONGPASS.name())
            && permanent.test(error)
        ? new ServerDiagnosis(
            monitor.server(),
            State.MASTER,
            monitor.text(),
            "Check the user and password",
            error,
            Set.of())
        : monitor;
  }

  private ServerDiagnosis check(NodeAddress server, Function<Connection, ServerDiagnosis> query) {
    try {
      return connections.ask(server, query);
    } catch (JedisException e) {
      return failed(server, e);
    }
  }

  private ServerDiagnosis failed(NodeAddress server, JedisException e) {
    String reason = Connections.reason(e);
    if (e instanceof LocalConnectException) {
      return new ServerDiagnosis(server, State.UNREACHABLE, reason, "", e, Set.of());
    }
    boolean errorReply = e instanceof JedisDataException;
    if (permanent.test(e)) {
      String advice =
          errorReply
              ? "Check the user and password"
              : "Check the server's certificate and the client's trust store";
      return rejected(server, reason, advice, e);
    }
    boolean dropped =
        !errorReply
            && e.getSuppressed().length == 0
            && !(e.getCause() instanceof SocketTimeoutException);
    if (dropped && !closed && TlsProbe.serverRequiresTls(server, login)) {
      return rejected(
          server,
          "the port requires TLS, but this client does not use it",
          "Enable TLS in the client, or connect to the server's plaintext port",
          e);
    }
    State state = errorReply ? State.OTHER : State.UNREACHABLE;
    return new ServerDiagnosis(server, state, reason, "", e, Set.of());
  }

  private static ServerDiagnosis rejected(
      NodeAddress server, String text, String advice, @Nullable JedisException failure) {
    return new ServerDiagnosis(server, State.REJECTED, text, advice, failure, Set.of());
  }

  private static ServerDiagnosis node(NodeAddress node, Connection connection) {
    NodeInfo info = NodeInfo.parse(Connections.ask(connection, Command.INFO));
    if (info.sentinel()) {
      return sentinel(node, State.WRONG_KIND, null);
    }
    if (info.mode().equals("cluster")) {
      return new ServerDiagnosis(node, State.OTHER, "a Redis Cluster node, which is not supported");
    }
    String role = info.masterAddress().map(master -> "a replica of " + master).orElse("a master");
    Set<String> identities = Set.of(info.runId().isEmpty() ? node.toString() : info.runId());
    return new ServerDiagnosis(
        node, info.master() ? State.MASTER : State.OTHER, role, "", null, identities);
  }

  private static ServerDiagnosis monitor(
      NodeAddress monitor,
      Connection connection,
      String masterName,
      Function<NodeAddress, String> masterProblem) {
    Object reply = SentinelQueries.ask(connection, masterName, SentinelQueries.MASTER_ADDRESS);
    if (reply instanceof JedisDataException error) {
      if (ServerError.of(error) != ServerError.UNKNOWN_COMMAND) {
        throw error;
      }
      return new ServerDiagnosis(monitor, State.WRONG_KIND, "a Redis server, not a monitor");
    }
    if (reply instanceof List<?> pair && pair.size() == 2) {
      String master = Connections.text(pair.get(0)) + ":" + Connections.text(pair.get(1));
      String why = SentinelQueries.address(reply).map(masterProblem).orElse("");
      String text = "reports the master " + master + (why.isEmpty() ? "" : ", which " + why);
      return new ServerDiagnosis(monitor, State.MASTER, text);
    }
    return otherGroups(monitor, connection, masterName);
  }

  private static ServerDiagnosis otherGroups(
      NodeAddress monitor, Connection connection, String masterName) {
    List<InstanceFields> masters =
        InstanceFields.all(Connections.reply(connection, Command.SENTINEL, "MASTERS"));
    List<String> names = masters.stream().map(m -> m.get("name", "")).sorted().toList();
    if (names.isEmpty() || names.contains(masterName)) {
      return new ServerDiagnosis(monitor, State.OTHER, "has not found a master yet");
    }
    Set<String> identities = new HashSet<>();
    masters.forEach(master -> identities.add(master.get("runid", "")));
    String text = "knows only the master name%s '%s'";
    return new ServerDiagnosis(
        monitor,
        State.OTHER,
        text.formatted(names.size() == 1 ? "" : "s", String.join("', '", names)),
        "Set 'masterName' to the name that the monitors use",
        null,
        identities);
  }

  @Override
  public void close() {
    closed = true;
    connections.close();
    anonymous.close();
  }
}
