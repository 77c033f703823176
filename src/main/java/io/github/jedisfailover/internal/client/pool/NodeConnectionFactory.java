package io.github.jedisfailover.internal.client.pool;

import io.github.jedisfailover.internal.base.runtime.InterruptFlag;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.lag.Progress;
import io.github.jedisfailover.internal.client.pool.connection.CommandListener;
import io.github.jedisfailover.internal.client.pool.connection.LiveConnections;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.pool.connection.NodeSocket;
import io.github.jedisfailover.internal.client.pool.history.LoginHistory;
import io.github.jedisfailover.internal.client.pool.history.MasterHistory;
import java.time.Instant;
import java.util.function.Supplier;
import org.apache.commons.pool2.PooledObject;
import org.apache.commons.pool2.PooledObjectFactory;
import org.apache.commons.pool2.PooledObjectState;
import org.apache.commons.pool2.impl.DefaultPooledObject;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.authentication.AuthXManager;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/** Makes and checks the connections of one pool. */
final class NodeConnectionFactory implements PooledObjectFactory<Connection> {
  private static final Log log = Log.of(NodeConnectionFactory.class);

  /**
   * Given back so lately that the node was there a moment ago: under load nobody pays for the look,
   * which is a system call.
   */
  private static final long JUST_NANOS = 10_000;

  private final HostAndPort node;
  private final RunIdGate gate; // null for replicas
  private final ReplicaSyncGate copies; // for those
  private final MasterHistory history;
  private final LoginHistory logins;
  private final Supplier<JedisClientConfig> settings;
  private final LiveConnections live;
  private final ForgottenConnections forgotten;
  private final MonotonicClock clock;
  private final PoolMeter meter;
  private final CommandListener witness;

  /**
   * @param gate of a master; {@code null} if the node is read as a replica
   */
  NodeConnectionFactory(
      HostAndPort node,
      RunIdGate gate,
      MasterHistory history,
      LoginHistory logins,
      Supplier<JedisClientConfig> config,
      LiveConnections live,
      MonotonicClock clock,
      PoolMeter meter,
      CommandListener witness) {
    this.node = node;
    this.gate = gate;
    this.history = history;
    this.logins = logins;
    this.copies = new ReplicaSyncGate(history, clock);
    this.settings = config;
    this.live = live;
    this.forgotten = new ForgottenConnections(node, live, this::ping);
    this.clock = clock;
    this.meter = meter;
    this.witness = witness;
  }

  @Override
  public PooledObject<Connection> makeObject() {
    return new DefaultPooledObject<>(connect(false));
  }

  Connection connect(boolean selectable) {
    boolean interrupted = InterruptFlag.putAside();
    try {
      JedisClientConfig config = settings.get();
      NodeSocket socket = new NodeSocket(node, config, live);
      socket.selectable(selectable);
      return withNewTokens(opened(socket, config));
    } finally {
      InterruptFlag.restore(interrupted);
    }
  }

  /** The token manager hands each new token to the connections that it knows. */
  private Connection withNewTokens(Connection made) {
    AuthXManager tokens = settings.get().getAuthXManager();
    return tokens == null ? made : tokens.addConnection(made);
  }

  /** With a token that came while it was used. */
  private void logInAgain(Connection connection) {
    try {
      connection.reAuthenticate(); // does nothing without one
    } catch (JedisException e) {
      AuthXManager tokens = settings.get().getAuthXManager();
      if (tokens != null) {
        tokens.getListener().onConnectionAuthenticationError(e);
      }
      throw e;
    }
  }

  /** Sends {@code PING} on a new connection, and throws if that fails. */
  void ping(int millis, boolean atKnownAddress) {
    ping(
        DefaultJedisClientConfig.builder().from(settings.get()).timeoutMillis(millis).build(),
        atKnownAddress);
  }

  /** Works like {@link #ping(int, boolean)} with the timeouts of a pooled connection's check. */
  void ping() {
    JedisClientConfig config = settings.get();
    int check = live.checkMillis();
    ping(
        check == 0
            ? config
            : DefaultJedisClientConfig.builder().from(config).socketTimeoutMillis(check).build(),
        false);
  }

  private void ping(JedisClientConfig config, boolean atKnownAddress) {
    NodeSocket socket = new NodeSocket(node, config, live);
    socket.forProbe(atKnownAddress);
    NodeConnection connection = opened(socket, config);
    try {
      connection.witnessedBy(CommandListener.NOBODY);
      connection.ping();
    } finally {
      live.remove(connection);
      connection.cut();
    }
  }

  private NodeConnection opened(NodeSocket socket, JedisClientConfig config) {
    long askedAt = clock.nanos();
    NodeConnection made = NodeConnection.of(socket, live.era(), live.ends());

    made.timeouts().beginCheck();
    live.add(made);
    boolean ready = false;
    long begin = meter.begin();
    try {
      if (gate != null) {
        gate.admit(made, () -> made.open(config));
      } else {
        copies.admit(made, () -> made.open(config));
      }
      Progress.parse(made.server().knownReplication().text())
          .ifPresent(said -> reported(said, askedAt));
      logins.accepted();
      made.socket().becomeReady();
      made.openedAt(clock.nanos());
      made.witnessedBy(witness);
      meter.created(begin);
      ready = true;
      return made;
    } finally {
      if (!ready) {
        made.cut();
        live.remove(made);
      }
    }
  }

  /** Records the node's reply to {@code INFO replication}. */
  void reported(Progress said, long askedAt) {
    if (gate != null) {
      live.evidence().sawRole(said.kind() == Progress.Kind.MASTER, askedAt);
    }
    if (said.kind() == (gate == null ? Progress.Kind.IN_STEP : Progress.Kind.MASTER)) {
      history.saw(said.position(), askedAt);
    }
  }

  /**
   * Runs in the borrower's thread. Broken connections come back into the pool (see {@link
   * NodeConnectionPool}) and end here: the borrower goes on to the next one or dials, within its
   * own time.
   */
  @Override
  public void activateObject(PooledObject<Connection> pooled) throws StaleConnection {
    NodeConnection connection = (NodeConnection) pooled.getObject();
    boolean validatedNext = pooled.getState() == PooledObjectState.EVICTION; // one PING is enough
    if (!(validatedNext ? isCurrent(connection) : mayBeLent(connection, pooled))) {
      throw StaleConnection.INSTANCE;
    }
  }

  /**
   * Whether the connection can be trusted with a command that must not get lost.
   *
   * @param loans tells when whatever holds the connection was given back and lent
   */
  private boolean mayBeLent(NodeConnection connection, PooledObject<?> loans) {
    if (!isCurrent(connection)) {
      return false;
    }
    if (!forgotten.passes(connection)) {
      // The borrower fails its attempt. Commons Pool would try every idle connection of a slow
      // node.
      return connection.socket().hasTimedOut();
    }
    long idle = idleNanos(loans);
    int ends = idle < JUST_NANOS ? connection.endsKnown() : live.ends();
    return connection.endsKnown() == ends && !live.mayHaveClosed(idle) || check(connection, ends);
  }

  /**
   * Tests a doubtful connection. If it fails, all that are as old are discarded.
   *
   * @param ends {@link LiveConnections#ends()} before the check
   */
  boolean check(NodeConnection connection, int ends) {
    if (!answers(connection)) {
      live.checkFailed(connection);
      return false;
    }
    connection.outlived(ends);
    return true;
  }

  ForgottenConnections forgotten() {
    return forgotten;
  }

  /** Whether nothing has happened since it was opened that speaks against it. */
  boolean isCurrent(NodeConnection connection) {
    boolean admitted = gate == null || gate.admits(connection.server().knownProcess());
    return admitted && !connection.isBroken() && connection.era() == live.era();
  }

  /** Not by Jedis' own check, which logs a failure: a call would wait for the log. */
  private boolean answers(NodeConnection connection) {
    try {
      connection.timeouts().beginCheck();
      boolean there = connection.isConnected() && connection.ping();
      connection.timeouts().endCheck();
      return there;
    } catch (JedisException e) {
      return false;
    }
  }

  /** Very long if that is not known, as when the wall clock was set back. */
  private static long idleNanos(PooledObject<?> pooled) {
    Instant back = pooled.getLastReturnInstant();
    Instant again = pooled.getLastBorrowInstant();
    long seconds = again.getEpochSecond() - back.getEpochSecond();
    long nanos = seconds * 1_000_000_000 + again.getNano() - back.getNano();
    return nanos < 0 ? Long.MAX_VALUE : nanos;
  }

  /** Never throws: Commons Pool would answer by dialling in the returning thread. */
  @Override
  public void passivateObject(PooledObject<Connection> pooled) {
    if (((NodeConnection) pooled.getObject()).leftovers().hasSelected()) {
      ((NodeConnection) pooled.getObject()).spend();
    }
    rest(pooled);
  }

  /** As {@link #passivateObject}, for a holder that selects the database anew. */
  void rest(PooledObject<Connection> pooled) {
    NodeConnection connection = (NodeConnection) pooled.getObject();
    connection.checkedBy(null, false); // it knows what was written
    if (connection.isBroken()) {
      return;
    }
    if (connection.leftovers().isDirty()) {
      connection.spend();
      return;
    }
    try {
      logInAgain(connection);
    } catch (RuntimeException | Error e) {
      connection.cut();
    }
  }

  @Override
  public boolean validateObject(PooledObject<Connection> pooled) {
    NodeConnection connection = (NodeConnection) pooled.getObject();
    if (connection.isBroken() || connection.era() != live.era() || !connection.isConnected()) {
      return false;
    }
    try {
      connection.timeouts().beginIdleCheck();
      logInAgain(connection);
      boolean answered = connection.ping();
      connection.timeouts().endCheck();
      return answered;
    } catch (JedisException e) {
      log.debug("[{}] an idle connection does not answer", meter.name(), e);
      if (e instanceof JedisConnectionException
          && pooled.getState() == PooledObjectState.EVICTION) {
        live.checkFailed(connection);
      }
      return false;
    }
  }

  @Override
  public void destroyObject(PooledObject<Connection> pooled) {
    NodeConnection connection = (NodeConnection) pooled.getObject();
    live.remove(connection);
    connection.cut();
  }

  /** Thrown often and never shown: no stack. */
  private static final class StaleConnection extends Exception {
    private static final long serialVersionUID = 1L;
    static final StaleConnection INSTANCE = new StaleConnection();

    private StaleConnection() {
      super("stale", null, false, false);
    }
  }
}
