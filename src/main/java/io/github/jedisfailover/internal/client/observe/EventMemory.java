package io.github.jedisfailover.internal.client.observe;

import io.github.jedisfailover.event.FailoverEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/** The last events of a client. Thread-safe. */
final class EventMemory {
  private static final int MOST = 50;

  private final ReentrantLock lock = new ReentrantLock();
  private final Deque<FailoverEvent> events = new ArrayDeque<>();
  private FailoverEvent.WritesResumed lastWait; // null before the first

  void add(FailoverEvent event) {
    lock.lock();
    try {
      if (events.size() == MOST) {
        events.removeFirst();
      }
      events.addLast(event);
      lastWait = event instanceof FailoverEvent.WritesResumed resumed ? resumed : lastWait;
    } finally {
      lock.unlock();
    }
  }

  /** The end of the last time in which writes had to wait for a master. */
  Optional<FailoverEvent.WritesResumed> lastWait() {
    lock.lock();
    try {
      return Optional.ofNullable(lastWait);
    } finally {
      lock.unlock();
    }
  }

  /** Oldest first. */
  List<FailoverEvent> all() {
    lock.lock();
    try {
      return new ArrayList<>(events);
    } finally {
      lock.unlock();
    }
  }
}
