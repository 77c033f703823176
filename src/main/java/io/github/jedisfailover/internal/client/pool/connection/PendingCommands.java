package io.github.jedisfailover.internal.client.pool.connection;

import io.github.jedisfailover.internal.client.routing.CommandNames;
import io.github.jedisfailover.internal.client.routing.SharedCommands;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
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

  /** The index of the first option of SET. */
  private static final int SET_OPTIONS = 3;

  /** Replies are reported in groups of this size, while the server works on the later commands. */
  private static final int GROUP = 64;

  /** A transaction retains whole commands up to half of this size, and then no large values. */
  private static final int MOST_QUEUED_BYTES = 128 << 10;

  /** Is reported instead of the further commands of a transaction, and is never sent. */
  private static final CommandArguments ANY_CHANGE = new CommandArguments(Command.FLUSHDB);

  /** Takes the place of an error among the replies. */
  private static final Object ERROR = new Object();

  private final CommandListener listener;
  private final NodeEvidence evidence;
  private Queue<CommandArguments> sent = new ArrayDeque<>(4);
  private final List<CommandArguments> queued = new ArrayList<>(0);
  private long queuedBytes;
  private boolean inMulti;
  private boolean held;
  private boolean keepsValues;
  private boolean muted;
  private int beforeOffset; // How many of the oldest commands precede a query of the offset.
  private @Nullable List<@Nullable Object> unreported; // Null outside a batch.

  PendingCommands(CommandListener listener, NodeEvidence evidence) {
    this.listener = listener;
    this.evidence = evidence;
  }

  /** Whether the application holds the connection, so that routing has not chosen the master. */
  void held(boolean byApplication) {
    held = byApplication;
  }

  /** Begins a batch whose sender retains the commands anyway. Reads need no report. */
  void beginBatch(int size, boolean readOnly) {
    muted = readOnly;
    if (!readOnly) {
      keepsValues = true;
      // Storing into a new queue avoids the garbage collector's barrier for old objects.
      sent = sent.isEmpty() ? new ArrayDeque<>(size) : sent;
      beginReplies(size);
    }
  }

  /** Reports the next replies in groups. The application must see none before {@link #endBatch}. */
  void beginReplies(int count) {
    unreported = new ArrayList<>(Math.min(count, GROUP));
  }

  void endBatch() {
    reportGroup();
    unreported = null;
    keepsValues = false;
    muted = false;
  }

  void sent(CommandArguments command) {
    if (!muted) {
      boolean whole = keepsValues || sent.size() < MAX_WITH_VALUES || isSmall(command);
      sent.add(whole ? command : withoutValues(command));
    }
  }

  /** Notes that the borrower will wait until replicas have the effects of all pending commands. */
  void offsetFollows() {
    beforeOffset = sent.size();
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
    if (command.getCommand() == Command.SET && command.size() > SET_OPTIONS) {
      keys.add(""); // The options show whether it takes a lock.
      IntStream.range(SET_OPTIONS, command.size())
          .forEach(option -> keys.add(CommandNames.at(command, option)));
    }
    return keys;
  }

  /** Takes an error as the next reply. */
  void rejected() {
    answered(ERROR);
  }

  /** Takes the next reply. */
  void answered(@Nullable Object reply) {
    if (unreported != null) {
      unreported.add(reply);
      if (unreported.size() == GROUP) {
        reportGroup();
      }
    } else if (!muted) {
      reportVisit();
      report(reply, listener);
    }
  }

  private void reportGroup() {
    List<@Nullable Object> replies = unreported;
    if (replies == null || replies.isEmpty()) {
      return;
    }
    reportVisit();
    CommandListener group = listener.forArrivedReplies();
    for (int i = 0; i < replies.size(); i++) {
      report(replies.get(i), group);
    }
    replies.clear();
  }

  private void reportVisit() {
    if (held) {
      listener.visited();
    }
  }

  private void report(@Nullable Object reply, CommandListener to) {
    CommandArguments command = sent.poll();
    boolean awaited = beforeOffset > 0;
    beforeOffset -= awaited ? 1 : 0;
    if (command == null) {
      listener.messageReceived();
    } else if (command.getCommand() == Command.MULTI) {
      inMulti = reply != ERROR;
    } else if (inMulti && command.getCommand() == Command.DISCARD) {
      endOfMulti();
    } else if (inMulti && command.getCommand() == Command.EXEC) {
      executed(reply, awaited);
    } else if (inMulti) {
      queue(command);
    } else if (reply == ERROR) {
      to.failed(command);
    } else {
      succeeded(command, reply, awaited, to);
    }
  }

  private void queue(CommandArguments command) {
    if (queuedBytes <= MOST_QUEUED_BYTES) {
      boolean fits = queuedBytes + SharedCommands.bytes(command) <= MOST_QUEUED_BYTES / 2;
      CommandArguments kept = fits || isSmall(command) ? command : withoutValues(command);
      queuedBytes += SharedCommands.bytes(kept);
      queued.add(queuedBytes <= MOST_QUEUED_BYTES ? kept : ANY_CHANGE);
    }
  }

  private void succeeded(
      CommandArguments command, @Nullable Object reply, boolean awaited, CommandListener to) {
    evidence.succeeded(command);
    if (awaited) {
      to.endedBeforeOffset(command, reply);
    } else {
      to.ended(command, reply);
    }
  }

  private void executed(@Nullable Object reply, boolean awaited) {
    List<?> replies = reply instanceof List<?> all ? all : List.of();
    for (int i = 0; i < queued.size(); i++) {
      if (i < replies.size()) {
        succeeded(queued.get(i), replies.get(i), awaited, listener);
      } else {
        listener.failed(queued.get(i));
      }
    }
    endOfMulti();
  }

  private void endOfMulti() {
    inMulti = false;
    queued.clear();
    queuedBytes = 0;
  }

  /** Reports all pending commands after the connection broke. They may have run. */
  void broken(boolean timedOut) {
    reportGroup();
    for (CommandArguments command : queued) {
      unanswered(command, timedOut);
    }
    endOfMulti();
    if (beforeOffset > 0) {
      beforeOffset = 0;
      listener.unreplicated(false); // It concerns the writes that already have their replies.
    }
    while (!sent.isEmpty()) {
      unanswered(sent.remove(), timedOut);
    }
  }

  private void unanswered(CommandArguments command, boolean timedOut) {
    if (timedOut) {
      evidence.timedOut(command);
    }
    listener.failed(command);
  }
}
