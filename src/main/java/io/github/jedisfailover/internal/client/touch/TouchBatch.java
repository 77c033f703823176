package io.github.jedisfailover.internal.client.touch;

import io.github.jedisfailover.internal.client.touch.PendingKeys.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;

/** Turns the keys of one period into commands, and bounds the work that they cause. */
@NullMarked
final class TouchBatch {
  static final int MAX_TOUCHES = 2 * PendingKeys.SLOTS;
  static final int MAX_BYTES = 4 << 20;

  /** The master serves other clients between two commands. */
  static final int KEYS_PER_COMMAND = 500;

  /** A command fits into the socket's buffer, so that a frozen master cannot block the write. */
  static final int BYTES_PER_COMMAND = 32 << 10;

  private static final long MIN_PAUSE_MILLIS = 250;
  private static final int KEYS_PER_SECOND = 1 << 14;

  private TouchBatch() {}

  /** Returns the time until the next batch, after one with this many different keys. */
  static long pauseMillis(int keys) {
    return Math.max(MIN_PAUSE_MILLIS, 1_000L * keys / KEYS_PER_SECOND);
  }

  /**
   * Returns the commands for a connection that uses this database before and after them.
   *
   * @param keys as {@link PendingKeys#drain} returns them
   */
  static List<CommandArguments> commands(List<Key> keys, Eviction eviction, int database) {
    List<CommandArguments> commands = new ArrayList<>();
    touches(keys, eviction)
        .forEach(
            (other, names) -> {
              if (other == database) {
                addTouches(names, commands);
              } else {
                commands.add(new CommandArguments(Command.SELECT).add(other));
                addTouches(names, commands);
                commands.add(new CommandArguments(Command.SELECT).add(database));
              }
            });
    return commands;
  }

  /** Names each key once before any key twice, so that the bounds drop only repetitions. */
  private static Map<Integer, List<byte[]>> touches(List<Key> keys, Eviction eviction) {
    Map<Integer, List<byte[]>> byDatabase = new TreeMap<>();
    int touches = 0;
    int bytes = 0;
    for (int round = 0; round < eviction.touchesPerKey; round++) {
      for (Key key : keys) {
        boolean due = round == 0 || key.reads > round;
        if (due && touches < MAX_TOUCHES && bytes + key.name.length <= MAX_BYTES) {
          byDatabase.computeIfAbsent(key.database, any -> new ArrayList<>()).add(key.name);
          touches++;
          bytes += key.name.length;
        }
      }
    }
    return byDatabase;
  }

  private static void addTouches(List<byte[]> names, List<CommandArguments> commands) {
    CommandArguments touch = null;
    int bytes = 0;
    for (byte[] name : names) {
      if (touch == null
          || touch.size() > KEYS_PER_COMMAND
          || bytes + name.length > BYTES_PER_COMMAND) {
        touch = new CommandArguments(Command.TOUCH);
        commands.add(touch);
        bytes = 0;
      }
      touch.add(name);
      bytes += name.length;
    }
  }
}
