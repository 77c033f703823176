package io.github.jedisfailover.internal.monitor.link;

import io.github.jedisfailover.internal.base.connection.Connections;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.commands.ProtocolCommand;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Makes a master that has just been demoted reject writes until its clients are disconnected. These
 * clients were blocked by the pause, or do not know of the switchover yet. With {@code
 * replica-read-only no}, the node would accept their writes and lose them at its next
 * resynchronization.
 */
@NullMarked
final class LateWrites {
  private static final String OPTION = "replica-read-only";
  private static final String WRITABLE = "slave_read_only:0";

  private final Function<Command, ProtocolCommand> renamed;

  /** The thread that closes the link reads this too. */
  private volatile boolean refused;

  LateWrites(Function<Command, ProtocolCommand> renamed) {
    this.renamed = renamed;
  }

  /** Returns whether the node rejects writes from now on. */
  boolean refuse(Connection replica) {
    String info = Connections.ask(replica, renamed.apply(Command.INFO), "replication");
    if (!info.contains(WRITABLE)) {
      return true;
    }
    refused = config(replica, "SET", OPTION, "yes");
    return refused;
  }

  /** Whether the node's original setting still has to be restored. */
  boolean areRefused() {
    return refused;
  }

  /**
   * Restores the setting, and rewrites the configuration file because a role change since then may
   * have saved the temporary value.
   */
  void endRefusal(Connection node) {
    if (refused && config(node, "SET", OPTION, "no")) {
      refused = false;
      config(node, "REWRITE");
    }
  }

  private boolean config(Connection node, String... arguments) {
    try {
      Connections.ask(node, renamed.apply(Command.CONFIG), arguments);
      return true;
    } catch (JedisDataException e) {
      return false; // The monitors' user may lack this permission, which Sentinel does not need.
    }
  }
}
