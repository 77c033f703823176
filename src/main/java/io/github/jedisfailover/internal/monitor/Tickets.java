package io.github.jedisfailover.internal.monitor;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;

/**
 * Matches a monitor's answers with the threads that wait for them. Thread-safe.
 *
 * @param <A> the type of the answers
 */
@NullMarked
public final class Tickets<A> {
  private final AtomicLong last = new AtomicLong();
  private final Map<Long, CompletableFuture<A>> waiting = new ConcurrentHashMap<>();
  private volatile boolean closed;

  public long next() {
    return last.incrementAndGet();
  }

  /**
   * Sends the request and waits for the answer to its ticket.
   *
   * @throws CancellationException if the monitor is closed before it answers
   */
  public A await(long ticket, Runnable request, Duration limit)
      throws TimeoutException, InterruptedException {
    CompletableFuture<A> answer = new CompletableFuture<>();
    waiting.put(ticket, answer);
    try {
      if (closed) {
        throw new CancellationException("the monitor is closed");
      }
      request.run();
      return answer.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw new CancellationException("the monitor was closed while the command was in progress");
    } finally {
      waiting.remove(ticket);
    }
  }

  public void answer(long ticket, A answer) {
    CompletableFuture<A> caller = waiting.get(ticket);
    if (caller != null) {
      caller.complete(answer);
    }
  }

  public void close() {
    closed = true;
    // Newer JDKs replace the message of a CancellationException that completes a future.
    waiting.values().forEach(caller -> caller.completeExceptionally(new IllegalStateException()));
  }
}
