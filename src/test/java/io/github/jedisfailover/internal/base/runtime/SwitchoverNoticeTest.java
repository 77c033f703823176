package io.github.jedisfailover.internal.base.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.runtime.SwitchoverNotice.Announcement;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** An announcement expires by itself, and a late copy of an earlier one changes nothing. */
class SwitchoverNoticeTest {
  private static final long SECOND = 1_000_000_000L;

  private final ManualClock clock = new ManualClock();
  private final SwitchoverNotice notice = new SwitchoverNotice(clock);
  private final long start = clock.nanos();

  private static final class ManualClock implements MonotonicClock {
    private long nanos = -SECOND;

    void advance(Duration time) {
      nanos += time.toNanos();
    }

    @Override
    public long nanos() {
      return nanos;
    }

    @Override
    public Instant wallNow() {
      return Instant.EPOCH;
    }
  }

  @Test
  void aRepetitionKeepsTheBeginning() {
    notice.announce(3);
    clock.advance(Duration.ofSeconds(1));
    notice.announce(3);
    notice.announce(2);

    assertThat(notice.recent()).isEqualTo(new Announcement(3, start, start + 3 * SECOND));
  }

  @Test
  void aLaterEpochOrAnotherAttemptBeginsAgain() {
    notice.announce(3);
    clock.advance(Duration.ofSeconds(1));
    notice.announce(4);
    assertThat(notice.recent()).isEqualTo(new Announcement(4, start + SECOND, start + 3 * SECOND));

    clock.advance(Duration.ofSeconds(2));
    notice.announce(4);
    assertThat(notice.recent())
        .isEqualTo(new Announcement(4, start + 3 * SECOND, start + 5 * SECOND));
  }

  @Test
  void itIsForgottenAfterFiveSeconds() {
    notice.announce(3);
    clock.advance(Duration.ofSeconds(5));
    assertThat(notice.recent()).isNotNull();
    clock.advance(Duration.ofMillis(1));
    assertThat(notice.recent()).isNull();
  }
}
