package io.github.jedisfailover.internal.client.pool.connection;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.args.Rawable;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * What a pipeline of Jedis' own has sent on its connection and not asked the replies of. A master
 * that was demoted in the middle has refused the end of it, in replies that few programs look at:
 * the next master runs that part. Not thread-safe.
 */
@NullMarked
final class PipelineReplayBuffer {
  /** No more is kept than this: replies are fetched early then. */
  private static final long MOST_BYTES = 8 << 20;

  private static final int MOST = 10_000;

  /** The server's own: a script may say READONLY too, after it has written. */
  private static final String DEMOTED = "READONLY You can't write against a read only ";

  /** What follows them belongs to this connection. */
  private static final Set<Command> TIES =
      EnumSet.of(
          Command.MULTI,
          Command.WATCH,
          Command.SELECT,
          Command.CLIENT,
          Command.SUBSCRIBE,
          Command.PSUBSCRIBE,
          Command.SSUBSCRIBE,
          Command.MONITOR);

  private final Replay replay;
  private final List<CommandArguments> sent = new ArrayList<>();
  private final List<Object> early = new ArrayList<>();
  private long bytes;
  private boolean tied;

  PipelineReplayBuffer(Replay replay) {
    this.replay = replay;
  }

  /** Runs the refused end of a pipeline on the next master, and returns a reply per command. */
  public interface Replay {
    List<Object> run(List<CommandArguments> commands, List<Object> repliesOfDemotedMaster);
  }

  /** Reads so many replies from the connection. */
  interface Replies {
    List<Object> read(int count);
  }

  /** Whether so much is kept that the replies must be fetched before the next command. */
  boolean isFull() {
    return !tied && (bytes >= MOST_BYTES || sent.size() >= MOST);
  }

  /** Fetches the outstanding replies, and returns them. */
  List<Object> fetchEarly(Replies connection) {
    List<Object> replies = answers(sent.size(), connection);
    early.addAll(replies);
    return replies;
  }

  /** Before it is sent. */
  void sends(CommandArguments command) {
    if (tied || command.getCommand() instanceof Command known && TIES.contains(known)) {
      tied = true;
      sent.clear();
      return;
    }
    sent.add(command);
    for (Rawable argument : command) {
      bytes += argument.getRaw().length;
    }
  }

  /** Somebody has asked for a single reply. */
  void answeredOne() {
    if (!sent.isEmpty()) {
      sent.remove(0);
    }
  }

  /** The next replies, in order. */
  List<Object> replies(int count, Replies connection) {
    int known = Math.min(count, early.size());
    List<Object> replies = new ArrayList<>(early.subList(0, known));
    early.subList(0, known).clear();
    replies.addAll(answers(count - known, connection));
    return replies;
  }

  private List<Object> answers(int count, Replies connection) {
    List<Object> replies = connection.read(count);
    int first = 0;
    while (first < count && !isDemotion(replies.get(first))) {
      first++;
    }
    if (first < count && !tied && sent.size() >= count) {
      List<Object> rest = replay.run(sent.subList(first, count), replies.subList(first, count));
      replies = new ArrayList<>(replies.subList(0, first));
      replies.addAll(rest);
    }
    sent.subList(0, Math.min(count, sent.size())).clear();
    bytes = sent.isEmpty() ? 0 : bytes;
    return replies;
  }

  private static boolean isDemotion(Object reply) {
    return reply instanceof JedisDataException error
        && String.valueOf(error.getMessage()).startsWith(DEMOTED);
  }
}
