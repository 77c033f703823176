package io.github.jedisfailover.internal.base.startup;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import org.jspecify.annotations.NullMarked;

/**
 * Tells whether a starting client waits for its own threads rather than for a server. A busy host
 * wakes sleeping threads punctually, and starves only those that compute.
 */
@NullMarked
public final class StartingThreads {
  private final ThreadMXBean jvm = ManagementFactory.getThreadMXBean();
  private final String prefix;
  private long newestOtherId;

  /** Ignores the threads that exist already, because another client may have the same name. */
  public StartingThreads(String client) {
    prefix = "ha-" + client + "-";
    for (long id : ids()) {
      newestOtherId = Math.max(newestOtherId, id);
    }
  }

  /** A thread that waits for a socket or for DNS is runnable too, but in native code. */
  public boolean needCpu() {
    for (long id : ids()) {
      ThreadInfo thread = id > newestOtherId ? jvm.getThreadInfo(id) : null;
      if (thread != null
          && thread.getThreadName().startsWith(prefix)
          && thread.getThreadState() == Thread.State.RUNNABLE
          && !thread.isInNative()) {
        return true;
      }
    }
    return false;
  }

  private long[] ids() {
    try {
      return jvm.getAllThreadIds();
    } catch (SecurityException e) {
      return new long[0];
    }
  }
}
