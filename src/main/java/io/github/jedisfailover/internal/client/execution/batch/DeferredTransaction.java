package io.github.jedisfailover.internal.client.execution.batch;

import io.github.jedisfailover.internal.base.jedis.BufferBudget;
import io.github.jedisfailover.internal.client.routing.CommandNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.CommandObjects;
import redis.clients.jedis.Response;

/**
 * Collects the commands after {@code MULTI} without holding a connection. No key is watched, so the
 * commands can run on whichever node is the master at {@code exec()}. Beyond the budget, it passes
 * them to a transaction that has a connection. Not thread-safe.
 */
@NullMarked
final class DeferredTransaction extends AbstractTransaction {
  /** These would let commands run before the final EXEC, so a retry could apply them twice. */
  private static final Set<String> ENDING_MULTI = Set.of("EXEC", "DISCARD", "RESET");

  private final Function<List<CommandObject<?>>, List<Object>> executor;
  private final List<CommandObject<?>> commands = new ArrayList<>();
  private final List<Response<?>> responses = new ArrayList<>();
  private final BufferBudget.Account account;
  private final Supplier<PinnedTransaction> connector;
  private @Nullable PinnedTransaction connected;
  private boolean closed;

  /**
   * @param executor runs commands as one transaction, and returns their decoded replies
   * @param connector opens a transaction that can send its commands early
   */
  DeferredTransaction(
      @Nullable CommandObjects commandObjects,
      BufferBudget.Account account,
      Function<List<CommandObject<?>>, List<Object>> executor,
      Supplier<PinnedTransaction> connector) {
    super(commandObjects);
    this.account = account;
    this.connector = connector;
    this.executor = executor;
  }

  @Override
  @SuppressWarnings("unchecked") // The executor decodes the reply with the command's builder.
  protected <T> Response<T> appendCommand(CommandObject<T> command) {
    requireOpen();
    String name = CommandNames.name(command.getArguments());
    if (ENDING_MULTI.contains(name)) {
      throw new UnsupportedOperationException(
          name + " cannot be queued in a transaction. Call exec() or discard()");
    }
    Response<?> response = new Response<>(BuilderFactory.RAW_OBJECT);
    if (connected == null && !account.fits()) {
      connect();
    }
    if (connected == null) {
      commands.add(command);
      account.add(command.getArguments());
    } else {
      connected.executeCommand(command);
    }
    responses.add(response);
    return (Response<T>) response;
  }

  private void connect() {
    PinnedTransaction transaction = connector.get();
    connected = transaction;
    account.clear();
    try {
      commands.forEach(transaction::executeCommand);
    } finally {
      commands.clear();
    }
  }

  @Override
  public List<Object> exec() {
    requireOpen();
    List<Object> replies;
    try {
      if (connected != null) {
        replies = connected.execUninterruptibly();
      } else {
        replies = commands.isEmpty() ? new ArrayList<>() : executor.apply(commands);
      }
    } finally {
      close();
    }
    for (int i = 0; i < replies.size(); i++) {
      responses.get(i).set(replies.get(i));
    }
    return replies;
  }

  @Override
  public String discard() {
    requireOpen();
    close();
    return "OK";
  }

  private void requireOpen() {
    if (closed) {
      throw new IllegalStateException("The transaction has already ended");
    }
  }

  @Override
  public void multi() {
    throw new IllegalStateException("MULTI was already called");
  }

  @Override
  public String watch(String... keys) {
    throw new IllegalStateException("WATCH must come before MULTI");
  }

  @Override
  public String watch(byte[]... keys) {
    throw new IllegalStateException("WATCH must come before MULTI");
  }

  @Override
  public String unwatch() {
    return "OK";
  }

  @Override
  public void close() {
    closed = true;
    account.clear();
    if (connected != null) {
      connected.close();
    }
  }
}
