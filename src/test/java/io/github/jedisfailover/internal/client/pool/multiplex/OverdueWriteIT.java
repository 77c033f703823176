package io.github.jedisfailover.internal.client.pool.multiplex;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.pool.multiplex.SharedCall.State;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol;

/** After a JVM pause, the thread that sends can resume before the caller of an overdue write. */
class OverdueWriteIT {
  private static final long HOUR = TimeUnit.HOURS.toNanos(1);

  private final MonotonicClock clock = MonotonicClock.SYSTEM;

  @Test
  void theSenderWithdrawsOnlyTheDurableWriteThatIsOverdue() throws IOException {
    try (RedisServers servers = RedisServers.open();
        DaemonThreads threads = new DaemonThreads("overdue")) {
      RedisNode node = servers.start();
      SharedSocket socket = SharedConnectionTimeoutsIT.connect(node, threads);
      CallQueue queue = new CallQueue(new InFlightLimits(8, 1, 0), clock);
      Thread self = Thread.currentThread();
      Multiplexer transport = new Multiplexer(queue, socket, clock, self);
      SharedCall overdue = increment(1, 0);
      SharedCall inTime = increment(10, HOUR);
      SharedCall notDurable = increment(100, 0);
      overdue.withdrawIfLate();
      inTime.withdrawIfLate();
      queue.offer(overdue);
      queue.offer(inTime);
      queue.offer(notDurable);

      transport.offered(notDurable);
      while (!queue.isEmpty() && !queue.isOver()) {
        transport.work();
      }

      assertThat(overdue.state()).isEqualTo(State.WITHDRAWN);
      assertThat(inTime.reply()).isEqualTo(10L);
      assertThat(notDurable.reply()).isEqualTo(110L);
    }
  }

  private SharedCall increment(int amount, long limit) {
    long now = clock.nanos();
    SharedCall call =
        new SharedCall(
            new CommandArguments(Protocol.Command.INCRBY).key("n").add(amount), 32, true, now);
    call.limit(now + limit, now + HOUR, true);
    return call;
  }
}
