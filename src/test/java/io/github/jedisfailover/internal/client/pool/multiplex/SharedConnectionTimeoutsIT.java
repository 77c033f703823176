package io.github.jedisfailover.internal.client.pool.multiplex;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.pool.connection.LiveConnections;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.pool.connection.NodeSocket;
import io.github.jedisfailover.internal.client.pool.connection.SharedNodeSocket;
import io.github.jedisfailover.internal.client.pool.socket.TimeoutWatch;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.Protocol;

class SharedConnectionTimeoutsIT {
  /** A reply that arrives at its deadline leaves a closed socket, although no call has failed. */
  @Test
  void divertsAWriteAfterATimeoutThatNoCallNoticed() throws IOException {
    try (RedisServers servers = RedisServers.open();
        DaemonThreads threads = new DaemonThreads("closed")) {
      SharedSocket socket = connect(servers.start(), threads);
      SharedConnection shared =
          new SharedConnection(
              socket, new InFlightLimits(8, 1, 0), MonotonicClock.SYSTEM, (calls, nanos) -> {});
      assertThat(shared.run(increment())).isEqualTo(SharedCall.State.ANSWERED);

      socket.connection().setSoTimeout(1);
      assertThatThrownBy(() -> socket.input().read()).isInstanceOf(SocketTimeoutException.class);

      assertThat(shared.run(increment())).isEqualTo(SharedCall.State.DIVERTED);
    }
  }

  @Test
  void waitsForAReplyThroughTwoPauses() throws IOException {
    try (RedisServers servers = RedisServers.open();
        DaemonThreads threads = new DaemonThreads("paused")) {
      SharedCall call = increment();
      call.limit(1, 1, false);
      AtomicReference<SharedConnection> shared = new AtomicReference<>();
      AtomicInteger pauses = new AtomicInteger();
      // The caller always wakes a second late. The reply is read when it wakes the third time.
      MonotonicClock clock =
          new MonotonicClock() {
            @Override
            public Instant wallNow() {
              return Instant.EPOCH;
            }

            @Override
            public long nanos() {
              if (call.state() == SharedCall.State.SENT && pauses.incrementAndGet() == 3) {
                shared.get().seal();
                shared.get().serve();
              }
              return TimeUnit.SECONDS.toNanos(pauses.get());
            }
          };
      SharedSocket socket = connect(servers.start(), threads);
      shared.set(
          new SharedConnection(socket, new InFlightLimits(8, 1, 0), clock, (calls, nanos) -> {}));

      assertThat(shared.get().run(call)).isEqualTo(SharedCall.State.ANSWERED);
      assertThat(call.reply()).isEqualTo(1L);
    }
  }

  static SharedSocket connect(RedisNode node, DaemonThreads threads) {
    TimeoutWatch timeouts = new TimeoutWatch();
    timeouts.start(threads);
    LiveConnections live = new LiveConnections(null, timeouts, MonotonicClock.SYSTEM);
    JedisClientConfig config = DefaultJedisClientConfig.builder().timeoutMillis(60_000).build();
    NodeSocket socket = new NodeSocket(HostAndPort.from(node.address().toString()), config, live);
    NodeConnection connection = NodeConnection.of(socket, 0, 0);
    connection.open(config);
    return new SharedNodeSocket(connection, live);
  }

  private static SharedCall increment() {
    long now = MonotonicClock.SYSTEM.nanos();
    long deadline = now + TimeUnit.MINUTES.toNanos(1);
    SharedCall call =
        new SharedCall(new CommandArguments(Protocol.Command.INCR).key("n"), 32, true, now);
    call.limit(deadline, deadline, true);
    return call;
  }
}
