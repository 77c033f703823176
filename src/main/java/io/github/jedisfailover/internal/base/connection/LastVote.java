package io.github.jedisfailover.internal.base.connection;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;

/**
 * A monitor's last vote in a leader election, as any Sentinel reports it. The query changes
 * nothing, because no vote is granted in epoch 0.
 *
 * @param leader the ID of the monitor that got the vote; {@code *} if the monitor has not voted or
 *     has forgotten for whom
 * @param epoch the epoch of the vote
 */
@NullMarked
public record LastVote(String leader, long epoch) {
  private static final String UNUSED_ID = "0".repeat(40);

  /**
   * Sends the query. The caller reads the reply and passes it to {@link #of}.
   *
   * @param master the master's address as the monitor knows it
   */
  public static void send(Connection connection, NodeAddress master) {
    connection.sendCommand(
        Command.SENTINEL,
        "IS-MASTER-DOWN-BY-ADDR",
        master.host(),
        Integer.toString(master.port()),
        "0",
        UNUSED_ID);
  }

  /** Parses the reply. The result is empty if the monitor has rejected the query. */
  public static Optional<LastVote> of(@Nullable Object reply) {
    return reply instanceof List<?> items && items.size() == 3 && items.get(2) instanceof Long epoch
        ? Optional.of(new LastVote(Connections.text(items.get(1)), epoch))
        : Optional.empty();
  }

  public boolean hasLeader() {
    return !leader.equals("*");
  }
}
