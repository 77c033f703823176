package io.github.jedisfailover.internal.client.pool;

import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.commons.pool2.PooledObject;
import org.apache.commons.pool2.impl.DefaultPooledObject;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Connections of one node that are not kept in its pool, because whoever asks for them has a pool
 * of its own. They are cut with the node's pool, also while nobody uses them. Thread-safe.
 */
public final class NodeDialler {
  private final NodePool owner;
  private final NodeConnectionFactory factory;
  private final AtomicInteger open = new AtomicInteger();

  NodeDialler(NodePool owner, NodeConnectionFactory factory) {
    this.owner = owner;
    this.factory = factory;
  }

  /** How many were made and not ended. */
  int open() {
    return open.get();
  }

  /**
   * A new connection, logged in. {@link #end} ends it.
   *
   * @throws io.github.jedisfailover.internal.client.pool.connection.LeaseFailedException if there
   *     is none: nothing was sent
   * @throws JedisException if interrupted; the flag stays set
   */
  public NodeConnection dial() {
    return dial(false);
  }

  NodeConnection dial(boolean selectable) {
    owner.refuseIfRetired();
    open.incrementAndGet(); // before: one that is being connected counts too
    boolean connected = false;
    try {
      NodeConnection made = (NodeConnection) factory.connect(selectable);
      connected = true;
      return made;
    } catch (Exception e) {
      throw owner.explained(e);
    } finally {
      if (!connected) {
        open.decrementAndGet();
      }
    }
  }

  /**
   * Whether a connection that was idle may be used: it works as far as can be known without asking,
   * and its node has not lost the role it was made for.
   *
   * @param loans tells when whatever holds the connection was given back and lent
   */
  public boolean mayBeLent(NodeConnection connection, PooledObject<?> loans) {
    return !owner.isRetired() && connection.isConnected() && factory.mayBeLent(connection, loans);
  }

  /** Asks the node. */
  public boolean answers(NodeConnection connection) {
    return !owner.isRetired() && factory.validateObject(new DefaultPooledObject<>(connection));
  }

  /**
   * Goes back to rest; renews its credentials if they changed. One that its holder has logged in,
   * subscribed or left in a transaction is closed. Never throws.
   */
  public void rest(NodeConnection connection) {
    factory.rest(new DefaultPooledObject<>(connection));
  }

  /** Closes it. Once per connection. */
  public void end(NodeConnection connection) {
    factory.destroyObject(new DefaultPooledObject<>(connection));
    open.decrementAndGet();
  }
}
