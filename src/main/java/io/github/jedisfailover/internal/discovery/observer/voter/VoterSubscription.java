package io.github.jedisfailover.internal.discovery.observer.voter;

import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.connection.LinkSocket;
import io.github.jedisfailover.internal.base.text.ProtocolText;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisException;

/**
 * A connection that hears a voter's events and can ask it in between: a switch makes hundreds of
 * observers ask at once, and a new connection each would be what costs most. Used by one thread.
 */
public final class VoterSubscription {
  private final NodeAddress voter;
  private final VoterAccess access;
  private final int silenceMillis;
  private final LinkSocket socket;
  private final Deque<Object> unread = new ArrayDeque<>();
  private Connection connection;
  private List<Object> told; // replies that came unasked with the present event; else null

  /**
   * @param silenceMillis longest wait for an event
   */
  VoterSubscription(NodeAddress voter, VoterAccess access, int silenceMillis) {
    this.voter = voter;
    this.access = access;
    this.silenceMillis = silenceMillis;
    this.socket =
        access.socket(voter, ProtocolText.OBSERVER_EVENTS_NAME, VoterAccess.TIMEOUT_MILLIS);
  }

  NodeAddress voter() {
    return voter;
  }

  /** Connects, and returns when events are heard. */
  void open() {
    connection = socket.connect();
    connection.sendCommand(Command.SUBSCRIBE, VoterEvent.channels());
    connection.getMany(VoterEvent.channels().length);
    connection.setSoTimeout(silenceMillis);
  }

  /**
   * Waits for the next message; empty if it is not about the group.
   *
   * @throws JedisException if the connection is lost, or silent for too long
   */
  Optional<VoterEvent> next() {
    Object message = read();
    told = null;
    if (message instanceof List<?> news
        && news.size() == 2
        && news.get(1) instanceof List<?> replies
        && replies.size() == VoterQuestions.REPLIES) {
      told = new ArrayList<>(replies);
      message = read();
    }
    if (message instanceof List<?> words && words.size() == 3) {
      return VoterEvent.of(Connections.text(words.get(1)), Connections.text(words.get(2)))
          .filter(e -> e.group().equals(access.masterName()));
    }
    return Optional.empty();
  }

  private Object read() {
    return unread.isEmpty() ? connection.getUnflushedObject() : unread.remove();
  }

  /**
   * The voter's answer; empty if it does not know the group. A monitor of ours has sent it along
   * with the news of a master. What it announces between the questions and the new subscription is
   * not heard: ask again a little later.
   *
   * @throws JedisException if the connection is lost
   */
  public Optional<VoterAnswer> ask() {
    if (told != null) {
      return VoterQuestions.answer(told);
    }
    connection.setSoTimeout(VoterAccess.TIMEOUT_MILLIS);
    List<Object> replies = question();
    for (int i = 1; i < VoterQuestions.ATTEMPTS && VoterQuestions.torn(replies); i++) {
      replies = question();
    }
    connection.setSoTimeout(silenceMillis);
    return VoterQuestions.answer(replies);
  }

  /** A subscriber may ask nothing in RESP2, so it stops being one, in a single write. */
  private List<Object> question() {
    connection.sendCommand(Command.UNSUBSCRIBE);
    VoterQuestions.send(connection, access.masterName());
    connection.sendCommand(Command.SUBSCRIBE, VoterEvent.channels());
    Object message = connection.getOne();
    while (!endsSubscription(message)) {
      if (!isConfirmation(message)) {
        unread.add(message);
      }
      message = connection.getOne();
    }
    List<Object> replies = connection.getMany(VoterQuestions.REPLIES);
    connection.getMany(VoterEvent.channels().length);
    return replies;
  }

  private static boolean endsSubscription(Object message) {
    return isConfirmation(message) && Long.valueOf(0).equals(((List<?>) message).get(2));
  }

  private static boolean isConfirmation(Object message) {
    return message instanceof List<?> words
        && words.size() == 3
        && "unsubscribe".equals(Connections.text(words.get(0)));
  }

  /** From any thread: wakes and ends what is under way, and lets no later connect succeed. */
  void cut() {
    socket.cut();
  }

  void close() {
    if (connection != null) {
      Connections.close(connection);
    }
  }
}
