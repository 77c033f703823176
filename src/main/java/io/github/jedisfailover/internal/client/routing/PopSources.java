package io.github.jedisfailover.internal.client.routing;

import io.github.jedisfailover.internal.client.routing.CommandTraits.Trait;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;

/** Describes a pop whose keys do not exist, so that it would change nothing. Pure. */
@NullMarked
public final class PopSources {
  private PopSources() {}

  /** Returns a query for the number of existing keys from which a pop takes, or else null. */
  public static @Nullable CommandArguments existing(CommandArguments command) {
    List<Object> keys = List.copyOf(command.getKeys());
    boolean pops =
        CommandTraits.has(command, Trait.POP) || CommandTraits.has(command, Trait.BLOCKING_POP);
    String name = CommandNames.name(command);
    if (!pops || keys.isEmpty() || "XREADGROUP".equals(name)) {
      return null;
    }
    CommandArguments exists = new CommandArguments(Command.EXISTS);
    boolean moves = name.contains("MOVE") || name.endsWith("LPUSH");
    (moves ? keys.subList(0, 1) : keys).forEach(exists::add);
    return exists;
  }

  /** Returns the server's reply to a pop that does not block, if none of its keys exists. */
  public static @Nullable Object emptyReply(CommandArguments pop) {
    String name = CommandNames.name(pop);
    return name.startsWith("ZPOP") || "SPOP".equals(name) && pop.size() > 2 ? List.of() : null;
  }
}
