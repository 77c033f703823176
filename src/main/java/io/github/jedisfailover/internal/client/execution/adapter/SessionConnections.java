package io.github.jedisfailover.internal.client.execution.adapter;

import io.github.jedisfailover.internal.client.execution.call.Attempt.Lender;
import io.github.jedisfailover.internal.client.execution.consistency.SessionState;
import io.github.jedisfailover.internal.client.pool.MasterLoans;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.ConnectionPool;
import redis.clients.jedis.providers.ConnectionProvider;

/**
 * Connections of the master for the transactions of a session. What is written on them cannot be
 * seen, so as long as one is lent the session reads from the master.
 */
public final class SessionConnections implements ConnectionProvider {
  private final RoutedConnections master;
  private final SessionState session;
  private final AtomicReference<ConnectionPool> loans = new AtomicReference<>();

  public SessionConnections(RoutedConnections master, SessionState session) {
    this.master = master;
    this.session = session;
  }

  @Override
  public NodeConnection getConnection() {
    ConnectionPool pool = loans.get();
    if (pool == null) {
      // Owns nothing and keeps nothing idle: one made in vain needs no end.
      loans.compareAndSet(null, loansOf(master::getConnection));
      pool = loans.get();
    }
    return (NodeConnection) pool.getResource(); // It passes on what the master lends.
  }

  /** Borrows for a transaction that began at the given time. */
  public NodeConnection getConnection(long start, Lender lender) {
    return lender == Lender.POOL
        ? getConnection()
        : (NodeConnection) loansOf(() -> master.getConnection(start, lender)).getResource();
  }

  private ConnectionPool loansOf(Supplier<Connection> source) {
    return new ConnectionPool(
        new MasterLoans(() -> lend(source), session::takeBack), MasterLoans.config());
  }

  private Connection lend(Supplier<Connection> source) {
    session.lend();
    boolean lent = false;
    try {
      Connection connection = source.get();
      lent = true;
      return connection;
    } finally {
      if (!lent) {
        session.takeBack();
      }
    }
  }

  @Override
  public Connection getConnection(CommandArguments arguments) {
    return getConnection();
  }

  @Override
  public Map<?, ?> getConnectionMap() {
    return master.getConnectionMap();
  }

  @Override
  public Map<?, ?> getPrimaryNodesConnectionMap() {
    return master.getPrimaryNodesConnectionMap();
  }

  /** The client closes what is lent. */
  @Override
  public void close() {}
}
