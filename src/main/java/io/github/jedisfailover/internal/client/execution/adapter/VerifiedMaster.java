package io.github.jedisfailover.internal.client.execution.adapter;

import io.github.jedisfailover.internal.base.connection.Dialer;
import io.github.jedisfailover.internal.base.connection.TlsLayer;
import io.github.jedisfailover.internal.base.jedis.AdmittedMaster;
import io.github.jedisfailover.internal.base.jedis.DriverWrites;
import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.client.execution.durability.CallScope;
import io.github.jedisfailover.internal.client.execution.durability.DurableDriverWrites;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.internal.client.pool.connection.LeaseFailedException;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * The process that a new connection of the master's pool has reached, and that has therefore passed
 * the pool's checks.
 *
 * @param runId empty if the user may not run {@code INFO}
 */
@NullMarked
record VerifiedMaster(
    CallScope context, NodePool pool, InetSocketAddress socketAddress, String runId)
    implements AdmittedMaster {

  /** Opens a connection and closes it again. It fails as borrowing from the pool does. */
  static AdmittedMaster of(CallScope context, NodePool pool) {
    NodeConnection connection = pool.dialler().dial();
    try {
      if (pool.isDemoted()) {
        pool.requireMaster(connection);
      }
      return new VerifiedMaster(
          context, pool, connection.socket().remoteAddress(), runIdOf(connection, pool));
    } finally {
      pool.dialler().end(connection);
    }
  }

  private static String runIdOf(NodeConnection connection, NodePool pool) {
    try {
      return connection.server().process("");
    } catch (JedisConnectionException e) {
      throw new LeaseFailedException(
          LeaseFailedException.Reason.CONNECT, "Cannot connect to " + pool.address(), e);
    }
  }

  @Override
  public boolean isDescribedBy(String info) {
    return runId.equals(NodeInfo.parse(info).runId());
  }

  @Override
  public boolean isCurrent() {
    return !pool.isRetired() && !pool.isDemoted() && pool.admits(runId);
  }

  @Override
  public DriverWrites writes() {
    return new DurableDriverWrites(context, pool, this);
  }

  @Override
  public Optional<SSLEngine> newTlsEngine(JedisClientConfig config)
      throws IOException, GeneralSecurityException {
    return TlsLayer.isAskedFor(config)
        ? Optional.of(TlsLayer.engine(Dialer.target(pool.address(), config), config))
        : Optional.empty();
  }
}
