package io.github.jedisfailover.internal.base.startup;

import io.github.jedisfailover.internal.base.runtime.VirtualThreads;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The thread that builds a client, with the class and the locks for which others may wait. */
@NullMarked
final class BuildingThread {
  /** A chain of lock owners can be a cycle. */
  private static final int MAX_OWNERS = 4;

  private final Thread thread = Thread.currentThread();

  boolean isCurrent() {
    return Thread.currentThread() == thread;
  }

  /** Returns the class whose static initializer the current thread runs. */
  static Optional<String> initializedClass() {
    return StackWalker.getInstance()
        .walk(frames -> frames.filter(f -> "<clinit>".equals(f.getMethodName())).findFirst())
        .map(StackWalker.StackFrame::getClassName);
  }

  /** Whether the other thread waits for a lock that this one holds. */
  boolean blocks(Thread other) {
    if (!VirtualThreads.is(thread)) {
      return blocks(info(other.getId(), false));
    }
    // The JVM does not report a virtual thread as the owner of a lock.
    Object lock = LockSupport.getBlocker(other);
    return other.getState() == Thread.State.BLOCKED
        || lock != null && lock.getClass().getName().contains(".Reentrant");
  }

  /** Also recognizes a wait through the locks of further threads. */
  boolean blocks(@Nullable ThreadInfo other) {
    ThreadInfo waiter = other;
    for (int i = 0; i < MAX_OWNERS && waiter != null && waiter.getLockOwnerId() > 0; i++) {
      if (waiter.getLockOwnerId() == thread.getId()) {
        return true;
      }
      waiter = info(waiter.getLockOwnerId(), false);
    }
    return false;
  }

  /** Searches the heap for locks, so it must not be polled. */
  static boolean holdsLock(Thread other) {
    ThreadInfo info = other.isAlive() ? info(other.getId(), true) : null;
    return info != null
        && info.getLockedMonitors().length + info.getLockedSynchronizers().length > 0;
  }

  private static @Nullable ThreadInfo info(long id, boolean withLocks) {
    try {
      return ManagementFactory.getThreadMXBean()
          .getThreadInfo(new long[] {id}, withLocks, withLocks)[0];
    } catch (SecurityException | UnsupportedOperationException e) {
      return null;
    }
  }
}
