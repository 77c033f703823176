package io.github.jedisfailover.model;

import io.github.jedisfailover.testsupport.Threads;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;

/** A thread of the application that records its interrupts independently of its flag. */
final class Caller {
  private final Thread thread;
  private boolean interrupted;

  /**
   * An interrupt closes the socket on which a virtual thread waits, but not a platform thread's.
   */
  enum Kind {
    PLATFORM,
    VIRTUAL;

    /** Empty if this JVM has no such threads. */
    Optional<ThreadFactory> factory() {
      return this == VIRTUAL ? Threads.virtual() : Optional.of(Thread::new);
    }
  }

  /** Whether the thread was interrupted, and if so, whether its flag still shows that. */
  enum Interrupt {
    NONE,
    KEPT,
    LOST
  }

  /** Creates the thread without starting it. */
  Caller(Kind kind, String name, Consumer<Caller> task) {
    thread = kind.factory().orElseThrow().newThread(() -> task.accept(this));
    thread.setName("model-" + name);
    thread.setDaemon(true);
  }

  Thread thread() {
    return thread;
  }

  synchronized void interrupt() {
    interrupted = true;
    thread.interrupt();
  }

  /**
   * Clears the flag, so that an interrupt concerns one step. Only the thread itself may call this.
   */
  synchronized Interrupt takeInterrupt() {
    Interrupt flag = Thread.interrupted() ? Interrupt.KEPT : Interrupt.LOST;
    Interrupt result = interrupted ? flag : Interrupt.NONE;
    interrupted = false;
    return result;
  }
}
