package io.github.jedisfailover.internal.client.pool.connection;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.util.SafeEncoder;

/**
 * Queries a node's role with {@code HELLO}, which needs no permission and costs less than {@code
 * INFO}.
 */
@NullMarked
public final class HelloRole {
  /** Without arguments, the command does not change the connection. */
  public static final CommandArguments QUERY = new CommandArguments(Protocol.Command.HELLO);

  private HelloRole() {}

  /** Returns false only if the reply names another role. A proxy may not know the command. */
  public static boolean allowsMaster(@Nullable Object reply) {
    String role = field(reply, "role");
    return role.isEmpty() || "master".equals(role);
  }

  /** Returns a text field of the reply, or an empty string if it is missing. */
  public static String field(@Nullable Object reply, String name) {
    Object previous = null;
    for (Object item : reply instanceof List<?> fields ? fields : List.of()) {
      if (item instanceof Map.Entry<?, ?> field && name.equals(text(field.getKey()))) {
        return text(field.getValue());
      }
      if (name.equals(text(previous))) {
        return text(item);
      }
      previous = item;
    }
    return "";
  }

  private static String text(@Nullable Object item) {
    return item instanceof byte[] bytes ? SafeEncoder.encode(bytes) : "";
  }
}
