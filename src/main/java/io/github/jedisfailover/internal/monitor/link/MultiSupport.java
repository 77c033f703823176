package io.github.jedisfailover.internal.monitor.link;

import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.commands.ProtocolCommand;

/** Checks whether a node lets this monitor use transactions. */
@NullMarked
final class MultiSupport {
  private MultiSupport() {}

  /**
   * Whether the node accepts EXEC. A transaction that cannot end would queue all later commands,
   * including PING.
   */
  static boolean mayEnd(Function<Command, ProtocolCommand> renamed, Connection connection) {
    connection.sendCommand(renamed.apply(Command.EXEC));
    Object reply = connection.getMany(1).get(0);
    return reply instanceof Exception && CommandRejections.of(reply).isEmpty();
  }
}
