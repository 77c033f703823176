package io.github.jedisfailover.acceptance.durability;

import io.github.jedisfailover.testing.RedisNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisSocketFactory;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * A client that ignores failovers and stays on its master's side of every partition. It keeps
 * writing to that master and records the writes that a replica acknowledges.
 */
final class PinnedWriter {
  private static final long PACE_NANOS = 2_000_000;

  private PinnedWriter() {}

  static Thread start(RedisNode master, String key, Set<String> confirmed, AtomicBoolean ends) {
    Thread thread = new Thread(() -> write(master, key, confirmed, ends), "pinned-" + key);
    thread.setDaemon(true);
    thread.start();
    return thread;
  }

  private static void write(
      RedisNode master, String key, Set<String> confirmed, AtomicBoolean ends) {
    for (int life = 0; !ends.get(); life++) {
      try (Jedis jedis = connect(master)) {
        for (int turn = 0; !ends.get(); turn++) {
          String element = "pinned-" + life + "-" + turn;
          jedis.rpush(key, element);
          if (jedis.waitReplicas(1, 100) >= 1) {
            confirmed.add(element);
          }
          LockSupport.parkNanos(PACE_NANOS);
        }
      } catch (JedisException e) {
        LockSupport.parkNanos(PACE_NANOS); // The node was killed or demoted, or is unreachable.
      }
    }
  }

  private static Jedis connect(RedisNode master) {
    JedisSocketFactory near =
        () -> {
          Socket socket = new Socket();
          try {
            socket.bind(new InetSocketAddress(InetAddress.getByName(master.address().host()), 0));
            socket.connect(new InetSocketAddress(master.address().host(), master.port()), 500);
            socket.setSoTimeout(1_000);
            return socket;
          } catch (IOException e) {
            throw new JedisConnectionException(e);
          }
        };
    return new Jedis(new Connection(near, DefaultJedisClientConfig.builder().build()));
  }
}
