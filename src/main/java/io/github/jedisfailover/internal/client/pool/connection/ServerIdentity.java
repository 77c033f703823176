package io.github.jedisfailover.internal.client.pool.connection;

import io.github.jedisfailover.internal.base.text.NodeInfo;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.SafeEncoder;

/**
 * Who is at the other end of a connection: which process, with which data. Asked together with what
 * Jedis sends after the login, where that saves a round trip. Not thread-safe: one per connection.
 */
@NullMarked
public final class ServerIdentity {
  private final NodeConnection connection;
  private final UnreadRequestDetector request;
  private String process;
  private String history; // null until somebody has asked
  private boolean asksProcess; // only while it connects
  private boolean asksPath; // the same

  ServerIdentity(NodeConnection connection, UnreadRequestDetector request) {
    this.connection = connection;
    this.request = request;
  }

  /** Whether to ask for the process at the login. */
  public void askProcessAtOnce(boolean ask) {
    asksProcess = ask;
  }

  /** Asks at the login how the server sees this connection. */
  public void askPathAtOnce() {
    asksPath = true;
  }

  boolean hasQuestions() {
    return asksProcess || asksPath;
  }

  /**
   * Sends them behind the commands of the login.
   *
   * @param read gets so many replies
   * @return the replies to these commands alone
   */
  List<Object> askBehind(int commands, IntFunction<List<Object>> read) {
    int questions = 0;
    if (asksProcess) {
      connection.sendCommand(Protocol.Command.INFO, "server");
      questions++;
    }
    if (asksPath) {
      connection.sendCommand(Protocol.Command.CLIENT, "INFO");
      questions++;
    }
    List<Object> replies = read.apply(commands + questions);
    if (asksProcess && replies.get(commands) instanceof byte[] text) {
      process = NodeInfo.parse(SafeEncoder.encode(text)).runId();
    }
    if (asksPath && replies.get(replies.size() - 1) instanceof byte[] text) {
      connection.socket().plain().ifPresent(s -> request.seenAs(SafeEncoder.encode(text), s));
    }
    asksProcess = false;
    asksPath = false;
    return replies.subList(0, commands);
  }

  /** Its run id, asked once; {@code otherwise} if the user may not ask. */
  public String process(String otherwise) {
    asksProcess = false;
    if (process == null) {
      try {
        process = NodeInfo.parse(info("server")).runId();
      } catch (JedisDataException e) {
        process = otherwise;
      }
    }
    return process;
  }

  /** Of its data, as the borrowers noted it. */
  public String history() {
    return history;
  }

  public void history(String noted) {
    history = noted;
  }

  /**
   * Whether it has what a replica is read for, by its own word; {@code true} if the user may not
   * ask.
   *
   * @param hadCopy whether this process is known to have had it
   */
  public boolean hasCopy(boolean hadCopy) {
    try {
      return Replication.hasCopy(info("replication"), hadCopy);
    } catch (JedisDataException e) {
      return true;
    }
  }

  private String info(String section) {
    CommandArguments ask = new CommandArguments(Protocol.Command.INFO).add(section);
    String text = connection.executeCommand(new CommandObject<>(ask, BuilderFactory.STRING));
    return text == null ? "" : text; // a server that is not Redis
  }
}
