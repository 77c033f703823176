package io.github.jedisfailover.internal.client.routing;

import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.args.Rawable;

/** Reads names and options out of a command; for slow paths, since every call makes a string. */
public final class CommandNames {
  private static final List<String> BY_ORDINAL =
      Stream.of(Command.values()).map(CommandNames::upper).toList();

  private CommandNames() {}

  /** The command's name in upper case; never a key or a value, so it may be shown to people. */
  public static String name(CommandArguments command) {
    return command.getCommand() instanceof Command known
        ? BY_ORDINAL.get(known.ordinal())
        : upper(command.getCommand());
  }

  static String upper(Rawable argument) {
    return new String(argument.getRaw(), StandardCharsets.ISO_8859_1).toUpperCase(Locale.ROOT);
  }

  /** The argument at {@code index}, which exists; Jedis' own look-up came with 7.1. */
  public static Rawable at(CommandArguments command, int index) {
    Iterator<Rawable> arguments = command.iterator();
    for (int i = 0; i < index; i++) {
      arguments.next();
    }
    return arguments.next();
  }

  /** The argument at {@code index} in upper case, empty if there is none. */
  static String upper(CommandArguments command, int index) {
    return index < command.size() ? upper(at(command, index)) : "";
  }

  /** A copy with another argument at {@code index}; the name is at 0. */
  public static CommandArguments with(CommandArguments command, int index, String argument) {
    CommandArguments copy = new CommandArguments(command.getCommand());
    int i = 0;
    for (Rawable old : command) {
      if (i == index) {
        copy.add(argument);
      } else if (i > 0) {
        copy.add(old);
      }
      i++;
    }
    return copy;
  }

  /** The argument at {@code index}, byte for byte; empty if there is none. */
  public static String exact(CommandArguments command, int index) {
    return index < command.size()
        ? new String(at(command, index).getRaw(), StandardCharsets.ISO_8859_1)
        : "";
  }
}
