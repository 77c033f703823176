package io.github.jedisfailover.internal.client.pool.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;

class PipelineReplayBufferTest {
  private static final JedisDataException REFUSAL =
      new JedisDataException("READONLY You can't write against a read only replica.");

  private final List<Command> runAgain = new ArrayList<>();
  private final List<Object> waiting = new ArrayList<>();
  private final PipelineReplayBuffer unanswered =
      new PipelineReplayBuffer(
          (refused, replies) -> {
            refused.forEach(c -> runAgain.add((Command) c.getCommand()));
            return refused.stream().<Object>map(c -> "again").toList();
          });

  private void send(Command command, Object reply) {
    fetchIfFull();
    unanswered.sends(new CommandArguments(command).add("key"));
    waiting.add(reply);
  }

  private void fetchIfFull() {
    if (unanswered.isFull()) {
      unanswered.fetchEarly(this::read);
    }
  }

  private List<Object> read(int count) {
    List<Object> replies = new ArrayList<>(waiting.subList(0, count));
    waiting.subList(0, count).clear();
    return replies;
  }

  /** The read was answered by a node that did not have the write before it. */
  @Test
  void fromTheFirstRefusalOnAllIsRunAgain() {
    send(Command.SET, "OK");
    send(Command.INCR, REFUSAL);
    send(Command.GET, "old");
    assertThat(unanswered.replies(3, this::read)).containsExactly("OK", "again", "again");
    assertThat(runAgain).containsExactly(Command.INCR, Command.GET);
    send(Command.INCR, 1L);
    assertThat(unanswered.replies(1, this::read)).containsExactly("again");
  }

  @Test
  void otherErrorsStayWithTheirCommand() {
    JedisDataException error = new JedisDataException("ERR value is not an integer");
    send(Command.INCR, error);
    send(Command.GET, "value");
    assertThat(unanswered.replies(2, this::read)).containsExactly(error, "value");
    assertThat(runAgain).isEmpty();
  }

  @Test
  void aScriptsOwnWordsAreNoDemotion() {
    JedisDataException own = new JedisDataException("READONLY by decree");
    send(Command.EVAL, own);
    assertThat(unanswered.replies(1, this::read)).containsExactly(own);
    assertThat(runAgain).isEmpty();
  }

  @Test
  void whatBelongsToItsConnectionIsLeftAlone() {
    send(Command.WATCH, "OK");
    send(Command.SET, REFUSAL);
    assertThat(unanswered.replies(2, this::read)).containsExactly("OK", REFUSAL);
    assertThat(runAgain).isEmpty();
  }

  @Test
  void repliesOfABulkLoadAreFetchedBeforeTheyAreAskedFor() {
    byte[] picture = new byte[1_000_000];
    for (int i = 0; i < 20; i++) {
      fetchIfFull();
      unanswered.sends(new CommandArguments(Command.SET).add("k").add(picture));
      waiting.add(i < 15 ? (Object) i : REFUSAL);
    }
    assertThat(waiting).hasSizeLessThan(10);
    List<Object> replies = unanswered.replies(20, this::read);
    assertThat(replies).hasSize(20).startsWith(0, 1, 2).endsWith("again").doesNotContain(REFUSAL);
    assertThat(runAgain).hasSize(5);
  }

  @Test
  void singleRepliesAreNotWaitedForAgain() {
    send(Command.GET, "one");
    read(1);
    unanswered.answeredOne();
    send(Command.INCR, REFUSAL);
    assertThat(unanswered.replies(1, this::read)).containsExactly("again");
    assertThat(runAgain).containsExactly(Command.INCR);
  }
}
