package io.github.jedisfailover.internal.client.pool.multiplex;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.pool.multiplex.SharedCall.State;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jetbrains.lincheck.Lincheck;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol;

/**
 * Uses Lincheck to interleave callers, the writer, the reader and the thread that closes the
 * connection. Set {@code -Dschedules=10000} to explore more schedules.
 */
@Tag("slow")
class CallQueueRaceTest {
  private static final int SCHEDULES = Integer.getInteger("schedules", 300);
  private static final CommandArguments ANY = new CommandArguments(Protocol.Command.PING);
  private static final RuntimeException BROKEN = new IllegalStateException("broken");

  /** A queue, two writes, and a server that answers each call with the call itself. */
  private static final class Race {
    final CallQueue queue = new CallQueue(new InFlightLimits(2, 1, 0), MonotonicClock.SYSTEM);
    final SharedCall one = new SharedCall(ANY, 10, true, 0);
    final SharedCall two = new SharedCall(ANY, 10, true, 0);
    final List<SharedCall> wire = new ArrayList<>();

    void write() {
      for (SharedCall call = queue.take(); call != null; call = queue.take()) {
        wire.add(call);
      }
    }

    void read() {
      for (SharedCall reply : wire) {
        SharedCall call = queue.oldestSent();
        if (call != null) {
          call.replied(reply);
          queue.answered();
        }
      }
    }

    void assertEnded(SharedCall call) {
      check(!call.isOpen(), "its caller hangs");
      boolean undone = call.state() == State.DIVERTED || call.state() == State.WITHDRAWN;
      check(!undone || !wire.contains(call), "it was sent, and would be again");
      check(call.state() != State.ANSWERED || call.reply() == call, "the reply of another");
    }
  }

  /** Avoids AssertJ, because Lincheck would explore its code too. */
  private static void check(boolean holds, String otherwise) {
    if (!holds) {
      throw new AssertionError(otherwise);
    }
  }

  private static void explore(Consumer<Race> scene) {
    Lincheck.runConcurrentTest(SCHEDULES, () -> scene.accept(new Race()));
  }

  private static void atOnce(Runnable... parts) {
    List<Thread> threads = new ArrayList<>();
    for (Runnable part : parts) {
      threads.add(new Thread(part));
    }
    threads.forEach(Thread::start);
    try {
      for (Thread thread : threads) {
        thread.join();
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void aCallOfferedWhileTheQueueIsBeingSealedDoesNotHang() {
    explore(
        r -> {
          atOnce(() -> r.queue.offer(r.one), r.queue::seal);
          r.assertEnded(r.one);
          check(r.queue.isOver(), "it never closes");
        });
  }

  @Test
  void aConnectionFailureEndsEveryCallAndDivertsNoneThatWasSent() {
    explore(
        r -> {
          r.queue.offer(r.one);
          atOnce(r::write, () -> r.queue.fail(BROKEN), () -> r.queue.offer(r.two));
          r.assertEnded(r.one);
          r.assertEnded(r.two);
        });
  }

  @Test
  void aWithdrawnCallIsNotSentAndDoesNotMisalignReplies() {
    explore(
        r -> {
          r.queue.offer(r.one);
          r.queue.offer(r.two);
          AtomicBoolean withdrawn = new AtomicBoolean();
          atOnce(r::write, () -> withdrawn.set(r.one.change(State.QUEUED, State.WITHDRAWN)));
          r.read();
          check(withdrawn.get() != r.wire.contains(r.one), "sent and withdrawn, or neither");
          r.assertEnded(r.one);
          r.assertEnded(r.two);
          check(r.queue.isEmpty(), "something is still counted");
        });
  }

  @Test
  void aConnectionFailureDuringAReadDoesNotMisalignReplies() {
    explore(
        r -> {
          r.queue.offer(r.one);
          r.queue.offer(r.two);
          r.write();
          atOnce(r::read, () -> r.queue.fail(BROKEN));
          r.assertEnded(r.one);
          r.assertEnded(r.two);
        });
  }

  @Test
  void abandoningACallDuringAConnectionFailureDoesNotMisalignReplies() {
    explore(
        r -> {
          r.queue.offer(r.one);
          r.queue.offer(r.two);
          r.write();
          AtomicInteger unsettled = new AtomicInteger();
          atOnce(
              r::read,
              () -> r.queue.fail(BROKEN),
              () -> {
                if (r.one.leave()) {
                  unsettled.incrementAndGet();
                  r.one.whenSettled(unsettled::decrementAndGet);
                }
              });
          r.assertEnded(r.one);
          r.assertEnded(r.two);
          check(unsettled.get() == 0, "not settled, or twice");
        });
  }

  @Test
  void aSealedQueueDoesNotCloseWhileACallIsBeingSent() {
    explore(
        r -> {
          r.queue.offer(r.one);
          AtomicBoolean over = new AtomicBoolean();
          atOnce(
              r::write,
              () -> {
                r.queue.seal();
                over.set(r.queue.isOver());
              });
          check(!over.get() || r.wire.isEmpty(), "closed before its reply");
        });
  }
}
