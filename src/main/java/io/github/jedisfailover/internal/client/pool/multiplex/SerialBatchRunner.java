package io.github.jedisfailover.internal.client.pool.multiplex;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.routing.retry.SeparateMarkerRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Runs one batch at a time on the connection's own thread, for batches that end with a blocking
 * command such as {@code WAIT}. A command that was sent behind it would be blocked too, and a crash
 * meanwhile would leave its outcome unknown.
 */
@NullMarked
final class SerialBatchRunner implements Transport {
  private static final int FRAME_BYTES = 6;

  private final CallQueue queue;
  private final SharedSocket socket;
  private final MonotonicClock clock;
  private final Thread connectionThread;
  private volatile long heardAt;

  SerialBatchRunner(
      CallQueue queue, SharedSocket socket, MonotonicClock clock, Thread connectionThread) {
    this.queue = queue;
    this.socket = socket;
    this.clock = clock;
    this.connectionThread = connectionThread;
    this.heardAt = clock.nanos();
  }

  @Override
  public void offered(SharedCall call) {
    LockSupport.unpark(connectionThread);
  }

  @Override
  public void work() {
    while (queue.hasNext()) {
      if (socket.mayHaveEnded() || socket.wasClosedWhileIdle()) {
        queue.doubt();
      }
      queue.beginBatch();
      List<SharedCall> calls = new ArrayList<>();
      int room = socket.stallsAfterPause() ? SeparateMarkerRule.BATCH_BYTES : Integer.MAX_VALUE;
      SharedCall call = queue.take();
      while (call != null && !call.prepares) {
        calls.add(call);
        room -= call.bytes;
        call = queue.take(room);
      }
      if (!calls.isEmpty()) {
        run(calls);
      }
      if (call != null) {
        run(List.of(call));
      }
    }
  }

  private void run(List<SharedCall> calls) {
    SharedCall first = calls.get(0);
    first.batchSize = calls.size();
    long now = clock.nanos();
    first.queuedNanos = now - first.queuedAt;
    Batch batch = Objects.requireNonNull(first.batch);
    for (SharedCall call : calls) {
      call.goesWith(batch);
      call.sentAt = now;
    }
    batch.run(calls);
    heardAt = clock.nanos();
    if (socket.connection().isBroken()) {
      queue.seal(); // The connection broke after the last call's reply.
    }
    for (SharedCall call : calls) {
      call.large = bytes(call.reply()) > call.largeBytes;
      queue.answered();
    }
  }

  /** Estimates the size of a reply in RESP, because the batch reads it through Jedis. */
  private static long bytes(@Nullable Object reply) {
    long bytes = FRAME_BYTES;
    if (reply instanceof byte[] text) {
      bytes += text.length;
    } else if (reply instanceof Map.Entry<?, ?> pair) {
      bytes += bytes(pair.getKey()) + bytes(pair.getValue());
    } else if (reply instanceof List<?> elements) {
      for (Object element : elements) {
        bytes += bytes(element);
      }
    }
    return bytes;
  }

  @Override
  public long heardAt() {
    return heardAt;
  }
}
