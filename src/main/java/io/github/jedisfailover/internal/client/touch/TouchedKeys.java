package io.github.jedisfailover.internal.client.touch;

import io.github.jedisfailover.internal.client.routing.CommandNames;
import io.github.jedisfailover.internal.client.routing.CommandTraits;
import io.github.jedisfailover.internal.client.routing.CommandTraits.Trait;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.args.Rawable;

/**
 * Finds the keys whose access time and frequency a read would update on the master. They are found
 * by position, because a raw command declares no keys. The arguments already have their prefix.
 */
@NullMarked
final class TouchedKeys {
  /** Where a command has those keys. */
  private enum Layout {
    NONE,
    FIRST,
    FIRST_IF_FOUND,
    FIRST_TWO,
    SECOND,
    ALL,
    ALL_THAT_WERE_FOUND,
    ALL_BUT_LAST,
    COUNTED,
    SCRIPT,
    STREAMS
  }

  private static final Layout[] BY_ORDINAL =
      Arrays.stream(Command.values())
          .map(command -> layoutOf(new CommandArguments(command)))
          .toArray(Layout[]::new);

  private TouchedKeys() {}

  private static Layout layoutOf(CommandArguments read) {
    String name = CommandNames.name(read);
    return switch (name) {
      // Redis looks these keys up with LOOKUP_NOTOUCH, as it does for OBJECT.
      case "EXISTS", "TYPE", "TTL", "PTTL", "EXPIRETIME", "PEXPIRETIME" -> Layout.NONE;
      // The first argument of these commands is not a key.
      case "KEYS", "SCAN", "LOLWUT", "JSON.DEBUG" -> Layout.NONE;
      case "TS.MGET", "TS.MRANGE", "TS.MREVRANGE", "TS.QUERYINDEX", "TS.QUERYLABELS" -> Layout.NONE;
      case "GET" -> Layout.FIRST_IF_FOUND;
      case "MGET" -> Layout.ALL_THAT_WERE_FOUND;
      case "FT.SUGGET", "FT.SUGLEN" -> Layout.FIRST;
      case "LCS" -> Layout.FIRST_TWO;
      case "XINFO" -> Layout.SECOND;
      case "SDIFF", "SINTER", "SUNION", "PFCOUNT", "TOUCH" -> Layout.ALL;
      case "JSON.MGET" -> Layout.ALL_BUT_LAST;
      case "SDIFFCARD", "SINTERCARD", "SUNIONCARD", "TS.NRANGE", "TS.NREVRANGE" -> Layout.COUNTED;
      case "ZDIFF", "ZINTER", "ZINTERCARD", "ZUNION" -> Layout.COUNTED;
      case "EVAL", "EVALSHA", "FCALL", "EVAL_RO", "EVALSHA_RO", "FCALL_RO" -> Layout.SCRIPT;
      case "XREAD" -> Layout.STREAMS;
      default ->
          CommandTraits.has(read, Trait.READ_ONLY) && !concernsIndexOrCluster(name)
              ? Layout.FIRST
              : Layout.NONE;
    };
  }

  private static boolean concernsIndexOrCluster(String name) {
    return name.startsWith("FT.")
        || name.startsWith("_FT.")
        || name.startsWith("SEARCH.")
        || name.startsWith("TIMESERIES.");
  }

  /**
   * Passes on the keys of a read that has succeeded. A key that {@code GET} or {@code MGET} did not
   * find is left out, because the application usually stores it next, and the late {@code TOUCH}
   * would count as a hit.
   *
   * @param reply the raw reply, or the result that Jedis has built from it
   */
  static void forEach(CommandArguments read, @Nullable Object reply, Consumer<byte[]> action) {
    Layout layout =
        read.getCommand() instanceof Command known ? BY_ORDINAL[known.ordinal()] : layoutOf(read);
    if (layout == Layout.FIRST || layout == Layout.FIRST_IF_FOUND && reply != null) {
      if (read.size() > 1) { // This path is short enough to be inlined into a hit of the cache.
        action.accept(CommandNames.at(read, 1).getRaw());
      }
    } else if (layout != Layout.NONE && layout != Layout.FIRST_IF_FOUND) {
      forEach(read, layout, reply, action);
    }
  }

  private static void forEach(
      CommandArguments read, Layout usual, @Nullable Object reply, Consumer<byte[]> action) {
    int arguments = read.size() - 1;
    // A borrowed connection keeps only the keys of a long pipeline's commands.
    boolean onlyKeys = usual != Layout.ALL_THAT_WERE_FOUND && read.getKeys().size() == arguments;
    Layout layout = onlyKeys ? Layout.ALL : usual;
    int first =
        switch (layout) {
          case SECOND, COUNTED -> 2;
          case SCRIPT -> 3;
          case STREAMS -> afterStreams(read);
          default -> 1;
        };
    int count =
        switch (layout) {
          case FIRST_TWO -> 2;
          case ALL, ALL_THAT_WERE_FOUND -> arguments;
          case ALL_BUT_LAST -> arguments - 1;
          case COUNTED, SCRIPT -> number(read, first - 1);
          case STREAMS -> (read.size() - first) / 2;
          default -> 1;
        };
    Iterator<?> values =
        layout == Layout.ALL_THAT_WERE_FOUND && reply instanceof List<?> list
            ? list.iterator()
            : null;
    Iterator<Rawable> all = read.iterator();
    for (int i = 0; i - first < count && all.hasNext(); i++) {
      Rawable argument = all.next();
      if (i >= first && (values == null || values.hasNext() && values.next() != null)) {
        action.accept(argument.getRaw());
      }
    }
  }

  private static int afterStreams(CommandArguments read) {
    int index = 1;
    while (index < read.size() && !"STREAMS".equalsIgnoreCase(CommandNames.exact(read, index))) {
      index++;
    }
    return index + 1;
  }

  /** Returns the argument at this index as a number, or 0 if it is not one. */
  static int number(CommandArguments command, int index) {
    try {
      return Integer.parseInt(CommandNames.exact(command, index));
    } catch (NumberFormatException e) {
      return 0;
    }
  }
}
