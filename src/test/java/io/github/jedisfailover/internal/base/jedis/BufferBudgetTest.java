package io.github.jedisfailover.internal.base.jedis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.Test;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol;

class BufferBudgetTest {

  private final BufferBudget budget = new BufferBudget(1 << 20);

  private BufferBudget.Account holding(int bytes) {
    BufferBudget.Account account = budget.open();
    account.add(new CommandArguments(Protocol.Command.SET).add(new byte[bytes - 3]));
    return account;
  }

  @Test
  void accountsShareTheLimitUntilTheyAreCleared() {
    BufferBudget.Account first = holding(600_000);
    BufferBudget.Account second = holding(600_000);

    assertThat(first.fits()).isTrue();
    assertThat(second.fits()).isFalse();
    assertThat(first.fits()).isTrue();

    first.clear();
    assertThat(second.fits()).isTrue();
  }

  @Test
  void aSmallAccountAlwaysFits() {
    BufferBudget.Account large = holding(1_040_000);
    assertThat(large.fits()).isTrue();

    assertThat(holding(BufferBudget.FREE_BYTES - 1).fits()).isTrue();
    assertThat(holding(BufferBudget.FREE_BYTES).fits()).isFalse();
    large.clear();
  }

  @Test
  void theShareOfAnAbandonedAccountIsReclaimed() {
    assertThat(holding(600_000).fits()).isTrue();
    BufferBudget.Account next = holding(600_000);

    await()
        .until(
            () -> {
              System.gc(); // NOPMD The collection is the subject.
              return next.fits();
            });
  }
}
