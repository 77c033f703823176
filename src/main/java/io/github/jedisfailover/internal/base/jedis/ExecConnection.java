package io.github.jedisfailover.internal.base.jedis;

import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Connection;

/**
 * Passes the connection that has run a transaction to the caller's {@code Jedis} object. A {@code
 * WAIT} on another connection would report replicas that lack the transaction. The receiver is
 * stored on the thread for the reason that {@link SpringCalls} gives.
 */
@NullMarked
public final class ExecConnection {
  private static final ThreadLocal<Consumer<Connection>> RECEIVER = new ThreadLocal<>();

  private ExecConnection() {}

  /** If the call completes a transaction, the receiver gets its connection and must close it. */
  static Object passTo(Consumer<Connection> receiver, Supplier<Object> call) {
    RECEIVER.set(receiver);
    try {
      return call.get();
    } finally {
      RECEIVER.remove();
    }
  }

  /** Returns the receiver only once, so that no nested transaction finds it. */
  public static @Nullable Consumer<Connection> takeReceiver() {
    Consumer<Connection> receiver = RECEIVER.get();
    RECEIVER.remove();
    return receiver;
  }
}
