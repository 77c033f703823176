package io.github.jedisfailover.internal.client.pool.connection;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.args.Rawable;

/**
 * Which reply on a connection is to which command. What stands in a transaction is run by its
 * {@code EXEC}. Not thread-safe: of the borrower.
 */
@NullMarked
final class PendingCommands {
  private static final int MOST_WHOLE = 64;
  private static final int SMALL_BYTES = 256;

  private final CommandListener witness;
  private final Queue<CommandArguments> sent = new ArrayDeque<>(4);
  private final List<CommandArguments> queued = new ArrayList<>(0);
  private boolean inMulti;
  private boolean held;

  PendingCommands(CommandListener witness) {
    this.witness = witness;
  }

  /** Whether the application holds the connection, so that routing has not chosen the master. */
  void held(boolean byApplication) {
    held = byApplication;
  }

  void sent(CommandArguments command) {
    sent.add(sent.size() < MOST_WHOLE || isSmall(command) ? command : withoutValues(command));
  }

  /** A copy of its keys would be no smaller. */
  private static boolean isSmall(CommandArguments command) {
    long bytes = 0;
    for (Rawable argument : command) {
      bytes += argument.getRaw().length;
    }
    return bytes <= SMALL_BYTES;
  }

  /** A long pipeline must not keep all that it has sent. */
  private static CommandArguments withoutValues(CommandArguments command) {
    if (command.getKeys().isEmpty()) {
      return command; // each argument may be a key
    }
    CommandArguments keys = new CommandArguments(command.getCommand());
    command.getKeys().forEach(keys::key);
    return keys;
  }

  /** The next reply has come, or an error. */
  void answered(Object reply) {
    CommandArguments command = sent.poll();
    if (held) {
      witness.visited();
    }
    if (command == null) {
      witness.heardNews();
    } else if (command.getCommand() == Command.MULTI) {
      inMulti = reply != null;
    } else if (inMulti && command.getCommand() == Command.DISCARD) {
      endOfMulti();
    } else if (inMulti && command.getCommand() == Command.EXEC) {
      executed(reply);
    } else if (inMulti) {
      queued.add(command);
    } else {
      witness.ended(command, reply);
    }
  }

  private void executed(Object reply) {
    List<?> replies = reply instanceof List<?> all ? all : List.of();
    for (int i = 0; i < queued.size(); i++) {
      witness.ended(queued.get(i), i < replies.size() ? replies.get(i) : null);
    }
    endOfMulti();
  }

  private void endOfMulti() {
    inMulti = false;
    queued.clear();
  }

  /** Nothing more will come, and what was sent may have been run. */
  void broken() {
    for (CommandArguments command : queued) {
      witness.ended(command, null);
    }
    endOfMulti();
    while (!sent.isEmpty()) {
      witness.ended(sent.poll(), null);
    }
  }
}
