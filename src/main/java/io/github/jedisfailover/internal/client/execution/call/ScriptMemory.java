package io.github.jedisfailover.internal.client.execution.call;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.execution.marking.ResentScripts;
import io.github.jedisfailover.internal.client.pool.connection.KnownScripts;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.routing.CommandNames;
import io.github.jedisfailover.internal.client.routing.CommandTraits;
import io.github.jedisfailover.internal.client.routing.CommandTraits.Trait;
import io.github.jedisfailover.internal.client.routing.DataWrites;
import io.github.jedisfailover.internal.client.routing.retry.LuaLoops;
import io.github.jedisfailover.internal.client.routing.retry.ReplyEffect;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.args.Rawable;
import redis.clients.jedis.commands.ProtocolCommand;
import redis.clients.jedis.exceptions.JedisNoScriptException;

/**
 * The texts of the scripts that this client has loaded or evaluated: a node that was just promoted,
 * or started again, does not have them. Bounded; thread-safe.
 */
public final class ScriptMemory {
  /** Somebody else may flush the scripts of a node: a pipeline notices that after this time. */
  private static final long BELIEVED_NANOS = 1_000_000_000L;

  // Apart, so that programs which put values into their texts do not push out what was loaded.
  private final ScriptTexts loaded = new ScriptTexts();
  private final ScriptTexts evaluated = new ScriptTexts();
  private final ResentScripts<WriteRecovery> resent = new ResentScripts<>();
  private final FinishedScripts digests = new FinishedScripts();
  private final FinishedScripts functions = new FinishedScripts();
  private final MonotonicClock clock;
  private volatile long flushedAt;

  public ScriptMemory(MonotonicClock clock) {
    this.clock = clock;
    this.flushedAt = clock.nanos();
  }

  /** Looks at a command that is about to be sent; cheap for those that are no scripts. */
  public void note(CommandArguments arguments) {
    ProtocolCommand command = arguments.getCommand();
    if (command == Command.EVAL || command == Command.EVAL_RO) {
      if (arguments.size() > 1) {
        evaluated.remember(CommandNames.at(arguments, 1).getRaw());
      }
    } else if (command == Command.SCRIPT && arguments.size() > 1) {
      noteScript(arguments);
    } else if (command == Command.FUNCTION && DataWrites.contain(arguments)) {
      functions.clear(); // Their code may change.
    }
  }

  /** Notes a command that has had a reply other than an error. It is cheap for most commands. */
  public void succeeded(CommandArguments command) {
    if (CommandTraits.has(command, Trait.SCRIPT)) {
      String name = CommandNames.name(command);
      if (name.startsWith("FCALL")) {
        functions.add(command);
      } else if (name.startsWith("EVALSHA")) {
        digests.add(command);
      }
    }
  }

  /**
   * Returns whether the command runs a script that may never end. Without its text, a script counts
   * as harmless once it has succeeded.
   */
  boolean mayLoop(CommandArguments command) {
    if (!CommandTraits.has(command, Trait.SCRIPT) || command.size() < 2) {
      return false;
    }
    String name = CommandNames.name(command);
    if (name.startsWith("FCALL")) {
      return !functions.contain(command);
    }
    byte[] text = name.startsWith("EVALSHA") ? text(command) : CommandNames.at(command, 1).getRaw();
    return text == null
        ? !digests.contain(command)
        : LuaLoops.arePossibleIn(new String(text, StandardCharsets.ISO_8859_1));
  }

  private void noteScript(CommandArguments arguments) {
    String word = new String(CommandNames.at(arguments, 1).getRaw(), StandardCharsets.ISO_8859_1);
    if (word.equalsIgnoreCase("LOAD") && arguments.size() > 2) {
      loaded.remember(CommandNames.at(arguments, 2).getRaw());
    } else if (word.equalsIgnoreCase("FLUSH")) {
      loaded.clear();
      evaluated.clear();
      flushedAt = clock.nanos();
    }
  }

  /** Whether it is a script by its digest, with a text known here, that only reads. */
  public boolean knowsReadOnly(CommandArguments arguments) {
    return arguments.getCommand() == Command.EVALSHA_RO && text(arguments) != null;
  }

  /** Turns an EVALSHA into an EVAL if its text is known. Any other command stays as it is. */
  public CommandArguments withText(CommandArguments arguments) {
    byte[] text = "EVALSHA".equals(CommandNames.name(arguments)) ? text(arguments) : null;
    return text == null ? arguments : spelt(arguments, text);
  }

  /**
   * The same call with the script's text, if the failure says that the node does not know it.
   *
   * @return {@code null} if the text is not known here either, or the failure is another
   */
  public <T> CommandObject<T> healed(CommandObject<T> command, JedisNoScriptException failure) {
    CommandArguments arguments = command.getArguments();
    byte[] text = byDigest(arguments) ? text(arguments) : null;
    CommandArguments withText = text == null ? null : spelt(arguments, text);
    return withText != null
            && ReplyEffect.of(failure.getMessage(), withText) == ReplyEffect.REJECTED
        ? new CommandObject<>(withText, command.getBuilder())
        : null;
  }

  ResentScripts<WriteRecovery> resent() {
    return resent;
  }

  /** Returns the digest of the script in an EVAL or EVALSHA, and otherwise an empty string. */
  static String digestIn(CommandArguments command) {
    return switch (command.size() < 2 ? "" : CommandNames.name(command)) {
      case "EVAL" -> digest(CommandNames.at(command, 1).getRaw());
      case "EVALSHA" -> digest(command);
      default -> "";
    };
  }

  /** Returns the commands with the text of each script at its first use. */
  public <T> List<CommandArguments> spell(
      List<T> commands, Function<T, CommandArguments> arguments) {
    Speller speller = new Speller(null);
    List<CommandArguments> spelt = new ArrayList<>(commands.size());
    for (T command : commands) {
      spelt.add(speller.spell(arguments.apply(command)));
    }
    return spelt;
  }

  /** Works like {@link #spell}, but omits the texts that this connection has sent recently. */
  public Speller speller(NodeConnection connection) {
    return new Speller(connection);
  }

  private byte[] text(CommandArguments arguments) {
    return arguments.size() < 2 ? null : text(digest(arguments));
  }

  private byte[] text(String digest) {
    byte[] text = loaded.text(digest);
    return text != null ? text : evaluated.text(digest);
  }

  private static String digest(CommandArguments byDigest) {
    return new String(CommandNames.at(byDigest, 1).getRaw(), StandardCharsets.ISO_8859_1)
        .toLowerCase(Locale.ROOT);
  }

  private static boolean byDigest(CommandArguments arguments) {
    ProtocolCommand command = arguments.getCommand();
    return command == Command.EVALSHA || command == Command.EVALSHA_RO;
  }

  /** Keys are taken as they are: a prefix was put before them already. */
  private static CommandArguments spelt(CommandArguments arguments, byte[] text) {
    boolean reads = arguments.getCommand() == Command.EVALSHA_RO;
    CommandArguments spelt = new CommandArguments(reads ? Command.EVAL_RO : Command.EVAL).add(text);
    int i = 0;
    for (Rawable argument : arguments) {
      if (i > 1) {
        spelt.add(argument);
      }
      i++;
    }
    return spelt;
  }

  static String digest(byte[] text) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(text));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JVM has SHA-1", e);
    }
  }

  /** Writes the first use of each script with its text, so that the later ones find it. */
  public final class Speller {
    private final NodeConnection connection;
    private Set<String> told; // null until there is a script
    private KnownScripts known; // null if nothing may be taken for known

    private Speller(NodeConnection connection) {
      this.connection = connection;
    }

    public CommandArguments spell(CommandArguments arguments) {
      if (!byDigest(arguments) || arguments.size() < 2) {
        return arguments;
      }
      String digest = digest(arguments);
      byte[] text = text(digest);
      if (text == null) {
        return arguments;
      }
      if (told == null) {
        told = new HashSet<>();
        known = connection == null ? null : connection.scripts();
      }
      return isKnown(digest) || !told.add(digest) ? arguments : spelt(arguments, text);
    }

    private boolean isKnown(String digest) {
      long notBefore = clock.nanos() - BELIEVED_NANOS;
      return known != null && known.has(digest, notBefore - flushedAt < 0 ? flushedAt : notBefore);
    }

    /**
     * All was answered.
     *
     * @param errors whether there was one, which may have been about a script
     */
    public void answered(boolean errors) {
      if (known != null && errors) {
        known.forget();
      } else if (known != null && !told.isEmpty()) {
        known.add(told, clock.nanos());
      }
    }
  }
}
