package io.github.jedisfailover.internal.client.pool.multiplex;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.pool.multiplex.SharedCall.State;
import io.github.jedisfailover.testing.RedisServers;
import java.io.IOException;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol;

/** A connection that is not saturated holds a call back only if the server is late. */
class OrdinaryLoadIT {
  private final RedisServers servers = RedisServers.open();
  private final DaemonThreads threads = new DaemonThreads("ordinary");
  private final AtomicLong nanos = new AtomicLong();
  private CallQueue queue;
  private Multiplexer transport;

  @BeforeEach
  void connect() throws IOException {
    MonotonicClock clock =
        new MonotonicClock() {
          @Override
          public Instant wallNow() {
            return Instant.EPOCH;
          }

          @Override
          public long nanos() {
            return nanos.get();
          }
        };
    queue = new CallQueue(new InFlightLimits(8, 8, 0), clock);
    SharedSocket socket = SharedConnectionTimeoutsIT.connect(servers.start(), threads);
    transport = new Multiplexer(queue, socket, clock, Thread.currentThread());
  }

  @AfterEach
  void close() {
    servers.close();
    threads.close();
  }

  @ParameterizedTest(name = "{1} behind a {0} that was sent {2} microseconds ago is {3}")
  @CsvSource({
    "write, write, 900, SENT",
    "write, write, 1100, QUEUED",
    "write, read, 1100, SENT",
    "collection, collection, 900, SENT",
    "collection, collection, 1100, QUEUED",
    "read, read, 50000, SENT"
  })
  void jitterIsNoLateness(String first, String second, long micros, State expected) {
    SharedCall answered = offer("read");
    nanos.incrementAndGet();
    transport.help(answered);
    offer(first);
    nanos.addAndGet(micros * 1_000);

    assertThat(offer(second).state()).isEqualTo(expected);
  }

  /** At a start, all threads call at once. Each read that times out would run twice. */
  @Test
  void aNewConnectionAwaitsItsFirstReply() {
    offer("collection");
    nanos.addAndGet(100_000);

    assertThat(offer("collection").state()).isEqualTo(State.QUEUED);
  }

  private SharedCall offer(String kind) {
    SharedCall call =
        new SharedCall(new CommandArguments(Protocol.Command.PING), 32, "write".equals(kind), 0);
    if ("collection".equals(kind)) {
      call.markCostly();
    }
    call.limit(Long.MAX_VALUE, Long.MAX_VALUE, true);
    queue.offer(call);
    transport.offered(call);
    return call;
  }
}
