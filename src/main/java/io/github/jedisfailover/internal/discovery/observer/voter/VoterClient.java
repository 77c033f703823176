package io.github.jedisfailover.internal.discovery.observer.voter;

import io.github.jedisfailover.internal.base.connection.KeptConnection;
import io.github.jedisfailover.internal.base.text.ProtocolText;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Optional;
import redis.clients.jedis.Connection;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Asks one voter about one group. The connection is kept until it is released. Used by one thread.
 */
public final class VoterClient {
  private final NodeAddress voter;
  private final String masterName;
  private final KeptConnection connection;
  private String refusal = "";

  public VoterClient(NodeAddress voter, VoterAccess access) {
    this.voter = voter;
    this.masterName = access.masterName();
    this.connection =
        new KeptConnection(
            voter, access.config(ProtocolText.OBSERVER_NAME, VoterAccess.TIMEOUT_MILLIS));
  }

  public NodeAddress voter() {
    return voter;
  }

  /**
   * The voter's answer; empty if it does not know the group (yet).
   *
   * @throws JedisException if it cannot be reached
   */
  public Optional<VoterAnswer> ask() {
    try {
      return connection.ask(this::consistentAnswer);
    } catch (JedisDataException e) {
      refusal = e.getMessage(); // for example a wrong password
      return Optional.empty();
    }
  }

  private Optional<VoterAnswer> consistentAnswer(Connection open) {
    for (int i = 0; i < VoterQuestions.ATTEMPTS; i++) {
      VoterQuestions.send(open, masterName);
      List<Object> replies = open.getMany(VoterQuestions.REPLIES);
      if (!VoterQuestions.torn(replies)) {
        refusal = VoterQuestions.refusal(replies);
        return VoterQuestions.answer(replies);
      }
    }
    return Optional.empty();
  }

  /** Why the last answer was empty. */
  public String refusal() {
    return refusal;
  }

  /** Ends the connection; the next question opens another. */
  public void release() {
    connection.release();
  }

  /** From any thread: wakes and ends a question under way. */
  public void close() {
    connection.cut();
  }
}
