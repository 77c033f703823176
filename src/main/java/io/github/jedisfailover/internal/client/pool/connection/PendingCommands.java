package io.github.jedisfailover.internal.client.pool.connection;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.args.Rawable;

/**
 * Matches the replies on a connection to their commands, and reports each pair to a {@link
 * CommandListener}. The commands of a transaction are reported with its {@code EXEC}. Only the
 * borrower may use it.
 */
@NullMarked
final class PendingCommands {
  private static final int MAX_WITH_VALUES = 64;
  private static final int SMALL_BYTES = 256;

  private final CommandListener listener;
  private final Queue<CommandArguments> sent = new ArrayDeque<>(4);
  private final List<CommandArguments> queued = new ArrayList<>(0);
  private boolean inMulti;
  private boolean held;

  PendingCommands(CommandListener listener) {
    this.listener = listener;
  }

  /** Whether the application holds the connection, so that routing has not chosen the master. */
  void held(boolean byApplication) {
    held = byApplication;
  }

  void sent(CommandArguments command) {
    sent.add(sent.size() < MAX_WITH_VALUES || isSmall(command) ? command : withoutValues(command));
  }

  /** For a small command, a copy of its keys would save no memory. */
  private static boolean isSmall(CommandArguments command) {
    long bytes = 0;
    for (Rawable argument : command) {
      bytes += argument.getRaw().length;
    }
    return bytes <= SMALL_BYTES;
  }

  /** Keeps only the keys, so that a long pipeline does not retain all its values. */
  private static CommandArguments withoutValues(CommandArguments command) {
    if (command.getKeys().isEmpty()) {
      return command; // Any argument may be a key.
    }
    CommandArguments keys = new CommandArguments(command.getCommand());
    command.getKeys().forEach(keys::key);
    return keys;
  }

  /** Takes the next reply, which is null for an error. */
  void answered(@Nullable Object reply) {
    CommandArguments command = sent.poll();
    if (held) {
      listener.visited();
    }
    if (command == null) {
      listener.messageReceived();
    } else if (command.getCommand() == Command.MULTI) {
      inMulti = reply != null;
    } else if (inMulti && command.getCommand() == Command.DISCARD) {
      endOfMulti();
    } else if (inMulti && command.getCommand() == Command.EXEC) {
      executed(reply);
    } else if (inMulti) {
      queued.add(command);
    } else {
      listener.ended(command, reply);
    }
  }

  private void executed(@Nullable Object reply) {
    List<?> replies = reply instanceof List<?> all ? all : List.of();
    for (int i = 0; i < queued.size(); i++) {
      listener.ended(queued.get(i), i < replies.size() ? replies.get(i) : null);
    }
    endOfMulti();
  }

  private void endOfMulti() {
    inMulti = false;
    queued.clear();
  }

  /** Reports all pending commands after the connection broke. They may have run. */
  void broken() {
    for (CommandArguments command : queued) {
      listener.ended(command, null);
    }
    endOfMulti();
    while (!sent.isEmpty()) {
      listener.ended(sent.poll(), null);
    }
  }
}
