package io.github.jedisfailover.internal.base.jedis;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.Protocol.Keyword;

/** The state that an application's commands have left on the server. Pure, and not thread-safe. */
@NullMarked
final class ConnectionState {
  private final Map<String, CommandArguments> settings = new LinkedHashMap<>();
  private boolean watching;
  private boolean watchLost;
  private boolean queueing;
  private boolean lasting;
  private boolean lastingLost;
  private boolean multiLost;

  /** Records a command that the server has run without an error. */
  void ran(CommandArguments command, ConnectionEffect effect, JedisClientConfig config) {
    switch (effect) {
      case SETTING -> {
        String name = ConnectionEffect.word(command, 0);
        String key = "CLIENT".equals(name) ? ConnectionEffect.word(command, 1) : name;
        settings.remove(key);
        if (!ConnectionEffect.changesNothing(command, config)) {
          settings.put(key, command);
        }
      }
      case LASTING, STREAM -> {
        lasting = true;
        if ("RESET".equals(ConnectionEffect.word(command, 0))) {
          settings.clear();
          endTransaction();
        }
      }
      case WATCH -> watching = true;
      case UNWATCH -> endTransaction();
      case MULTI -> queueing = true;
      default -> {}
    }
  }

  /** Ends {@code MULTI} and {@code WATCH}. */
  void endTransaction() {
    queueing = false;
    watching = false;
    watchLost = false;
    multiLost = false;
  }

  void connectionLost() {
    watchLost = watching;
    lastingLost = lasting;
    multiLost = queueing; // Without its MULTI, the rest of a transaction would run at once.
  }

  /** Returns the commands that restore the settings on a new connection. */
  List<CommandArguments> settings() {
    return List.copyOf(settings.values());
  }

  /** Returns the commands that end this state, or null if only closing the connection does. */
  @Nullable List<CommandArguments> resets(JedisClientConfig config) {
    List<CommandArguments> resets = new ArrayList<>();
    for (String setting : settings.keySet()) {
      switch (setting) {
        case "SELECT" -> resets.add(new CommandArguments(Command.SELECT).add(config.getDatabase()));
        case "SETNAME" ->
            resets.add(
                new CommandArguments(Command.CLIENT)
                    .add(Keyword.SETNAME)
                    .add(Objects.requireNonNullElse(config.getClientName(), "")));
        case "ID", "SETINFO" -> {}
        default -> {
          return null; // NOPMD An empty list means that the connection is clean.
        }
      }
    }
    if (watching) {
      resets.add(new CommandArguments(Command.UNWATCH));
    }
    return lasting || queueing ? null : resets;
  }

  /** Returns an empty value for the configured database. */
  OptionalInt database() {
    CommandArguments select = settings.get("SELECT");
    return select == null
        ? OptionalInt.empty()
        : OptionalInt.of(Integer.parseInt(ConnectionEffect.word(select, 1)));
  }

  /** Returns whether a subscription depends on the connection's login, ID or tracking. */
  boolean affectsSubscriptions() {
    return lasting || settings.containsKey("AUTH") || settings.containsKey("ID");
  }

  boolean isEmpty() {
    return settings.isEmpty() && !watching && !queueing && !lasting;
  }

  boolean isWatching() {
    return watching;
  }

  /** Returns whether a watched key may have changed unnoticed. */
  boolean isWatchLost() {
    return watchLost;
  }

  boolean isQueueing() {
    return queueing;
  }

  /** Returns whether a state that cannot be restored has ended with its connection. */
  boolean isLost() {
    return lastingLost || multiLost;
  }
}
