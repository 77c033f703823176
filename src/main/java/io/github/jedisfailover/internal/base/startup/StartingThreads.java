package io.github.jedisfailover.internal.base.startup;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Tells whether a starting client waits for its own threads rather than for a server. A busy host
 * wakes sleeping threads punctually, and starves only those that compute. Only the building thread
 * uses it.
 */
@NullMarked
public final class StartingThreads {
  /**
   * A thread that waits for a class is runnable too. Unlike a starved thread, it uses no CPU at all
   * during this many checks.
   */
  private static final int STUCK_CHECKS = 50;

  private final BuildingThread builder = new BuildingThread();
  private final Optional<String> initializedClass = BuildingThread.initializedClass();
  private final Map<Long, Progress> progress = new HashMap<>();
  private final ThreadMXBean jvm = ManagementFactory.getThreadMXBean();
  private final String prefix;
  private long newestOtherId;

  private record Progress(long cpuNanos, int idleChecks) {}

  /** Ignores the threads that exist already, because another client may have the same name. */
  public StartingThreads(String client) {
    prefix = "ha-" + client + "-";
    for (long id : ids()) {
      newestOtherId = Math.max(newestOtherId, id);
    }
  }

  /** A thread that waits for a socket or for DNS is runnable too, but in native code. */
  public boolean needCpu() {
    List<ThreadInfo> threads = threads(0);
    if (initializedClass.isPresent() && jvm.isThreadCpuTimeSupported()) {
      threads.forEach(this::track);
    }
    return threads.stream().anyMatch(thread -> computes(thread) && !isStuck(thread));
  }

  private static boolean computes(ThreadInfo thread) {
    return thread.getThreadState() == Thread.State.RUNNABLE && !thread.isInNative();
  }

  private void track(ThreadInfo thread) {
    long cpu = jvm.getThreadCpuTime(thread.getThreadId());
    Progress last = progress.getOrDefault(thread.getThreadId(), new Progress(cpu, 0));
    boolean stuck =
        last.cpuNanos() == cpu
            && (computes(thread) || thread.getThreadState() == Thread.State.BLOCKED);
    progress.put(thread.getThreadId(), new Progress(cpu, stuck ? last.idleChecks() + 1 : 0));
  }

  private boolean isStuck(ThreadInfo thread) {
    Progress last = progress.get(thread.getThreadId());
    return last != null && last.idleChecks() >= STUCK_CHECKS;
  }

  /** Returns the cause and the next step if a thread waits for the building thread. */
  public Optional<String> blockedByBuilder() {
    return threads(Integer.MAX_VALUE).stream()
        .filter(thread -> builder.blocks(thread) || isStuck(thread))
        .findFirst()
        .map(this::describe);
  }

  private String describe(ThreadInfo thread) {
    String frame =
        Stream.of(thread.getStackTrace())
            .filter(at -> !at.getClassName().matches("(java|jdk|sun)\\..*"))
            .findFirst()
            .map(at -> " at " + at)
            .orElse("");
    return "thread %s waits%s for the thread that builds the client, which %s. Build the client elsewhere, or remove that dependency from your callback."
        .formatted(
            thread.getThreadName(),
            frame,
            builder.blocks(thread)
                ? "holds a lock"
                : "runs the static initializer of " + initializedClass.orElse("a class"));
  }

  private List<ThreadInfo> threads(int frames) {
    List<ThreadInfo> threads = new ArrayList<>();
    for (long id : ids()) {
      ThreadInfo thread = id > newestOtherId ? jvm.getThreadInfo(id, frames) : null;
      if (thread != null && thread.getThreadName().startsWith(prefix)) {
        threads.add(thread);
      }
    }
    return threads;
  }

  private long[] ids() {
    try {
      return jvm.getAllThreadIds();
    } catch (SecurityException e) {
      return new long[0];
    }
  }
}
