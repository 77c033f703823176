package io.github.jedisfailover.internal.client.pool;

import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.commons.pool2.DestroyMode;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;
import redis.clients.jedis.Connection;
import redis.clients.jedis.ConnectionPool;

/**
 * The Jedis pool of one node. Differs in what happens to a broken connection: Commons Pool replaces
 * it in the thread that gives it back, which against a frozen node costs that thread a second
 * time-out and may throw over the real outcome (POOL-424). Here it goes back like any other, with
 * its socket closed, and the next borrower discards it and dials for itself.
 *
 * <p>The constructor is the one that takes a factory: the others would attach the pool to the
 * shared token manager, which {@code close()} then stops for everybody.
 */
final class NodeConnectionPool extends ConnectionPool {
  private static final Log log = Log.of(NodeConnectionPool.class);
  private final NodePool owner;
  private final Map<Connection, Runnable> extras = new ConcurrentHashMap<>();

  NodeConnectionPool(
      NodePool owner, NodeConnectionFactory factory, GenericObjectPoolConfig<Connection> config) {
    super(factory, config);
    this.owner = owner;
  }

  /** For users of {@code getConnectionMap()}: the same failures as {@link NodePool#borrow}. */
  @Override
  public Connection getResource() {
    return owner.borrow();
  }

  NodePool owner() {
    return owner;
  }

  Connection take(Duration maxWait) throws Exception {
    return handedOut(borrowObject(maxWait));
  }

  /** Lends a connection that the pool does not own. The action replaces its return. */
  void lendExtra(Connection connection, Runnable onReturn) {
    extras.put(handedOut(connection), onReturn);
  }

  private Connection handedOut(Connection connection) {
    connection.setHandlingPool(this);
    ((NodeConnection) connection).lentBy(this);
    return connection;
  }

  @Override
  public int getNumWaiters() {
    return super.getNumWaiters() + (owner == null ? 0 : owner.waiting()); // JMX asks early
  }

  @Override
  public void returnResource(Connection connection) {
    giveBack(connection);
  }

  @Override
  public void returnBrokenResource(Connection connection) {
    if (connection != null) {
      ((NodeConnection) connection).cut();
      giveBack(connection);
    }
  }

  /** Never throws: the caller's result or failure stands. */
  private void giveBack(Connection connection) {
    if (connection == null) {
      return;
    }
    Runnable onReturn = extras.remove(connection);
    if (onReturn != null) {
      onReturn.run();
      return;
    }
    try {
      returnObject(connection);
    } catch (RuntimeException e) {
      log.debug("[{}] cannot return a connection to the pool", owner, e);
    } catch (OutOfMemoryError e) {
      owner.markDamaged();
    }
  }

  @Override
  public void returnObject(Connection connection) {
    boolean lent = isBack(connection);
    boolean consumer = lent && ((NodeConnection) connection).endBlocking();
    try {
      super.returnObject(connection);
      if (isClosed()) {
        super.clear();
      }
    } finally {
      if (lent) {
        owner.isBack(consumer);
        owner.announceReturn(connection);
      }
    }
  }

  /**
   * If the pool closes during a return, Commons Pool 2.13 calls this with the lock of the returned
   * connection, so two returning threads can deadlock. A closed pool is therefore cleared
   * afterwards.
   */
  @Override
  public void clear() {
    if (!isClosed()) {
      super.clear();
    }
  }

  @Override
  public void destroy() {
    super.destroy();
    super.clear();
  }

  /** Also called by Commons Pool for what it takes for abandoned. */
  @Override
  public void invalidateObject(Connection connection, DestroyMode mode) throws Exception {
    boolean lent = isBack(connection);
    boolean consumer = lent && ((NodeConnection) connection).endBlocking();
    try {
      super.invalidateObject(connection, mode);
    } finally {
      if (lent) {
        owner.isBack(consumer);
      }
    }
  }

  /** To be asked before the next borrower can have it. */
  private boolean isBack(Connection connection) {
    boolean back = connection instanceof NodeConnection known && known.isBack();
    if (back) {
      owner.longReads().end(connection, true);
      owner.meter().back((NodeConnection) connection);
    }
    return back;
  }
}
