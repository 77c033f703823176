package io.github.jedisfailover.internal.client.pool.multiplex;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;

/**
 * One batch at a time, by the connection's own thread: for batches that end with a command which
 * waits. Whatever was sent behind that would wait with it, and be in doubt for longer.
 */
@NullMarked
final class SerialBatchRunner implements Transport {
  private final CallQueue queue;
  private final SharedSocket link;
  private final MonotonicClock clock;
  private final Thread own;
  private volatile long heardAt;

  SerialBatchRunner(CallQueue queue, SharedSocket link, MonotonicClock clock, Thread own) {
    this.queue = queue;
    this.link = link;
    this.clock = clock;
    this.own = own;
    this.heardAt = clock.nanos();
  }

  @Override
  public void offered(SharedCall call) {
    LockSupport.unpark(own);
  }

  @Override
  public void work() {
    while (queue.hasNext()) {
      if (link.mayHaveEnded()) {
        queue.seal();
      }
      List<SharedCall> calls = new ArrayList<>();
      for (SharedCall call = queue.take(); call != null; call = queue.take()) {
        calls.add(call);
      }
      if (!calls.isEmpty()) {
        run(calls);
      }
    }
  }

  private void run(List<SharedCall> calls) {
    SharedCall first = calls.get(0);
    first.batchSize = calls.size();
    first.queuedNanos = clock.nanos() - first.queuedAt;
    for (SharedCall call : calls) {
      call.goesWith(first.batch);
    }
    first.batch.run(calls);
    heardAt = clock.nanos();
    if (link.connection().isBroken()) {
      queue.seal(); // behind the last reply
    }
    for (int i = 0; i < calls.size(); i++) {
      queue.answered();
    }
  }

  @Override
  public long heardAt() {
    return heardAt;
  }
}
