package io.github.jedisfailover.internal.client.pool.connection;

import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.args.Rawable;
import redis.clients.jedis.commands.ProtocolCommand;

/**
 * Tracks the state that a borrower's commands leave on a connection: a subscription, an open
 * transaction, another user or another database. The pool uses it to reset or close a returned
 * connection, so that the next borrower does not inherit that state. Only the borrower may use it.
 */
@NullMarked
public final class DirtyState {
  /** What a command does to the connection. */
  private enum Effect {
    /** Changes the connection permanently, or may leave messages and replies in flight. */
    LASTS,
    SUBSCRIBES,
    UNSUBSCRIBES,
    SELECTS,
    WATCHES,
    UNWATCHES,
    BEGINS,
    ENDS,
    BY_OPTION
  }

  private static final Map<String, Effect> BY_NAME = new HashMap<>();

  /** The effects by Jedis' enum, for a fast lookup. A Jedis version may lack some commands. */
  private static final Map<Command, Effect> KNOWN = new EnumMap<>(Command.class);

  /** The subcommands of {@code CLIENT} that change the connection. All others are harmless. */
  private static final Set<String> OPTIONS = Set.of("REPLY", "TRACKING", "NO-EVICT", "NO-TOUCH");

  private static final int LONGEST;

  static {
    put(Effect.LASTS, "AUTH", "HELLO", "RESET", "QUIT", "MONITOR", "SYNC", "PSYNC");
    put(Effect.SUBSCRIBES, "SUBSCRIBE", "PSUBSCRIBE", "SSUBSCRIBE");
    put(Effect.UNSUBSCRIBES, "UNSUBSCRIBE", "PUNSUBSCRIBE", "SUNSUBSCRIBE");
    put(Effect.SELECTS, "SELECT");
    put(Effect.WATCHES, "WATCH");
    put(Effect.UNWATCHES, "UNWATCH");
    put(Effect.BEGINS, "MULTI");
    put(Effect.ENDS, "EXEC", "DISCARD");
    put(Effect.BY_OPTION, "CLIENT");
    for (Command command : Command.values()) {
      Effect effect = BY_NAME.get(command.name());
      if (effect != null) {
        KNOWN.put(command, effect);
      }
    }
    LONGEST = BY_NAME.keySet().stream().mapToInt(String::length).max().orElse(0);
  }

  private boolean lasting;
  private boolean irregular;
  private boolean selected;
  private boolean watching;
  private boolean queueing;
  private Runnable onSubscribe = () -> {};

  private static void put(Effect effect, String... names) {
    for (String name : names) {
      BY_NAME.put(name, effect);
    }
  }

  private static @Nullable Effect effect(CommandArguments command) {
    ProtocolCommand name = command.getCommand();
    if (name instanceof Command known) {
      return KNOWN.get(known);
    }
    byte[] raw = name.getRaw();
    return raw.length > LONGEST ? null : BY_NAME.get(upper(raw));
  }

  private static String upper(byte[] raw) {
    return new String(raw, StandardCharsets.ISO_8859_1).toUpperCase(Locale.ROOT);
  }

  /** Returns whether the command only ends subscriptions, of which a closed connection has none. */
  static boolean unsubscribes(CommandArguments command) {
    return effect(command) == Effect.UNSUBSCRIBES;
  }

  /** Sets an action that runs before each command that subscribes. */
  public void onSubscribe(Runnable action) {
    onSubscribe = action;
  }

  void sent(CommandArguments command) {
    Effect effect = effect(command);
    if (effect == null) {
      return;
    }
    switch (effect) {
      case LASTS, UNSUBSCRIBES -> lasting = true;
      case SUBSCRIBES -> {
        lasting = true;
        irregular = true;
        onSubscribe.run();
      }
      case SELECTS -> selected = true;
      case WATCHES -> watching = true;
      case UNWATCHES -> watching = false;
      case BEGINS -> queueing = true;
      case ENDS -> {
        queueing = false;
        watching = false;
      }
      case BY_OPTION -> {
        String option = option(command);
        lasting |= OPTIONS.contains(option);
        irregular |= "REPLY".equals(option);
      }
    }
  }

  private static String option(CommandArguments client) {
    int index = 0;
    for (Rawable argument : client) {
      if (index++ == 1) { // Index 0 is the command's name.
        return upper(argument.getRaw());
      }
    }
    return "";
  }

  /** Returns false after a subscription or {@code CLIENT REPLY}. */
  boolean hasOneReplyPerCommand() {
    return !irregular;
  }

  /** Returns whether the connection must be closed instead of being reused. */
  public boolean isDirty() {
    return lasting || watching || queueing;
  }

  /** Whether the next command will only be queued. */
  public boolean isQueueing() {
    return queueing;
  }

  public boolean hasSelected() {
    return selected;
  }

  /** Records that the pool's database has been selected again. */
  public void selectedBack() {
    selected = false;
  }
}
