package io.github.jedisfailover.internal.monitor.link;

import io.github.jedisfailover.internal.base.connection.Connections;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.commands.ProtocolCommand;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Writes to a master that has just become a replica, by clients that waited in its pause or have
 * not heard of the switch. With {@code replica-read-only no} the node would take them, and throw
 * them away with its next copy: it is read-only until those clients have left.
 */
@NullMarked
final class LateWrites {
  private static final String OPTION = "replica-read-only";
  private static final String WOULD_BE_TAKEN = "slave_read_only:0";

  private final Function<Command, ProtocolCommand> called;

  /** Read by whoever closes the link, too. */
  private volatile boolean refused;

  LateWrites(Function<Command, ProtocolCommand> called) {
    this.called = called;
  }

  /** Returns whether the node refuses them from now on. */
  boolean refuse(Connection replica) {
    String info = Connections.ask(replica, called.apply(Command.INFO), "replication");
    if (!info.contains(WOULD_BE_TAKEN)) {
      return true;
    }
    refused = obeys(replica, "SET", OPTION, "yes");
    return refused;
  }

  /** Whether the node still has to get its own setting back. */
  boolean areRefused() {
    return refused;
  }

  /** Whoever changed its role since has kept the setting too, over a restart. */
  void endRefusal(Connection node) {
    if (refused && obeys(node, "SET", OPTION, "no")) {
      refused = false;
      obeys(node, "REWRITE");
    }
  }

  private boolean obeys(Connection node, String... configuration) {
    try {
      Connections.ask(node, called.apply(Command.CONFIG), configuration);
      return true;
    } catch (JedisDataException e) {
      return false; // the monitors' user may lack this right: Sentinels do without it
    }
  }
}
