package io.github.jedisfailover.internal.client.routing;

import io.github.jedisfailover.config.SideEffect;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.commands.ProtocolCommand;

/**
 * Commands whose replies can turn out wrong when their master is lost: they change the data, or
 * tell why they did not. Thread-safe.
 */
@NullMarked
public final class DataWrites {
  /**
   * Are about the server or the connection, or reach whoever listens now. {@code EXEC} is as good
   * as what it runs.
   */
  private static final Set<String> OTHERS =
      Set.of(
          """
          ACL ASKING AUTH BGREWRITEAOF BGSAVE CLIENT CLUSTER COMMAND CONFIG DEBUG DISCARD ECHO EXEC
          FAILOVER HELLO HOTKEYS INFO LASTSAVE LATENCY MEMORY MODULE MONITOR MULTI OBJECT PING
          PSUBSCRIBE PSYNC PUBLISH PUBSUB PUNSUBSCRIBE QUIT READONLY READWRITE REPLCONF REPLICAOF
          RESET ROLE SAVE SCRIPT SELECT SENTINEL SHUTDOWN SLAVEOF SLOWLOG SPUBLISH SSUBSCRIBE
          SUBSCRIBE SUNSUBSCRIBE SYNC TIME UNSUBSCRIBE UNWATCH WAIT WAITAOF WATCH XINFO
          """
              .trim()
              .split("\\s+"));

  private static final Set<String> BY_ARGUMENTS =
      Set.of("BITFIELD", "GEORADIUS", "GEORADIUSBYMEMBER", "SORT", "FUNCTION");

  private enum Rule {
    WRITES,
    READS,
    BY_ARGUMENTS
  }

  private static final Rule[] KNOWN = new Rule[Command.values().length];

  static {
    for (Command command : Command.values()) {
      KNOWN[command.ordinal()] = rule(command);
    }
  }

  /** Of modules, mostly. Enum constants only: their number is bounded. */
  private static final Map<ProtocolCommand, Rule> OTHER_ENUMS = new ConcurrentHashMap<>();

  private DataWrites() {}

  public static boolean contain(CommandArguments command) {
    ProtocolCommand name = command.getCommand();
    Rule rule;
    if (name instanceof Command known) {
      rule = KNOWN[known.ordinal()];
    } else if (name instanceof Enum<?>) {
      rule = OTHER_ENUMS.computeIfAbsent(name, DataWrites::rule);
    } else {
      rule = rule(name);
    }
    return rule == Rule.WRITES
        || rule == Rule.BY_ARGUMENTS && SideEffects.of(command) != SideEffect.READ;
  }

  private static Rule rule(ProtocolCommand command) {
    String name = CommandNames.upper(command);
    if (BY_ARGUMENTS.contains(name)) {
      return Rule.BY_ARGUMENTS;
    }
    boolean reads =
        OTHERS.contains(name) || ReadCommands.changesNothing(new CommandArguments(command));
    return reads ? Rule.READS : Rule.WRITES;
  }
}
