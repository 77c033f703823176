package io.github.jedisfailover.internal.base.jedis;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.args.Rawable;

/** Keeps the commands of a pipeline or transaction until they are sent. Not thread-safe. */
@NullMarked
final class CommandBuffer {
  /** At these limits, a pipeline's commands are sent before their replies are requested. */
  private static final int MAX_COMMANDS = 10_000;

  private static final long MAX_BYTES = 8 << 20;

  private List<CommandArguments> commands = List.of();
  private long bytes;
  private boolean hasEffects;

  void add(CommandArguments command, ConnectionEffect effect) {
    if (commands.isEmpty()) {
      commands = new ArrayList<>();
    }
    commands.add(command);
    hasEffects |= effect != ConnectionEffect.NONE;
    for (Rawable argument : command) {
      bytes += argument.getRaw().length;
    }
  }

  int size() {
    return commands.size();
  }

  boolean isFull() {
    return commands.size() >= MAX_COMMANDS || bytes >= MAX_BYTES;
  }

  /** Returns whether any command has a {@link ConnectionEffect}. */
  boolean hasEffects() {
    return hasEffects;
  }

  /** Removes and returns all commands. */
  List<CommandArguments> take() {
    List<CommandArguments> taken = commands;
    commands = List.of();
    bytes = 0;
    hasEffects = false;
    return taken;
  }
}
