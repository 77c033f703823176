package io.github.jedisfailover.internal.client.routing.retry;

import io.github.jedisfailover.internal.client.routing.CommandNames;
import io.github.jedisfailover.internal.client.routing.CommandTraits;
import io.github.jedisfailover.internal.client.routing.CommandTraits.Trait;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.args.Rawable;

/**
 * Decides whether a script may publish a message before its first write. A replica delivers that
 * message and then refuses the write, so a retry would deliver it twice. Pure.
 */
@NullMarked
public final class EarlyMessages {
  private static final String PUBLISH = "publish";

  private static final Pattern CALL = Pattern.compile("call\\s*\\(");

  private EarlyMessages() {}

  /** Returns whether a demoted master could deliver a message of this command. */
  public static boolean mayBeSentBy(CommandArguments command) {
    return CommandTraits.has(command, Trait.PUBLISHES)
        || CommandTraits.has(command, Trait.SCRIPT) && !isScriptWithoutMessages(command);
  }

  /** Returns {@code false} for a script whose text is not in the command. */
  static boolean arePossibleIn(CommandArguments script) {
    if (!"EVAL".equals(CommandNames.name(script))) {
      return false;
    }
    String text = CommandNames.exact(script, 1).toLowerCase(Locale.ROOT);
    int first = text.indexOf(PUBLISH);
    if (first >= 0 && (LuaLoops.arePossibleIn(text) || CALL.matcher(text).find(first))) {
      return true;
    }
    int index = 0;
    for (var argument : script) { // The script may get the command's name as an argument.
      if (index++ > 1 && isPublish(argument.getRaw())) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether the command has a script's text, and no argument mentions PUBLISH. */
  static boolean isScriptWithoutMessages(CommandArguments command) {
    boolean without = command.getCommand() == Command.EVAL;
    for (Iterator<Rawable> all = command.iterator(); without && all.hasNext(); ) {
      String argument = new String(all.next().getRaw(), StandardCharsets.ISO_8859_1);
      without = !argument.toLowerCase(Locale.ROOT).contains(PUBLISH);
    }
    return without;
  }

  private static boolean isPublish(byte[] argument) {
    return argument.length <= PUBLISH.length() + 1
        && new String(argument, StandardCharsets.ISO_8859_1).matches("(?i)s?publish");
  }
}
