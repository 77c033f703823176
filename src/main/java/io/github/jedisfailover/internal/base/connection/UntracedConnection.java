package io.github.jedisfailover.internal.base.connection;

import io.github.jedisfailover.internal.base.jedis.ConnectionFields;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.JedisSocketFactory;
import redis.clients.jedis.commands.ProtocolCommand;

/**
 * A connection for the library's own commands, which Java agents do not trace. Each heartbeat and
 * poll would otherwise start a trace.
 */
@NullMarked
final class UntracedConnection extends LinkConnection {
  UntracedConnection(JedisSocketFactory socket, JedisClientConfig config, Consumer<String> onBusy) {
    super(socket, config, onBusy);
  }

  @Override
  public void sendCommand(CommandArguments command) {
    ConnectionFields.sendUntraced(this, command);
  }

  @Override
  public void sendCommand(ProtocolCommand command, byte[]... arguments) {
    sendCommand(new CommandArguments(command).addObjects((Object[]) arguments));
  }

  /** No command of the library is a blocking one or has hooks. */
  @Override
  public <T> T executeCommand(CommandObject<T> command) {
    return command.getBuilder().build(executeCommand(command.getArguments()));
  }
}
