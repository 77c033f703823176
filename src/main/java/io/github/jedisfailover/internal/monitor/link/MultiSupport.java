package io.github.jedisfailover.internal.monitor.link;

import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.commands.ProtocolCommand;

/** Whether a node lets this monitor use transactions. */
@NullMarked
final class MultiSupport {
  private MultiSupport() {}

  /** One that the node would not end would swallow all that follows, PING too. */
  static boolean mayEnd(Function<Command, ProtocolCommand> called, Connection connection) {
    connection.sendCommand(called.apply(Command.EXEC));
    Object answer = connection.getMany(1).get(0);
    return answer instanceof Exception && CommandRejections.of(answer).isEmpty();
  }
}
