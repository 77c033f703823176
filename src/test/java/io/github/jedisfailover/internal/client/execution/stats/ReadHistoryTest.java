package io.github.jedisfailover.internal.client.execution.stats;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.client.routing.ReadCost;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol;

class ReadHistoryTest {
  private static final long SECOND = 1_000_000_000;
  private final ReadHistory history = new ReadHistory();

  private static CommandArguments read(Protocol.Command command, String argument) {
    return new CommandArguments(command).add(argument);
  }

  @Test
  void aSlowPipelineIsRecognizedByItsCommandAndSize() {
    history.ran(read(Protocol.Command.HGETALL, "a"), 100, ReadCost.VARIABLE, SECOND);
    CommandArguments other = read(Protocol.Command.HGETALL, "b");
    assertThat(history.costOf(other, 110, ReadCost.VARIABLE)).isEqualTo(ReadCost.EXPENSIVE);
    assertThat(history.costOf(other, 3, ReadCost.VARIABLE)).isEqualTo(ReadCost.VARIABLE);
  }

  @Test
  void aSlowCallIsExpensiveUntilItIsShortAgain() {
    CommandArguments large = read(Protocol.Command.HGETALL, "large");
    history.ran(large, SECOND);
    assertThat(history.costOf(large)).isEqualTo(ReadCost.EXPENSIVE);
    assertThat(history.costOf(read(Protocol.Command.HGETALL, "small")))
        .isEqualTo(ReadCost.VARIABLE);
    history.ran(large, 1);
    assertThat(history.costOf(large)).isEqualTo(ReadCost.VARIABLE);
  }

  @Test
  void manyShortRunsApplyToOtherKeysButNotToSlowCallsOrOtherScripts() {
    history.ran(read(Protocol.Command.SINTER, "large"), SECOND);
    for (int i = 0; i < 1_000; i++) {
      assertThat(history.costOf(read(Protocol.Command.SINTER, "other")))
          .isEqualTo(ReadCost.EXPENSIVE);
      history.ran(read(Protocol.Command.SINTER, "small"), 1);
    }
    history.ran(read(Protocol.Command.EVAL_RO, "return 1"), 1);
    assertThat(history.costOf(read(Protocol.Command.SINTER, "other"))).isEqualTo(ReadCost.VARIABLE);
    assertThat(history.costOf(read(Protocol.Command.SINTER, "large")))
        .isEqualTo(ReadCost.EXPENSIVE);
    assertThat(history.costOf(read(Protocol.Command.EVAL_RO, "return 2")))
        .isEqualTo(ReadCost.EXPENSIVE);
  }
}
