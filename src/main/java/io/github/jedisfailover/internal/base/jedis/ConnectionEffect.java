package io.github.jedisfailover.internal.base.jedis;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Iterator;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.args.Rawable;
import redis.clients.jedis.util.SafeEncoder;

/** The effect of a command on the connection that runs it. Pure. */
@NullMarked
enum ConnectionEffect {
  NONE,
  /** The command leaves no state, but concerns its connection or server, and is never retried. */
  ONE_CALL,
  /** The same command restores the state on another connection. */
  SETTING,
  /** The state ends only with the connection. */
  LASTING,
  SUBSCRIBE,
  UNSUBSCRIBE,
  /** Afterwards, the replies no longer correspond to the commands. */
  STREAM,
  WATCH,
  UNWATCH,
  MULTI,
  EXEC,
  DISCARD;

  private static final ConnectionEffect[] BY_ORDINAL =
      Stream.of(Command.values())
          .map(known -> named(known.name()))
          .toArray(ConnectionEffect[]::new);

  static ConnectionEffect of(CommandArguments command) {
    ConnectionEffect effect =
        command.getCommand() instanceof Command known
            ? BY_ORDINAL[known.ordinal()]
            : named(word(command, 0));
    if (effect != ONE_CALL) {
      return effect;
    }
    return switch (word(command, 0)) {
      case "HELLO" -> command.size() > 1 ? LASTING : ONE_CALL;
      case "CLIENT" -> ofClient(word(command, 1));
      default -> ONE_CALL;
    };
  }

  private static ConnectionEffect named(String name) {
    return switch (name) {
      case "CLIENT", "HELLO", "SHUTDOWN", "QUIT" -> ONE_CALL;
      case "SELECT", "AUTH" -> SETTING;
      case "RESET", "HIMPORT" -> LASTING;
      case "SUBSCRIBE", "PSUBSCRIBE", "SSUBSCRIBE" -> SUBSCRIBE;
      case "UNSUBSCRIBE", "PUNSUBSCRIBE", "SUNSUBSCRIBE" -> UNSUBSCRIBE;
      case "MONITOR", "SYNC", "PSYNC" -> STREAM;
      case "WATCH", "UNWATCH", "MULTI", "EXEC", "DISCARD" -> valueOf(name);
      default -> NONE;
    };
  }

  private static ConnectionEffect ofClient(String subcommand) {
    return switch (subcommand) {
      // The ID is valid only while the object keeps its connection.
      case "ID", "SETNAME", "SETINFO", "NO-EVICT", "NO-TOUCH" -> SETTING;
      case "TRACKING" -> LASTING;
      case "REPLY" -> STREAM;
      default -> ONE_CALL;
    };
  }

  /** Returns whether the command would only reply {@code OK} on any of the client's connections. */
  static boolean changesNothing(CommandArguments command, JedisClientConfig config) {
    return switch (word(command, 0)) {
      case "UNWATCH" -> command.size() == 1;
      case "SELECT" ->
          command.size() == 2 && word(command, 1).equals(Integer.toString(config.getDatabase()));
      case "AUTH" -> isConfiguredLogin(command, config);
      default -> false;
    };
  }

  private static boolean isConfiguredLogin(CommandArguments auth, JedisClientConfig config) {
    String password = config.getPassword();
    if (password == null || auth.size() < 2 || auth.size() > 3) {
      return false;
    }
    String user = auth.size() == 3 ? SafeEncoder.encode(argument(auth, 1)) : "default";
    return user.equals(Objects.requireNonNullElse(config.getUser(), "default"))
        && MessageDigest.isEqual(argument(auth, auth.size() - 1), SafeEncoder.encode(password));
  }

  /** Returns an argument in upper case, or an empty text if it is missing. The name is at 0. */
  static String word(CommandArguments command, int index) {
    return index < command.size()
        ? new String(argument(command, index), StandardCharsets.ISO_8859_1).toUpperCase(Locale.ROOT)
        : "";
  }

  private static byte[] argument(CommandArguments command, int index) {
    Iterator<Rawable> arguments = command.iterator();
    for (int i = 0; i < index; i++) {
      arguments.next();
    }
    return arguments.next().getRaw();
  }
}
