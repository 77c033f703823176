package io.github.jedisfailover.internal.base.connection;

import io.github.jedisfailover.internal.base.text.Parsed;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;

/**
 * Sends the {@code SENTINEL} subcommands that describe one group. {@link InstanceFields} reads the
 * instances in their replies.
 */
@NullMarked
public final class SentinelQueries {
  public static final String MASTER_ADDRESS = "GET-MASTER-ADDR-BY-NAME";

  private SentinelQueries() {}

  /** Buffers the subcommand. All that are buffered go out in one packet when a reply is read. */
  public static void send(Connection connection, String masterName, String subcommand) {
    connection.sendCommand(Command.SENTINEL, subcommand, masterName);
  }

  /** Returns the subcommand's reply. An error reply is returned as an exception, not thrown. */
  public static @Nullable Object ask(Connection connection, String masterName, String subcommand) {
    send(connection, masterName, subcommand);
    return connection.getMany(1).get(0);
  }

  /**
   * Parses a reply to {@link #MASTER_ADDRESS}. The result is empty unless it is a valid address.
   */
  public static Optional<NodeAddress> address(@Nullable Object reply) {
    List<String> pair = Connections.texts(reply);
    return pair.size() == 2 ? Parsed.address(pair.get(0), pair.get(1)) : Optional.empty();
  }
}
