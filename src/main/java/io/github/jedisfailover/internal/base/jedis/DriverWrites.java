package io.github.jedisfailover.internal.base.jedis;

import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Applies the client's durability to the writes that another driver sends to an {@link
 * AdmittedMaster}. No method blocks, so an event loop may call them. Thread-safe.
 */
@NullMarked
public interface DriverWrites {
  /** A command of the other driver. */
  interface Command {
    byte[] name();

    /** Returns copies of the arguments that follow the name. */
    List<byte[]> arguments();
  }

  /** Returns whether the command is a write that must be durable. */
  boolean protects(Command command);

  /**
   * Returns whether a write needs a confirmation.
   *
   * @param reply null for a reply without a value, and a {@code JedisDataException} for an error
   */
  boolean mayHaveChanged(Command write, @Nullable Object reply);

  /** Returns whether a write that has waited this long has used up {@code callTimeout}. */
  boolean isLate(long waitedNanos);

  /**
   * Returns a batch that begins with this write, or null if the write must still wait.
   *
   * @throws JedisException if the write must fail without being sent
   * @throws IllegalStateException if the topology source cannot support the durability
   */
  @Nullable Batch admit(Command write, long waitedNanos);

  /** Returns a batch for writes that this process received while another client was in use. */
  Batch adopt(long waitedNanos);

  /** Writes that the driver sends together on one connection. */
  interface Batch {
    /** Returns whether {@code INFO replication} must follow the writes on their connection. */
    boolean needsOffset();

    /**
     * Waits until the writes that the master has replied to are durable, or their time is over.
     *
     * @param info the reply to {@code INFO replication}: its bytes, a {@code JedisDataException},
     *     or null if there is none
     * @param listener is called once on any thread, and must not block. It receives null if the
     *     writes are durable.
     */
    void confirm(@Nullable Object info, Consumer<@Nullable Doubt> listener);
  }

  /** The reason why writes that the master has replied to may be lost. */
  interface Doubt {
    /** Returns whether the wait has ended because the client was closed. */
    boolean isClientClosed();

    /** Counts the failure of one write, and returns its exception. */
    JedisException about(Command write, @Nullable Object reply);
  }
}
