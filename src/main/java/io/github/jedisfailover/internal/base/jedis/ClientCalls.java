package io.github.jedisfailover.internal.base.jedis;

import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.RedisProtocol;

/**
 * The calls that one {@link ClientConnection} makes to its client. A list of replies has one raw
 * reply for each command, and includes the server's errors. Not thread-safe.
 */
@NullMarked
public interface ClientCalls {
  /** Routes and retries a command that leaves no state on its connection. */
  <T> @Nullable T command(CommandObject<T> command, CallAbort abort);

  /**
   * Routes and retries a batch of such commands.
   *
   * @param continues whether an earlier batch has written since the application read its replies
   */
  List<@Nullable Object> batch(List<CommandArguments> commands, boolean continues, CallAbort abort);

  /** Begins a transaction that watches no key. */
  Commit beginTransaction();

  /** Runs the commands of a transaction on the current master. */
  interface Commit {
    List<@Nullable Object> run(List<CommandArguments> commands);
  }

  /** Lets commands for a bound connection wait if an announced switchover would spoil them. */
  default void awaitSwitchover(List<CommandArguments> commands) {}

  /**
   * Borrows a connection to the master.
   *
   * @param holder the client takes the connection back once this object is unreachable
   * @param first {@link OpeningCommands} that are retried like the search for a connection
   */
  Opened borrow(Object holder, CallAbort abort, List<CommandArguments> first);

  /** A connection, and the replies to its first commands. */
  record Opened(Loan loan, List<@Nullable Object> replies) {}

  /** A borrowed connection, whose commands are not retried. */
  interface Loan {
    Connection connection();

    /** Returns false if the connection is broken, or its master has been replaced. */
    boolean leadsToMaster();

    <T> @Nullable T command(CommandObject<T> command);

    /**
     * Returns the replies without their {@linkplain ClientCalls#formOf conversion}.
     *
     * @param queueing whether the first command follows a {@code MULTI}
     */
    List<@Nullable Object> batch(List<CommandArguments> commands, boolean queueing);

    /** Runs an exchange whose reply may take until the deadline of a call, as that of a write. */
    default void outlastingStall(Runnable exchange) {
      exchange.run();
    }

    /** Is called before the first subscription. */
    default void prepareSubscription() {}

    /** Sends and flushes a command. Any thread may call it while another one reads. */
    void stream(CommandArguments command);

    /** Reads the next reply or message after {@link #stream}. */
    @Nullable Object read();

    /**
     * Returns the connection, or closes it.
     *
     * @param resets the commands that end its state; null if it cannot be reused
     */
    void giveBack(@Nullable List<CommandArguments> resets);
  }

  /** May throw instead of letting a pipeline on a {@link Loan} have these replies. */
  default void checkBound(List<CommandArguments> commands, List<@Nullable Object> replies) {}

  /** Returns the conversion of the command's raw reply, or null if it needs none. */
  default @Nullable UnaryOperator<@Nullable Object> formOf(CommandArguments command) {
    return null;
  }

  /** Returns false if the command certainly has no effect. */
  boolean mayWrite(CommandArguments command);

  /** Counts buffered commands as a call in flight, or with a negative number ends that. */
  default void countInFlight(int change) {}

  /** Is called when the application has selected another database than the configured one. */
  default void selected(int database) {}

  /** Returns the limit for the commands that the connections of this client keep. */
  BufferBudget budget();

  JedisClientConfig config();

  /** Returns the protocol for which pipelines and transactions must build their commands. */
  @Nullable RedisProtocol protocol();

  @Nullable HostAndPort master();

  /** Returns false while no node answers. Never blocks. */
  default boolean reachesNode() {
    return true;
  }
}
