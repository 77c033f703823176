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
    Object previous = null;
    for (Object item : reply instanceof List<?> fields ? fields : List.of()) {
      if (item instanceof Map.Entry<?, ?> field && is("role", field.getKey())) {
        return is("master", field.getValue());
      }
      if (is("role", previous)) {
        return is("master", item);
      }
      previous = item;
    }
    return true;
  }

  private static boolean is(String word, @Nullable Object item) {
    return item instanceof byte[] text && word.equals(SafeEncoder.encode(text));
  }
}
