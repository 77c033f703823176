package io.github.jedisfailover.internal.base.jedis;

import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.commands.ProtocolCommand;
import redis.clients.jedis.util.SafeEncoder;

/**
 * Passes the commands of Jedis' own {@code Transaction} to another, open transaction, and replies
 * as a server would. A subclass of {@code Transaction} cannot do that, because the method that
 * sends its commands is final. Not thread-safe.
 */
@NullMarked
public final class TransactionConnection extends Connection {
  private final AbstractTransaction transaction;
  private final Queue<ProtocolCommand> unanswered = new ArrayDeque<>();
  private boolean finished;

  public TransactionConnection(AbstractTransaction transaction) {
    super(
        () -> {
          throw new IllegalStateException("A transaction has no socket before EXEC");
        });
    this.transaction = transaction;
  }

  @Override
  public void sendCommand(CommandArguments command) {
    ProtocolCommand name = command.getCommand();
    if (name != Command.MULTI && !endsTransaction(name)) {
      transaction.executeCommand(new CommandObject<>(command, BuilderFactory.RAW_OBJECT));
    }
    unanswered.add(name);
  }

  @Override
  protected @Nullable Object readProtocolWithCheckingBroken() {
    ProtocolCommand name = unanswered.remove();
    if (!endsTransaction(name)) {
      return SafeEncoder.encode(name == Command.MULTI ? "OK" : "QUEUED");
    }
    finished = true;
    return name == Command.EXEC ? transaction.exec() : SafeEncoder.encode(transaction.discard());
  }

  private static boolean endsTransaction(ProtocolCommand name) {
    return name == Command.EXEC || name == Command.DISCARD;
  }

  @Override
  protected void flush() {}

  /** Returns whether the transaction is still open. */
  @Override
  public boolean isConnected() {
    return !finished;
  }

  @Override
  public void close() {
    finished = true;
    transaction.close();
  }
}
