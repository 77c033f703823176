package io.github.jedisfailover.internal.client.subscription;

import io.github.jedisfailover.internal.client.pool.socket.RetainedInput;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Keeps the messages and confirmations that a {@link Splice} has read. Not thread-safe. */
@NullMarked
final class ReadAhead implements Backlog.Input {
  /** An estimate of an array's header, and of the references to it. */
  private static final int PART_BYTES = 32;

  private final Deque<Object> events = new ArrayDeque<>();
  private long bytes;

  void add(Object event) {
    events.add(event);
    bytes += size(event);
  }

  void addFirst(List<Object> earlier) {
    for (int i = earlier.size() - 1; i >= 0; i--) {
      events.addFirst(earlier.get(i));
      bytes += size(earlier.get(i));
    }
  }

  boolean isFull() {
    return bytes > RetainedInput.MAX_BYTES;
  }

  @Override
  public @Nullable Object next() {
    Object event = events.poll();
    bytes -= event == null ? 0 : size(event);
    return event;
  }

  @Override
  public long bytes() {
    return bytes;
  }

  private static long size(Object event) {
    return ((List<?>) event)
        .stream().mapToLong(part -> PART_BYTES + (part instanceof byte[] b ? b.length : 0)).sum();
  }
}
