package io.github.jedisfailover.internal.base.connection;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;

/**
 * Whom a voter voted for last, as any Sentinel tells it. The question changes nothing: nobody gets
 * a vote in the epoch 0.
 *
 * @param leader identity of the one that got the vote, or {@code *}: nobody, or it has forgotten
 * @param epoch of that vote
 */
@NullMarked
public record LastVote(String leader, long epoch) {
  private static final String NOBODY = "0".repeat(40);

  /**
   * Its reply is to be read after this.
   *
   * @param master as the voter knows it
   */
  public static void ask(Connection connection, NodeAddress master) {
    connection.sendCommand(
        Command.SENTINEL,
        "IS-MASTER-DOWN-BY-ADDR",
        master.host(),
        Integer.toString(master.port()),
        "0",
        NOBODY);
  }

  /** Empty if it refuses the question. */
  public static Optional<LastVote> of(Object reply) {
    return reply instanceof List<?> words && words.size() == 3 && words.get(2) instanceof Long epoch
        ? Optional.of(new LastVote(Connections.text(words.get(1)), epoch))
        : Optional.empty();
  }

  public boolean isForSomebody() {
    return !leader.equals("*");
  }
}
