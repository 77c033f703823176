package io.github.jedisfailover.internal.base.jedis;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;

/** Keeps the commands of a pipeline or transaction until they are sent. Not thread-safe. */
@NullMarked
final class CommandBuffer {
  /** At these limits, a pipeline's commands are sent before their replies are requested. */
  private static final int MAX_COMMANDS = 10_000;

  private static final long MAX_BYTES = 8 << 20;

  private final BufferBudget.Account account;
  private List<CommandArguments> commands = List.of();
  private boolean hasEffects;

  CommandBuffer(BufferBudget budget) {
    account = budget.open();
  }

  void add(CommandArguments command, ConnectionEffect effect) {
    if (commands.isEmpty()) {
      commands = new ArrayList<>();
    }
    commands.add(command);
    hasEffects |= effect != ConnectionEffect.NONE;
    account.add(command);
  }

  int size() {
    return commands.size();
  }

  /** Returns whether a pipeline must send its commands before it takes another. */
  boolean isFull() {
    return commands.size() >= MAX_COMMANDS || account.bytes() >= MAX_BYTES || !account.fits();
  }

  /** Returns whether a transaction must send its commands before it takes another. */
  boolean exceedsBudget() {
    return !account.fits();
  }

  /** Returns whether any command has a {@link ConnectionEffect}. */
  boolean hasEffects() {
    return hasEffects;
  }

  /** Removes all commands, and passes them to the sender. Their memory counts until it returns. */
  <T extends @Nullable Object> T send(Function<List<CommandArguments>, T> sender) {
    try {
      return sender.apply(take());
    } finally {
      account.clear();
    }
  }

  /** Removes and returns all commands. */
  List<CommandArguments> clear() {
    account.clear();
    return take();
  }

  private List<CommandArguments> take() {
    List<CommandArguments> taken = commands;
    commands = List.of();
    hasEffects = false;
    return taken;
  }
}
