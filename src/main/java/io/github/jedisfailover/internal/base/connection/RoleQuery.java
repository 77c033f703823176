package io.github.jedisfailover.internal.base.connection;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * A node's own word of its role. An application's user often may not run ROLE and INFO, which Redis
 * counts among the dangerous commands; a greeting tells the role too.
 */
@NullMarked
public final class RoleQuery {
  private RoleQuery() {}

  /** {@code master}, or another word. */
  public static String of(Connection connection) {
    try {
      return Connections.reply(connection, Command.ROLE) instanceof List<?> reply
              && !reply.isEmpty()
          ? Connections.text(reply.get(0))
          : "";
    } catch (JedisDataException e) {
      return byGreeting(connection);
    }
  }

  /** From Redis 6 on; in RESP2 names and values come in turn. */
  public static String byGreeting(Connection connection) {
    return new InstanceFields(Connections.reply(connection, Command.HELLO)).get("role", "");
  }
}
