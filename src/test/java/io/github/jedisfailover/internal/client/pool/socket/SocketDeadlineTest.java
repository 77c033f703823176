package io.github.jedisfailover.internal.client.pool.socket;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** All times in these tests are milliseconds. */
class SocketDeadlineTest {
  private final SocketDeadline deadline = new SocketDeadline();

  @Test
  void expiresOnTimeWithoutAPause() {
    begin(1_000);

    assertThat(expiresAt(999, 0)).isFalse();
    assertThat(expiresAt(1_001, 1)).isTrue();
    assertThat(deadline.end()).isTrue();
  }

  @Test
  void extendsEachOperationThatAPauseInterrupts() {
    for (long start = 0; start < 20_000; start += 2_000) {
      begin(start + 1_000);

      assertThat(expiresAt(start + 2_000, 1_000)).isFalse();
      assertThat(deadline.end()).isFalse();
    }
  }

  @Test
  void extendsADeadlineThatTheWatchFirstSeesAfterThePause() {
    begin(1_000);

    assertThat(expiresAt(2_000, -60_000)).isFalse();
    assertThat(expiresAt(2_199, 0)).isFalse();
    assertThat(expiresAt(2_201, 0)).isTrue();
  }

  @Test
  void extendsADeadlineThatCloselyFollowsAPause() {
    begin(1_000);

    assertThat(expiresAt(999, 750)).isFalse();
    assertThat(expiresAt(1_198, 0)).isFalse();
    assertThat(expiresAt(1_200, 0)).isTrue();
  }

  @Test
  void keepsADistantDeadline() {
    begin(5_000);

    assertThat(expiresAt(1_000, 750)).isFalse();
    assertThat(expiresAt(4_999, 0)).isFalse();
    assertThat(expiresAt(5_001, 0)).isTrue();
  }

  @Test
  void expiresAfterThreeExtensions() {
    begin(1_000);

    assertThat(expiresAt(2_000, 1_000)).isFalse();
    assertThat(expiresAt(3_000, 800)).isFalse();
    assertThat(expiresAt(4_000, 800)).isFalse();
    assertThat(expiresAt(5_000, 800)).isTrue();
  }

  @Test
  void waitsForTheReaderOfAReplyThatHasArrived() {
    begin(1_000);

    assertThat(deadline.check(nanos(1_001), 0, () -> true)).isEqualTo(nanos(10));
    assertThat(deadline.end()).isFalse();
  }

  private void begin(long due) {
    deadline.begin(nanos(due));
  }

  private boolean expiresAt(long now, long late) {
    return deadline.check(nanos(now), nanos(late), () -> false) == 0;
  }

  private static long nanos(long millis) {
    return TimeUnit.MILLISECONDS.toNanos(millis);
  }
}
