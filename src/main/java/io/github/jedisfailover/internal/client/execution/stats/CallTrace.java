package io.github.jedisfailover.internal.client.execution.stats;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.execution.failure.ReplyBuilderException;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.metrics.CallObserver;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeRole;
import java.util.function.Supplier;
import redis.clients.jedis.exceptions.JedisException;

/** What an observed call has been through. Not thread-safe: one per call. */
public final class CallTrace {
  private final CallObserver.Call call;
  private final MonotonicClock clock;
  private final long start;
  private NodePool last;
  private int attempts;

  CallTrace(CallObserver.Call call, MonotonicClock clock) {
    this.call = call;
    this.clock = clock;
    this.start = clock.nanos();
  }

  /** One more attempt begins. */
  public void at(NodePool node) {
    last = node;
    attempts++;
  }

  /** Adds attempts that have failed without being made. */
  public void skipped(int count) {
    attempts += count;
  }

  /** Runs the rest of the call, and reports how it ends. */
  public <T> T around(Supplier<T> rest) {
    T reply;
    try {
      reply = rest.get();
    } catch (RuntimeException e) {
      ended(e instanceof ReplyBuilderException own ? own.thrown() : e);
      throw e;
    } catch (Error e) {
      ended(new JedisException(e.toString(), e));
      throw e;
    }
    ended(null);
    return reply;
  }

  /**
   * @param failure {@code null} if there is a reply
   */
  public void ended(RuntimeException failure) {
    NodeAddress node = last == null ? null : last.address();
    NodeRole role = last == null ? null : last.role();
    int retries = Math.max(0, attempts - 1);
    call.ended(new CallObserver.Result(clock.nanos() - start, node, role, retries, failure));
  }
}
