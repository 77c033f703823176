package io.github.jedisfailover.internal.client.pool.multiplex;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.pool.multiplex.SharedCall.State;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Waits;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol;

/**
 * While no processor is free, calls are held back and callers are woken late, but none is
 * forgotten.
 */
class BusyProcessorsIT {
  private static final long SECOND = 1_000_000_000;

  private final RedisServers servers = RedisServers.open();
  private final DaemonThreads threads = new DaemonThreads("busy");
  private final CallQueue queue = new CallQueue(new InFlightLimits(1, 1, 0), MonotonicClock.SYSTEM);
  private final AtomicLong nanos = new AtomicLong(SECOND);
  private Multiplexer transport;

  @BeforeEach
  void suspendYielding() throws IOException {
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
    SharedSocket socket = SharedConnectionTimeoutsIT.connect(servers.start(), threads);
    socket.connection().setSoTimeout(0);
    transport = new Multiplexer(queue, socket, clock, Thread.currentThread());
    nanos.set(0); // Yielding is suspended until the time at which the transport was created.
  }

  /** Reports a call that has waited as long as a hundred calls of a saturated connection. */
  private void saturate() {
    SharedCall call = new SharedCall(ping(), 32, false, 0);
    call.sentAt = -100 * SECOND;
    nanos.set(2 * SECOND);
    transport.answered(call);
    nanos.set(0);
  }

  @AfterEach
  void close() {
    servers.close();
    threads.close();
  }

  @Test
  void withoutSaturationACallDoesNotWaitForOthers() {
    offer(endlessPop(), false);
    SharedCall call = queue(ping(), false);
    Thread caller = Thread.currentThread();
    long waits = waitsOf(caller);

    transport.offered(call);

    assertThat(waitsOf(caller)).isEqualTo(waits);
    assertThat(call.state()).isEqualTo(State.SENT);
  }

  private static long waitsOf(Thread thread) {
    return ManagementFactory.getThreadMXBean().getThreadInfo(thread.getId()).getWaitedCount();
  }

  @Test
  void anAnsweredCallerIsWokenBeforeTheReaderBlocks() {
    saturate();
    CompletableFuture<SharedCall> created = new CompletableFuture<>();
    CompletableFuture<State> outcome = new CompletableFuture<>();
    threads.start(
        "asleep",
        () -> {
          SharedCall call = queue(ping(), false);
          created.complete(call);
          while (call.isOpen() && !Thread.interrupted()) {
            transport.sleep(call, 0);
          }
          outcome.complete(call.state());
        });
    await().until(() -> created.join().caller.getState() == Thread.State.WAITING);

    threads.start("reader", () -> transport.help(offer(endlessPop(), false)));

    assertThat(outcome).succeedsWithin(Waits.DEFAULT).isEqualTo(State.ANSWERED);
  }

  @Test
  void aHeldReadIsSentAlthoughAnEarlierWriteStaysQueued() {
    saturate();
    offer(endlessPop(), true);
    SharedCall write = offer(ping(), true);

    SharedCall read = offer(ping(), false);

    assertThat(write.state()).isEqualTo(State.QUEUED);
    assertThat(read.state()).isEqualTo(State.SENT);
  }

  @Test
  void oneTimerSendsAllHeldCalls() {
    saturate();
    offer(endlessPop(), false);
    Queue<SharedCall> calls = new ConcurrentLinkedQueue<>();

    for (int i = 0; i < 3; i++) {
      threads.start("held", () -> calls.add(offer(ping(), false)));
    }

    await().until(() -> calls.size() == 3 && queue.waiting() == 0);
    assertThat(calls).allMatch(call -> call.state() == State.SENT);
  }

  private SharedCall offer(CommandArguments command, boolean writes) {
    SharedCall call = queue(command, writes);
    transport.offered(call);
    return call;
  }

  private SharedCall queue(CommandArguments command, boolean writes) {
    SharedCall call = new SharedCall(command, 32, writes, 0);
    call.limit(1, 1, true);
    queue.offer(call);
    return call;
  }

  private static CommandArguments ping() {
    return new CommandArguments(Protocol.Command.PING);
  }

  private static CommandArguments endlessPop() {
    return new CommandArguments(Protocol.Command.BLPOP).key("empty").add(0);
  }
}
