package io.github.jedisfailover.internal.client.observe;

import io.github.jedisfailover.internal.base.connection.BriefTalks;
import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.client.execution.failure.FailureClassifier;
import io.github.jedisfailover.internal.client.pool.NodePool;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Finds out whether the master has paused writes, after this client's writes have only timed out
 * for a while. Timeouts alone prove nothing, because short deadlines and slow scripts cause them
 * too. A test write therefore decides, and also shows the end of a pause to an idle client.
 */
@NullMarked
final class PauseCheck {
  static final Duration STALL = Duration.ofSeconds(15);

  /** How much later than a subsequent {@code PING} the test write may be answered. */
  private static final int REPLY_MILLIS = 100;

  private enum Outcome {
    ANSWERED,
    HELD,
    DENIED
  }

  private PauseCheck() {}

  static boolean isDue(NodePool master) {
    return master.evidence().writesStalledNanos() >= STALL.toNanos();
  }

  /**
   * Returns whether the master holds back writes although it answers.
   *
   * @param asked the connection that has returned {@code info}
   */
  static boolean run(NodePool master, BriefTalks talks, Connection asked, NodeInfo info) {
    if (!isDue(master)) {
      return false;
    }
    Outcome outcome =
        info.inFailover() ? Outcome.HELD : talks.ask(master.address(), c -> test(c, asked));
    boolean paused =
        outcome == Outcome.HELD
            || outcome == Outcome.DENIED && master.evidence().writeStalledWithin(STALL.toNanos());
    if (!paused) {
      master.evidence().endWriteStall();
    }
    return paused;
  }

  /** A pause also holds back scripts, which a user that is limited to its own keys may run. */
  private static Outcome test(Connection writer, Connection other) {
    writer.setSoTimeout(REPLY_MILLIS);
    writer.sendCommand(Command.SETRANGE, WriteCheck.KEY, "0", "");
    Outcome outcome = outcome(writer, other);
    if (outcome != Outcome.DENIED) {
      return outcome;
    }
    writer.sendCommand(Command.EVAL, "return", "0");
    return outcome(writer, other);
  }

  /** A server that is only busy answers the write before the second of two later commands. */
  private static Outcome outcome(Connection writer, Connection other) {
    writer.getMany(0); // This flushes the write.
    WriteCheck.errorOf(other, Command.PING);
    WriteCheck.errorOf(other, Command.PING);
    try {
      writer.getOne();
      return Outcome.ANSWERED;
    } catch (JedisDataException e) {
      ServerError error = ServerError.of(e);
      return error == ServerError.NOPERM || error == ServerError.UNKNOWN_COMMAND
          ? Outcome.DENIED
          : Outcome.ANSWERED;
    } catch (JedisConnectionException e) {
      if (FailureClassifier.isTimeout(e)) {
        return Outcome.HELD;
      }
      throw e;
    }
  }
}
