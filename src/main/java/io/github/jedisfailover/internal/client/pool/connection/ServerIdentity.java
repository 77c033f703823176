package io.github.jedisfailover.internal.client.pool.connection;

import io.github.jedisfailover.internal.base.text.NodeInfo;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.SafeEncoder;

/**
 * Identifies the server of a connection by its run ID and replication ID. Where possible, the
 * queries are pipelined with Jedis' handshake to save a round trip. Not thread-safe: each
 * connection has its own.
 */
@NullMarked
public final class ServerIdentity {
  private final NodeConnection connection;
  private final UnreadRequestDetector request;
  private @Nullable String runId;
  private @Nullable String replicationId; // Null until it has been queried.
  private boolean queriesRunId; // Only set during the handshake.
  private boolean queriesAddresses; // Only set during the handshake.

  ServerIdentity(NodeConnection connection, UnreadRequestDetector request) {
    this.connection = connection;
    this.request = request;
  }

  /** Sets whether the handshake queries the run ID. */
  public void askProcessAtOnce(boolean ask) {
    queriesRunId = ask;
  }

  /** Makes the handshake query the addresses under which the server sees this connection. */
  public void askPathAtOnce() {
    queriesAddresses = true;
  }

  boolean hasQuestions() {
    return queriesRunId || queriesAddresses;
  }

  /**
   * Sends the queries behind the commands of the handshake.
   *
   * @param read reads the given number of replies
   * @return the replies to the handshake's own commands
   */
  List<Object> askBehind(int commands, IntFunction<List<Object>> read) {
    int queries = 0;
    if (queriesRunId) {
      connection.sendCommand(Protocol.Command.INFO, "server");
      queries++;
    }
    if (queriesAddresses) {
      connection.sendCommand(Protocol.Command.CLIENT, "INFO");
      queries++;
    }
    List<Object> replies = read.apply(commands + queries);
    if (queriesRunId && replies.get(commands) instanceof byte[] text) {
      runId = NodeInfo.parse(SafeEncoder.encode(text)).runId();
    }
    if (queriesAddresses && replies.get(replies.size() - 1) instanceof byte[] text) {
      connection.socket().plain().ifPresent(s -> request.seenAs(SafeEncoder.encode(text), s));
    }
    queriesRunId = false;
    queriesAddresses = false;
    return replies.subList(0, commands);
  }

  /**
   * Returns the run ID, which is queried once, or {@code otherwise} if the user may not run {@code
   * INFO}.
   */
  public String process(String otherwise) {
    queriesRunId = false;
    if (runId == null) {
      try {
        runId = NodeInfo.parse(info("server")).runId();
      } catch (JedisDataException e) {
        runId = otherwise;
      }
    }
    return runId;
  }

  /** Returns the replication ID that a borrower has recorded, if any. */
  public @Nullable String replicationId() {
    return replicationId;
  }

  public void replicationId(String noted) {
    replicationId = noted;
  }

  /**
   * Returns whether {@code INFO} shows that the server has synchronized with a master; true if the
   * user may not run {@code INFO}.
   *
   * @param hadSynchronized whether this process is known to have synchronized before
   */
  public boolean hasSynchronized(boolean hadSynchronized) {
    try {
      return Replication.hasCopy(info("replication"), hadSynchronized);
    } catch (JedisDataException e) {
      return true;
    }
  }

  private String info(String section) {
    CommandArguments ask = new CommandArguments(Protocol.Command.INFO).add(section);
    String text = connection.executeCommand(new CommandObject<>(ask, BuilderFactory.STRING));
    return text == null ? "" : text; // A server other than Redis may return nil.
  }
}
