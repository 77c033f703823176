package io.github.jedisfailover.internal.discovery.observer.voter;

import io.github.jedisfailover.internal.base.connection.BriefTalks;
import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.text.ProtocolText;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/** Gives an order to the first voter that can be reached. Thread-safe. */
public final class VoterOrders {
  /** With a capital letter in Redis 6.2. */
  private static final Pattern UNKNOWN =
      Pattern.compile(ProtocolText.UNKNOWN_SUBCOMMAND, Pattern.CASE_INSENSITIVE);

  /** What a Sentinel says that cannot hand over in step with its master, or not with this one. */
  private static final Pattern NOT_COORDINATED =
      Pattern.compile("(?i)" + ProtocolText.WRONG_ARITY + "|ERR (unknown|syntax)|NOGOODPRIMARY");

  /** Another voter can do what this one cannot. */
  private static final String BUSY_WITH_ITSELF = ProtocolText.TILT;

  private final List<NodeAddress> voters;
  private final VoterAccess access;
  private final BriefTalks talks;

  public VoterOrders(List<NodeAddress> voters, VoterAccess access) {
    this.voters = voters;
    this.access = access;
    this.talks =
        new BriefTalks(
            access.config(ProtocolText.OBSERVER_NAME + "-order", VoterAccess.TIMEOUT_MILLIS));
  }

  /**
   * {@code SENTINEL SWITCHOVER}; to the best replica by {@code SENTINEL FAILOVER} if the voter is a
   * Sentinel, which does not know the former. A second voter that is asked about one under way says
   * INPROG.
   *
   * @param to the replica to promote; empty for the best one
   * @param limit how long the voter may take
   * @return why it is not done; empty if it was done or begun
   */
  public Optional<String> switchover(Optional<NodeAddress> to, Duration limit) {
    String reason = "";
    for (NodeAddress voter : voters) {
      try {
        Optional<String> refusal =
            talks.ask(voter, connection -> order(connection, voter, to, limit));
        if (refusal.filter(r -> r.startsWith(BUSY_WITH_ITSELF)).isEmpty()) {
          return refusal;
        }
        reason = voter + ": " + refusal.get();
      } catch (JedisDataException e) {
        return Optional.of(String.valueOf(e.getMessage())); // refused at the log-in
      } catch (JedisException e) {
        reason = voter + ": " + e.getMessage();
      }
    }
    return Optional.of("ERR no monitor can run the switchover now. Last failure: " + reason);
  }

  private Optional<String> order(
      Connection connection, NodeAddress voter, Optional<NodeAddress> to, Duration limit) {
    List<String> words = new ArrayList<>(List.of("SWITCHOVER", access.masterName()));
    to.ifPresent(a -> words.addAll(List.of(a.host(), Integer.toString(a.port()))));
    // The reply comes when all is done.
    connection.setSoTimeout((int) limit.toMillis());
    Optional<String> refusal = ask(connection, voter, words);
    if (refusal.filter(r -> UNKNOWN.matcher(r).lookingAt()).isEmpty()) {
      return refusal;
    }
    return to.isEmpty()
        ? failover(connection, voter)
        : Optional.of(
            "ERR monitor "
                + voter
                + " does not accept a target because it is a Redis Sentinel or an older monitor,"
                + " which chooses the replica itself. Call switchover() without a target");
  }

  /** From Valkey 9 on a Sentinel can have writes wait until the replica has all of them. */
  private Optional<String> failover(Connection connection, NodeAddress sentinel) {
    Optional<String> refusal =
        ask(connection, sentinel, List.of("FAILOVER", access.masterName(), "COORDINATED"));
    return refusal.filter(r -> NOT_COORDINATED.matcher(r).lookingAt()).isPresent()
        ? ask(connection, sentinel, List.of("FAILOVER", access.masterName()))
        : refusal;
  }

  /** What was sent may have been done: another voter is not asked instead. */
  private static Optional<String> ask(
      Connection connection, NodeAddress voter, List<String> words) {
    try {
      Connections.ask(connection, Command.SENTINEL, words.toArray(String[]::new));
      return Optional.empty();
    } catch (JedisDataException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    } catch (JedisException e) {
      return Optional.of(
          "ERR monitor "
              + voter
              + " did not reply, so the switchover may have started: "
              + e.getMessage());
    }
  }

  public void close() {
    talks.close();
  }
}
