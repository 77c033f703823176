package io.github.jedisfailover.internal.base.jedis;

import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.net.Socket;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Connection;
import redis.clients.jedis.JedisSocketFactory;

/**
 * Shows Java agents a command that does not pass through Jedis' {@code executeCommand} in its
 * caller's thread, such as a multiplexed one. This connection discards the command, and runs the
 * real exchange inside both methods that agents trace, so the span has its duration and its error.
 * Each instance serves one attempt.
 *
 * @param <T> the result of the command
 */
@NullMarked
public final class AgentSpan<T> extends Connection {
  /**
   * The command of this thread that already has a span. The reference is weak, because a diverted
   * call can fail before another connection takes it.
   */
  private static final ThreadLocal<Reference<CommandArguments>> TRACED = new ThreadLocal<>();

  /** Stands for all commands of this thread. */
  private static final Reference<CommandArguments> ALL = new WeakReference<>(null);

  private final Supplier<T> exchange;
  private final Predicate<RuntimeException> diverts;
  private boolean ran;
  private @Nullable T result;
  private @Nullable RuntimeException failure;

  private AgentSpan(
      JedisSocketFactory node, Supplier<T> exchange, Predicate<RuntimeException> diverts) {
    super(node);
    this.exchange = exchange;
    this.diverts = diverts;
  }

  /**
   * Runs the exchange in a span. It must only be called if {@link JavaAgents#PRESENT} is true.
   *
   * @param node the source of the server address that agents report; it opens no socket here
   * @param diverts whether a failure only moves the call to another connection. The span then has
   *     no error, and the next attempt has no span.
   */
  @SuppressWarnings("NullAway") // The result is null only if the exchange has returned null.
  public static <T> T around(
      JedisSocketFactory node,
      Socket socket,
      CommandArguments command,
      Supplier<T> exchange,
      Predicate<RuntimeException> diverts) {
    AgentSpan<T> span = new AgentSpan<>(node, exchange, diverts);
    try {
      if (!covers(command)) {
        TRACED.set(new WeakReference<>(command));
        ConnectionFields.discardCommands(span, socket);
        span.executeCommand(new CommandObject<>(command, BuilderFactory.RAW_OBJECT));
      }
      span.connect();
    } finally {
      if (span.failure == null || !diverts.test(span.failure)) {
        end();
      }
    }
    if (span.failure != null) {
      throw span.failure;
    }
    return span.result;
  }

  /** Returns whether the command already has a span. */
  public static boolean covers(CommandArguments command) {
    Reference<CommandArguments> traced = TRACED.get();
    return traced == ALL || traced != null && traced.get() == command;
  }

  /** Lets a retry have a span of its own. */
  public static void end() {
    if (TRACED.get() != ALL) {
      TRACED.remove();
    }
  }

  /** Sends commands that agents have already seen, as described by {@link QueuedSpans}. */
  static <R extends @Nullable Object> R withoutSpans(Supplier<R> sender) {
    boolean nested = TRACED.get() == ALL;
    TRACED.set(ALL);
    try {
      return sender.get();
    } finally {
      if (!nested) {
        TRACED.remove();
      }
    }
  }

  /**
   * Runs the exchange, unless it has run. This is the only method that {@code sendCommand} calls on
   * a subclass.
   */
  @Override
  public void connect() {
    if (ran) {
      return;
    }
    ran = true;
    try {
      result = exchange.get();
    } catch (RuntimeException e) {
      failure = e;
      if (!diverts.test(e)) {
        throw e;
      }
    }
  }

  @Override
  public @Nullable Object getOne() {
    return null;
  }

  /** Does nothing, because the socket belongs to the real connection. */
  @Override
  public void setTimeoutInfinite() {}

  /** Does nothing, because the socket belongs to the real connection. */
  @Override
  public void rollbackTimeout() {}
}
