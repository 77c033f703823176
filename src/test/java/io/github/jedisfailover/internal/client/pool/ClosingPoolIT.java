package io.github.jedisfailover.internal.client.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.acceptance.fixture.SharedGroup;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.testsupport.Waits;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.locks.Lock;
import org.apache.commons.pool2.impl.GenericObjectPool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Connection;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.util.Pool;

/** A failover closes a pool while its consumers return their connections. */
class ClosingPoolIT {
  @RegisterExtension static final SharedGroup GROUP = new SharedGroup(2);

  @Test
  void callersThatReturnConnectionsWhileThePoolClosesDoNotDeadlock() throws Exception {
    // A fair lock makes the callers advance in step, so that each finds the connection of another.
    try (FaultStage stage = new FaultStage(GROUP);
        RedisFailoverClient redis = stage.client(b -> b.settings(Map.of("pool.fairness", true)))) {
      List<NodeConnection> borrowed = new ArrayList<>();
      for (int i = 0; i < 8; i++) {
        borrowed.add((NodeConnection) redis.as(RedisClient.class).getPool().getResource());
      }
      Pool<Connection> pool = borrowed.get(0).home();
      List<Future<?>> calls = new ArrayList<>();
      Lock idle = lockOfIdleConnections(pool);
      idle.lock(); // It stops each caller between Commons Pool's two checks for a closed pool.
      try {
        borrowed.forEach(connection -> calls.add(stage.callers.submit(connection::goHome)));
        stage.callers.stayBlocked(calls.toArray(Future<?>[]::new));
        Future<?> closing = stage.callers.submit(pool::close);
        stage.callers.stayBlocked(closing);
        calls.add(closing);
      } finally {
        idle.unlock();
      }
      for (Future<?> call : calls) {
        Waits.resultOf(call);
      }
      assertThat(pool.getDestroyedCount()).isEqualTo(pool.getCreatedCount());
    }
  }

  private static Lock lockOfIdleConnections(Pool<Connection> pool) throws Exception {
    Field idle = GenericObjectPool.class.getDeclaredField("idleObjects");
    idle.setAccessible(true);
    Field lock = idle.getType().getDeclaredField("lock");
    lock.setAccessible(true);
    return (Lock) lock.get(idle.get(pool));
  }
}
