package io.github.jedisfailover.internal.client.pool.connection;

import io.github.jedisfailover.exceptions.NotAppliedException;
import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.client.routing.CommandNames;
import io.github.jedisfailover.internal.client.routing.CommandTraits;
import io.github.jedisfailover.internal.client.routing.CommandTraits.Trait;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.args.Rawable;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Keeps the commands of a Jedis pipeline until their replies are read. A master that is demoted
 * during the pipeline refuses the remaining writes, and few applications inspect those replies, so
 * the next master runs that part. Not thread-safe.
 */
@NullMarked
final class PipelineReplayBuffer {
  /** At these limits the replies are fetched early. */
  private static final long MAX_BYTES = 8 << 20;

  private static final int MAX_COMMANDS = 10_000;

  private final Replay replay;
  private final List<CommandArguments> sent = new ArrayList<>();
  private final List<Object> early = new ArrayList<>();
  private long bytes;
  private boolean tied;
  private boolean replayed;

  PipelineReplayBuffer(Replay replay) {
    this.replay = replay;
  }

  /**
   * Runs the end of a pipeline on the next master, and returns a reply per command. Commands that
   * were not sent come without replies.
   */
  public interface Replay {
    List<Object> run(List<CommandArguments> commands, List<Object> repliesOfDemotedMaster);
  }

  /** Reads the given number of replies from the connection. */
  interface Replies {
    List<Object> read(int count);
  }

  /** Whether so much is kept that the replies must be fetched before the next command. */
  boolean isFull() {
    return !tied && (bytes >= MAX_BYTES || sent.size() >= MAX_COMMANDS);
  }

  /**
   * Whether a pipeline was replayed. Its further commands must then not be sent on this connection,
   * whose reads could miss the replayed writes.
   */
  boolean isSuperseded() {
    return replayed;
  }

  /** Fetches the outstanding replies, and returns them. */
  List<Object> fetchEarly(Replies connection) {
    List<Object> replies = readAndReplay(sent.size(), connection);
    early.addAll(replies);
    return replies;
  }

  /** Records a command before it is sent. */
  void sends(CommandArguments command) {
    if (tied || CommandTraits.has(command, Trait.BINDS_CONNECTION)) {
      if (replayed) {
        throw new NotAppliedException(
            CommandNames.name(command)
                + " was not sent because the pipeline has left its demoted master",
            null);
      }
      tied = true;
      sent.clear();
      return;
    }
    sent.add(command);
    for (Rawable argument : command) {
      bytes += argument.getRaw().length;
    }
  }

  /** Drops the oldest command, whose reply was read singly. */
  void answeredOne() {
    if (!sent.isEmpty()) {
      sent.remove(0);
    }
  }

  /** Returns the next replies, in order. */
  List<Object> replies(int count, Replies connection) {
    int known = Math.min(count, early.size());
    List<Object> replies = new ArrayList<>(early.subList(0, known));
    early.subList(0, known).clear();
    replies.addAll(readAndReplay(count - known, connection));
    return replies;
  }

  private List<Object> readAndReplay(int count, Replies connection) {
    List<Object> replies = replayed ? runUnsent(count) : replayRefused(connection.read(count));
    sent.subList(0, Math.min(count, sent.size())).clear();
    bytes = sent.isEmpty() ? 0 : bytes;
    return replies;
  }

  private List<Object> runUnsent(int count) {
    if (count != sent.size()) {
      throw new JedisConnectionException(
          "The pipeline has left its demoted master, and these replies are not available");
    }
    return count == 0 ? List.of() : replay.run(sent, List.of());
  }

  private List<Object> replayRefused(List<Object> replies) {
    int count = replies.size();
    int first = 0;
    while (first < count && !isDemotion(replies.get(first))) {
      first++;
    }
    if (first == count || tied || sent.size() < count) {
      return replies;
    }
    if (sent.stream().anyMatch(command -> CommandTraits.has(command, Trait.AWAITS_WRITES))) {
      first = 0; // The replay must know whether the demoted master has accepted a write.
    }
    List<Object> all = new ArrayList<>(replies.subList(0, first));
    all.addAll(replay.run(sent.subList(first, count), replies.subList(first, count)));
    replayed = sent.size() == count;
    return all;
  }

  private static boolean isDemotion(Object reply) {
    return reply instanceof JedisDataException error
        && ServerError.mentionsDemotion(error.getMessage());
  }
}
