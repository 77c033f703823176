package io.github.jedisfailover.internal.client.pool.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.routing.JobsAndLocks;
import io.github.jedisfailover.internal.client.routing.SharedCommands;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;

class PendingCommandsTest {
  private final List<String> ended = new ArrayList<>();
  private final NodeEvidence evidence = new NodeEvidence(MonotonicClock.SYSTEM);
  private final PendingCommands transcript =
      new PendingCommands(
          new CommandListener() {
            @Override
            public void ended(CommandArguments command, Object reply) {
              ended.add(command.getCommand() + "=" + reply);
            }

            @Override
            public void messageReceived() {
              ended.add("news");
            }
          },
          evidence);

  private boolean writesStall() {
    return evidence.writeStalledWithin(Long.MAX_VALUE);
  }

  @Test
  void onlyTheTimeoutOfAWriteThatDoesNotBlockBeginsAStall() {
    sent(Command.SET);
    transcript.broken(false);
    sent(Command.GET, Command.BLPOP, Command.WAIT);
    transcript.broken(true);
    assertThat(writesStall()).isFalse();
    sent(Command.GET, Command.SET);
    transcript.broken(true);
    assertThat(writesStall()).isTrue();
  }

  @Test
  void onlyAnExecutedWriteEndsAStall() {
    evidence.timedOut(new CommandArguments(Command.SET));
    sent(Command.GET, Command.BLPOP, Command.EVAL, Command.MULTI, Command.SET, Command.EXEC);
    List.of("value", "job", "result", "OK", "QUEUED").forEach(transcript::answered);
    assertThat(writesStall()).isTrue();
    transcript.answered(List.of("OK"));
    assertThat(writesStall()).isFalse();
  }

  private void sent(Command... commands) {
    for (Command command : commands) {
      transcript.sent(new CommandArguments(command));
    }
  }

  private void answered(Object... replies) {
    for (Object reply : replies) {
      transcript.answered(reply);
    }
  }

  @Test
  void matchesRepliesToCommandsInOrder() {
    sent(Command.SET, Command.GET);
    answered("OK", "value");
    answered("a message");
    assertThat(ended).containsExactly("SET=OK", "GET=value", "news");
  }

  @Test
  void aLargeTransactionKeepsItsKeysAndLocksWithoutItsValues() {
    List<CommandArguments> reported = new ArrayList<>();
    PendingCommands pending =
        new PendingCommands((command, reply) -> reported.add(command), evidence);
    CommandArguments lock =
        new CommandArguments(Command.SET).key("lock").add(new byte[200_000]).add("NX");
    pending.sent(new CommandArguments(Command.MULTI));
    pending.sent(lock);
    pending.sent(new CommandArguments(Command.EXEC));

    List.of("OK", "QUEUED", List.of("OK")).forEach(pending::answered);

    assertThat(reported).hasSize(1);
    assertThat(reported.get(0).getKeys()).isEqualTo(lock.getKeys());
    assertThat(JobsAndLocks.isIn(reported.get(0), "OK")).isTrue();
    assertThat(SharedCommands.bytes(reported.get(0))).isLessThan(100);
  }

  @Test
  void queuedCommandsAreReportedWithTheResultsOfExec() {
    sent(Command.MULTI, Command.SET, Command.LPOP);
    answered("OK", "QUEUED", "QUEUED");
    assertThat(ended).isEmpty();
    sent(Command.EXEC);
    answered(List.of("OK", "job"));
    sent(Command.SET);
    answered("OK");
    assertThat(ended).containsExactly("SET=OK", "LPOP=job", "SET=OK");
  }

  /** EXEC returns nil if another client has changed a watched key. */
  @Test
  void anAbortedTransactionReportsItsCommandsWithoutReplies() {
    sent(Command.MULTI, Command.SET, Command.EXEC);
    answered("OK", "QUEUED");
    transcript.answered(null);
    assertThat(ended).containsExactly("SET=null");
  }

  @Test
  void aPipelineRetainsLongValuesOnlyForItsFirst64Commands() {
    List<Integer> sizes = new ArrayList<>();
    PendingCommands keys =
        new PendingCommands((command, reply) -> sizes.add(command.size()), evidence);
    for (int i = 0; i < 65; i++) {
      keys.sent(new CommandArguments(Command.SET).key("key").add("a long value".repeat(30)));
    }
    for (int i = 0; i < 65; i++) {
      keys.answered("OK");
    }
    assertThat(sizes.subList(0, 64)).containsOnly(3);
    assertThat(sizes.get(64)).isEqualTo(2);
  }

  @Test
  void discardedCommandsAreNotReported() {
    sent(Command.MULTI, Command.SET, Command.DISCARD);
    answered("OK", "QUEUED", "OK");
    assertThat(ended).isEmpty();
  }

  @Test
  void aBrokenConnectionReportsPendingCommandsWithoutReplies() {
    sent(Command.MULTI, Command.SET, Command.EXEC);
    answered("OK", "QUEUED");
    transcript.broken(false);
    assertThat(ended).containsExactly("SET=null", "EXEC=null");
  }

  @Test
  void aBatchIsReportedCompletelyAndInOrder() {
    List<String> expected = new ArrayList<>();
    transcript.beginBatch(150, false);
    for (int i = 0; i < 150; i++) {
      sent(Command.INCR);
    }
    for (int i = 0; i < 150; i++) {
      answered(i);
      expected.add("INCR=" + i);
    }
    transcript.endBatch();
    assertThat(ended).isEqualTo(expected);
  }

  @Test
  void aBrokenBatchKeepsTheRepliesThatArrived() {
    transcript.beginBatch(2, false);
    sent(Command.LPOP, Command.SET);
    answered("job");
    transcript.broken(false);
    transcript.endBatch();
    assertThat(ended).containsExactly("LPOP=job", "SET=null");
  }

  @Test
  void writesAreReportedAgainAfterABatchOfReads() {
    transcript.beginBatch(1, true);
    sent(Command.GET);
    answered("value");
    transcript.endBatch();
    sent(Command.SET);
    answered("OK");
    assertThat(ended).containsExactly("SET=OK");
  }
}
