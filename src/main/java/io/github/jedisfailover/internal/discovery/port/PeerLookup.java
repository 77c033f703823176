package io.github.jedisfailover.internal.discovery.port;

import io.github.jedisfailover.config.ListenerTls;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.connection.InstanceFields;
import io.github.jedisfailover.internal.base.connection.KeptConnection;
import io.github.jedisfailover.internal.base.connection.LinkConfig;
import io.github.jedisfailover.internal.base.connection.SentinelQueries;
import io.github.jedisfailover.internal.base.connection.VoterLogin;
import io.github.jedisfailover.internal.base.runtime.ClosableGate;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.text.Parsed;
import io.github.jedisfailover.internal.base.text.ProtocolText;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Queries another port while lookups wait at this one. Their clients would otherwise wait at a port
 * that cannot reach the nodes, although their next address has a master. Thread-safe.
 */
@NullMarked
final class PeerLookup implements AutoCloseable {
  private static final Log log = Log.of(PeerLookup.class);
  private static final int TIMEOUT_MILLIS = 2_000;
  private static final long RETRY_MILLIS = 100;

  /** A load balancer may have chosen this port itself, or another one without a master. */
  private static final int MISSES_PER_CONNECTION = 10;

  private final NodeAddress peer;
  private final String group;
  private final KeptConnection connection;
  private final ClosableGate gate = new ClosableGate();
  private boolean wanted; // Guarded by the gate.
  private volatile Result last = new Result(Long.MIN_VALUE, Optional.empty());

  private record Result(long askedMillis, Optional<Master> master) {}

  /** A master that the peer has checked itself. */
  record Master(NodeAddress address, long epoch) {}

  PeerLookup(NodeAddress peer, String group, JedisClientConfig login, String portId) {
    this.peer = peer;
    this.group = group;
    String name = LinkConfig.clientName(portId, "port");
    connection =
        new KeptConnection(peer, new LinkConfig(login, name, TIMEOUT_MILLIS, TIMEOUT_MILLIS));
  }

  /**
   * Assumes that the peer has this port's password and protocol. Its certificate is verified like
   * those of the nodes, or with the listener's trust store if the nodes use no TLS.
   */
  @SuppressWarnings("deprecation") // An application may still configure TLS with a socket factory.
  static JedisClientConfig login(NodeAddress peer, MonitorConfig config, JedisClientConfig nodes) {
    DefaultJedisClientConfig.Builder login = VoterLogin.of(config);
    int own = config.sentinelPort().orElseThrow().port();
    ListenerTls tls = config.listener().tls().orElse(null);
    if (tls == null || tls.port() != own && peer.port() == own) {
      return login.build();
    }
    return nodes.isSsl() || nodes.getSslOptions() != null
        ? login
            .ssl(true)
            .sslSocketFactory(nodes.getSslSocketFactory())
            .sslOptions(nodes.getSslOptions())
            .build()
        : login.ssl(true).sslSocketFactory(tls.context().getSocketFactory()).build();
  }

  /** Returns the master from a query that began at that time or later, or else requests a query. */
  Optional<Master> masterSince(long millis) {
    Result result = last;
    Optional<Master> master = result.master().filter(any -> result.askedMillis() >= millis);
    if (master.isEmpty()) {
      gate.change(() -> wanted = true);
    }
    return master;
  }

  /** Sends the requested queries until this is closed. */
  void run() {
    try {
      long misses = 0;
      while (gate.take(() -> wanted, this::begin).isPresent()) {
        last = new Result(MonotonicClock.SYSTEM.millis(), ask());
        if (last.master().isEmpty()) {
          misses++;
          if (misses % MISSES_PER_CONNECTION == 0) {
            connection.release();
          }
          gate.pause(RETRY_MILLIS);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean begin() {
    wanted = false;
    return true;
  }

  private Optional<Master> ask() {
    try {
      return connection.ask(this::confirmedMaster);
    } catch (JedisException e) {
      log.debug("The Sentinel port cannot query its peer {}: {}", peer, Connections.reason(e));
      return Optional.empty();
    }
  }

  /** For {@code SENTINEL MASTER}, a port neither waits for a failover nor queries its peers. */
  private Optional<Master> confirmedMaster(Connection open) {
    InstanceFields master = new InstanceFields(SentinelQueries.ask(open, group, "MASTER"));
    long epoch = Parsed.number(master.get("config-epoch", "")).orElse(0L);
    return master
        .address()
        .filter(any -> !master.hasFlag("s_down") && isPort(open))
        .map(address -> new Master(address, epoch));
  }

  /** During a migration, a peer may still be a Sentinel, which names a master without a check. */
  private static boolean isPort(Connection open) {
    open.sendCommand(Command.SENTINEL, "EPOCH");
    return open.getMany(1).get(0) instanceof JedisException refusal
        && String.valueOf(refusal.getMessage()).startsWith(ProtocolText.SENTINEL_PORT);
  }

  @Override
  public void close() {
    gate.close();
    connection.cut();
  }
}
