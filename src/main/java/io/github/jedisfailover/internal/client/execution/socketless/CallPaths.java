package io.github.jedisfailover.internal.client.execution.socketless;

import io.github.jedisfailover.internal.base.jedis.ClientCalls;
import io.github.jedisfailover.internal.client.execution.batch.BatchExecutor;
import io.github.jedisfailover.internal.client.execution.batch.Transactions;
import io.github.jedisfailover.internal.client.execution.call.CallContext;
import io.github.jedisfailover.internal.client.execution.stats.CallsInFlight;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.executors.CommandExecutor;

/**
 * The parts of a client, a view or a session that run the calls of Jedis' own types.
 *
 * @param master lends the connections of transactions and bound objects
 * @param protocol of all connections
 */
@NullMarked
public record CallPaths(
    CallContext context,
    CommandExecutor executor,
    BatchExecutor batches,
    Transactions transactions,
    Transactions.Master master,
    RedisProtocol protocol,
    CallsInFlight calls,
    BoundObjects bound,
    Borrowers borrowers,
    PoolAdvice advice) {

  /** Returns the calls for one pipeline, transaction or subscription of Jedis' own clients. */
  public ClientCalls ofJedis() {
    return new JedisClientCalls(this);
  }

  /** Returns the calls for one of Spring's connections over this client. */
  public ClientCalls ofSpring(UnifiedJedis client) {
    return new SpringConnectionCalls(this, client);
  }
}
