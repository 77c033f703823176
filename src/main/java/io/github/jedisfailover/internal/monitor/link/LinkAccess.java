package io.github.jedisfailover.internal.monitor.link;

import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.connection.HandshakeProbes;
import io.github.jedisfailover.internal.base.connection.LinkConfig;
import io.github.jedisfailover.internal.base.connection.LinkOutlet;
import io.github.jedisfailover.internal.base.connection.LinkSocket;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.text.LoginSource;
import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput.LinkDown.Sign;
import io.github.jedisfailover.internal.monitor.core.settings.Login;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.RedisCredentials;
import redis.clients.jedis.RedisCredentialsProvider;
import redis.clients.jedis.commands.ProtocolCommand;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.SafeEncoder;

/** How the connections of a link introduce themselves, and what their far end calls commands. */
public final class LinkAccess {
  private static final Log log = Log.of(LinkAccess.class);
  private static final JedisClientConfig NOBODY = DefaultJedisClientConfig.builder().build();

  private final JedisClientConfig user;
  private final RenamedCommands names;

  /** Says who we are on a new connection, after what Jedis said; gets our name as a client. */
  private final BiConsumer<Connection, String> greeting;

  /** The arguments of {@code AUTH}; empty without a password. */
  private final Supplier<List<String>> credentials;

  private final Optional<LinkOutlet> outlet;
  private final boolean greetedByJedis;
  private final LoginSource loginSource;

  private LinkAccess(
      JedisClientConfig user,
      RenamedCommands names,
      Optional<LinkOutlet> outlet,
      Supplier<List<String>> credentials,
      BiConsumer<Connection, String> greeting,
      LoginSource loginSource) {
    this.loginSource = loginSource;
    this.credentials = credentials;
    this.user = user;
    this.names = names;
    this.outlet = outlet;
    this.greeting = greeting;
    this.greetedByJedis = user != NOBODY;
  }

  /** With the application's credentials; a node that refuses them cannot be connected to. */
  public static LinkAccess ofApplication(JedisClientConfig user) {
    return ofApplication(user, RenamedCommands.PLAIN);
  }

  public static LinkAccess ofApplication(JedisClientConfig user, RenamedCommands names) {
    return new LinkAccess(
        user,
        names,
        Optional.empty(),
        () -> credentials(user),
        (connection, clientName) -> {},
        LoginSource.MONITOR);
  }

  /**
   * As Sentinel: the login is looked up at each connect, and its refusal is no failure of the
   * connection. A node without any password refuses one, and serves all the same; where the login
   * was wrong, the error replies to PING tell.
   */
  public static LinkAccess ofSentinel(
      Supplier<Login> login, RenamedCommands names, LinkOutlet outlet) {
    return new LinkAccess(
        NOBODY,
        names,
        Optional.of(outlet),
        () -> credentials(login.get()),
        (connection, clientName) -> greet(connection, clientName, login, names),
        LoginSource.MONITOR);
  }

  /** Returns a copy whose messages attribute the credentials to this source. */
  public LinkAccess withLoginSource(LoginSource source) {
    return new LinkAccess(user, names, outlet, credentials, greeting, source);
  }

  LoginSource loginSource() {
    return loginSource;
  }

  private static void greet(
      Connection connection, String clientName, Supplier<Login> login, RenamedCommands names) {
    List<String> auth = credentials(login.get());
    if (!auth.isEmpty()) {
      tell(connection, named(names, Command.AUTH, ""), auth.toArray(String[]::new));
    }
    tell(connection, named(names, Command.CLIENT, ""), "SETNAME", clientName);
  }

  private static List<String> credentials(Login login) {
    if (login.password().isEmpty()) {
      return List.of();
    }
    return login.user().isEmpty()
        ? List.of(login.password())
        : List.of(login.user(), login.password());
  }

  /** Uses the provider as Jedis' {@code Connection} does. */
  private static List<String> credentials(JedisClientConfig user) {
    Supplier<RedisCredentials> provider = user.getCredentialsProvider();
    if (user.getAuthXManager() != null) {
      provider = user.getAuthXManager();
    }
    if (!(provider instanceof RedisCredentialsProvider managed)) {
      return credentials(provider == null ? null : provider.get());
    }
    managed.prepare();
    try {
      return credentials(managed.get());
    } finally {
      managed.cleanUp();
    }
  }

  private static List<String> credentials(RedisCredentials given) {
    if (given == null || given.getPassword() == null) {
      return List.of();
    }
    String password = new String(given.getPassword());
    return given.getUser() == null ? List.of(password) : List.of(given.getUser(), password);
  }

  private static void tell(Connection connection, ProtocolCommand command, String... arguments) {
    try {
      Connections.ask(connection, command, arguments);
    } catch (JedisDataException e) {
      log.debug(
          "{} refused at the start of a connection: {}",
          SafeEncoder.encode(command.getRaw()),
          ServerError.of(e)); // The text may repeat a password.
    }
  }

  /** The command as the far end calls it. */
  ProtocolCommand command(Command command, String master) {
    return named(names, command, master);
  }

  private static ProtocolCommand named(RenamedCommands names, Command command, String master) {
    byte[] name = SafeEncoder.encode(names.of(command.name(), master));
    return () -> name;
  }

  HandshakeProbes probes(DaemonThreads threads, int timeoutMillis) {
    return new HandshakeProbes(threads, new LinkConfig(user, null, timeoutMillis, timeoutMillis));
  }

  /** The sockets of one purpose, with the monitor's own name and patience. */
  LinkSocket socket(NodeAddress address, String clientName, LinkTiming timing) {
    LinkConfig config =
        new LinkConfig(
            user, greetedByJedis ? clientName : null, timing.connectMillis(), timing.replyMillis());
    return new LinkSocket(
        address, config, outlet, connection -> greeting.accept(connection, clientName));
  }

  /**
   * Sends the kill, and returns its reply, which may be the text of an error.
   *
   * @param earlier the number of commands whose replies precede it
   */
  String kill(Connection connection, CoreAction.KillScript kill, int earlier) {
    Command what = kill.function() ? Command.FUNCTION : Command.SCRIPT;
    connection.sendCommand(command(what, kill.target().master()), "KILL");
    Object reply = connection.getMany(earlier + 1).get(earlier);
    return reply instanceof Exception error ? error.getMessage() : Connections.text(reply);
  }

  ScriptKills scriptKills(
      DaemonThreads threads, LinkTiming timing, Consumer<CoreInput.KillAnswered> results) {
    return new ScriptKills(threads, timing, results);
  }

  /**
   * Sends each kill over a new connection, in one pipeline with {@code AUTH}, because each round
   * trip can take seconds during a script. Callers also queue the kill on their command connection,
   * for a node that accepts no new one.
   */
  final class ScriptKills {
    private final DaemonThreads threads;
    private final LinkTiming timing;
    private final Consumer<CoreInput.KillAnswered> results;
    private final Set<LinkSocket> sockets = ConcurrentHashMap.newKeySet();

    private ScriptKills(
        DaemonThreads threads, LinkTiming timing, Consumer<CoreInput.KillAnswered> results) {
      this.threads = threads;
      this.timing = timing;
      this.results = results;
    }

    void start(CoreAction.KillScript kill, NodeAddress route) {
      LinkConfig config = LinkConfig.anonymous(user, timing.connectMillis(), timing.replyMillis());
      LinkSocket socket = new LinkSocket(route, config, outlet, connection -> {});
      sockets.add(socket);
      threads.startSoon(
          "link-" + route + "-kill",
          () -> results.accept(new CoreInput.KillAnswered(kill.target(), send(kill, socket))));
    }

    /** Returns the reply; empty if the connection has failed or was rejected. */
    private String send(CoreAction.KillScript kill, LinkSocket socket) {
      try {
        String[] auth = credentials.get().toArray(String[]::new);
        Connection connection = socket.connect();
        if (auth.length > 0) {
          connection.sendCommand(greetedByJedis ? Command.AUTH : command(Command.AUTH, ""), auth);
        }
        String reply = kill(connection, kill, auth.length > 0 ? 1 : 0);
        return Sign.ofReply(reply) == Sign.REJECTED ? "" : reply;
      } catch (RuntimeException e) {
        log.debug("Cannot kill the script on {}: {}", socket, e.toString());
        return "";
      } finally {
        socket.cut();
        sockets.remove(socket);
      }
    }

    void close() {
      sockets.forEach(LinkSocket::cut);
    }
  }
}
