package io.github.jedisfailover.internal.base.connection;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Queries a node for its role. An application's user often may not run ROLE and INFO, which are in
 * the ACL category {@code @dangerous}. The reply to HELLO contains the role too.
 */
@NullMarked
public final class RoleQuery {
  private RoleQuery() {}

  /** Returns {@code master} for a master, and another text for any other role. */
  public static String of(Connection connection) {
    try {
      return Connections.reply(connection, Command.ROLE) instanceof List<?> reply
              && !reply.isEmpty()
          ? Connections.text(reply.get(0))
          : "";
    } catch (JedisDataException e) {
      return byHello(connection);
    }
  }

  /** Reads the role from the reply to HELLO, which requires Redis 6. Empty if it has none. */
  public static String byHello(Connection connection) {
    return new InstanceFields(Connections.reply(connection, Command.HELLO)).get("role", "");
  }
}
