package io.github.jedisfailover.internal.client.probe;

import io.github.jedisfailover.internal.client.lag.Progress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisException;

/** Asks a node for its place in the replication. */
public final class ReplicationInfo {
  /** To be sent as it is. */
  public static final CommandArguments QUESTION =
      new CommandArguments(Command.INFO).add("replication");

  private ReplicationInfo() {}

  /**
   * @return empty if the answer cannot be understood
   * @throws JedisException if there is no answer, or an error
   */
  public static Optional<Progress> ask(Connection connection) {
    return read(connection.executeCommand(QUESTION));
  }

  /**
   * @param reply to {@link #QUESTION}; anything else tells nothing
   */
  public static Optional<Progress> read(Object reply) {
    return reply instanceof byte[] text
        ? Progress.parse(new String(text, StandardCharsets.UTF_8))
        : Optional.empty();
  }
}
