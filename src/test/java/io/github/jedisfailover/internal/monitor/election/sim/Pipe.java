package io.github.jedisfailover.internal.monitor.election.sim;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;

/** One direction of a TCP connection. A partition delays its messages, and keeps their order. */
final class Pipe {
  private static final long RETRANSMIT_MILLIS = 100;

  /** Nothing is delivered until this time. */
  long heldUntil;

  private final SimClock clock;
  private final Host from;
  private final Host to;
  private final Deque<Message> messages = new ArrayDeque<>();
  private boolean pumping;

  private record Message(long at, LongSupplier blockedUntil, Runnable delivery) {}

  Pipe(SimClock clock, Host from, Host to) {
    this.clock = clock;
    this.from = from;
    this.to = to;
  }

  void send(long delay, Runnable delivery) {
    send(delay, () -> 0, delivery);
  }

  void send(long delay, LongSupplier blockedUntil, Runnable delivery) {
    messages.add(new Message(clock.now + delay, blockedUntil, delivery));
    if (!pumping) {
      pumping = true;
      clock.after(delay, this::pump);
    }
  }

  void discard() {
    messages.clear();
  }

  private void pump() {
    while (!messages.isEmpty()) {
      Message first = messages.getFirst();
      long open = Math.max(from.reachesAt(to), Math.max(to.stoppedUntil, heldUntil));
      long wait =
          Math.max(open, Math.max(first.at(), first.blockedUntil().getAsLong())) - clock.now;
      if (wait > 0) {
        clock.after(Math.min(wait, RETRANSMIT_MILLIS), this::pump);
        return;
      }
      messages.remove().delivery().run();
    }
    pumping = false;
  }
}
