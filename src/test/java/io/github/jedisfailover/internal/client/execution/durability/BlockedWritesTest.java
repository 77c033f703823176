package io.github.jedisfailover.internal.client.execution.durability;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** A write that was lost in a restart of the master keeps waiting until the client notices that. */
class BlockedWritesTest {
  private static final String LAG = "a replica lags";

  private final BlockedWrites blocked = new BlockedWrites("test");

  @Test
  void anEarlierWriteReportsNothingOnceALaterOneIsAcknowledged() {
    waits(0, 3, () -> LAG);
    blocked.confirmed(second(4));

    waits(0, 5, () -> LAG);

    assertThat(blocked.cause()).isEmpty();
  }

  @Test
  void aCauseThatReturnsDoesNotHideAWriteThatWasSentBefore() {
    AtomicReference<String> first = new AtomicReference<>(LAG);
    waits(0, 3, first::get);
    first.set("");
    waits(1, 5, () -> LAG);

    blocked.confirmed(second(4));

    assertThat(blocked.cause()).isEmpty();
  }

  @Test
  void aWriteThatIsBlockedAfterTheRecoveryIsReported() {
    waits(0, 3, () -> LAG);
    blocked.confirmed(second(4));

    waits(5, 8, () -> LAG);

    assertThat(blocked.cause()).isEqualTo(LAG);
  }

  @Test
  void aLateAcknowledgementOfAnEarlierWriteIsNoRecovery() {
    waits(1, 4, () -> LAG);

    blocked.confirmed(second(0));

    assertThat(blocked.cause()).isEqualTo(LAG);
  }

  private void waits(int from, int until, Supplier<String> cause) {
    blocked.waited(second(until), second(until - from), cause);
  }

  private static long second(int number) {
    return Duration.ofSeconds(number).toNanos();
  }
}
