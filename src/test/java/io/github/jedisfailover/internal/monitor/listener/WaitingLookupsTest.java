package io.github.jedisfailover.internal.monitor.listener;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.monitor.listener.clients.ClientState;
import io.github.jedisfailover.internal.monitor.listener.clients.Served;
import io.github.jedisfailover.internal.monitor.wire.Reply;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class WaitingLookupsTest {
  private static final Served.Answer NIL =
      new Served.Answer(new Reply.NullArray(), ClientState.fresh(1, true), false);

  private long now;
  private final WaitingLookups lookups =
      new WaitingLookups(
          new MonotonicClock() {
            @Override
            public long nanos() {
              return now * 1_000_000;
            }

            @Override
            public Instant wallNow() {
              return Instant.EPOCH;
            }
          });

  @Test
  void lookupsWaitLongOnlyInTheFirstMinuteOfTheirGroupsOutage() {
    exhaust();
    assertThat(waited("a", true)).isEqualTo(100);
    assertThat(waited("b", true)).isEqualTo(20_000);
  }

  @Test
  void aNamedMasterEndsTheOutage() {
    exhaust();
    assertThat(waited("a", false)).isZero();
    exhaust();
  }

  @Test
  void aPeerCanEndALongOutageAlthoughOnlyARetrySeesItsReply() {
    exhaust();
    Served.Answer named =
        new Served.Answer(Reply.bulks("a", "1"), ClientState.fresh(1, true), false);
    Served.Lookup relayed = new Served.Lookup("a", named, false);

    assertThat(lookups.finish(new Served.Lookup("a", NIL, true), () -> relayed, this::pause))
        .isEqualTo(named);
    exhaust();
  }

  @Test
  void anOutageIsForgottenWithoutLookups() {
    exhaust();
    now += 60_000;
    exhaust();
  }

  private void exhaust() {
    for (int i = 0; i < 3; i++) {
      assertThat(waited("a", true)).isEqualTo(20_000);
    }
  }

  private long waited(String group, boolean pending) {
    long began = now;
    Served.Lookup lookup = new Served.Lookup(group, NIL, pending);
    assertThat(lookups.finish(lookup, () -> lookup, this::pause)).isEqualTo(NIL);
    return now - began;
  }

  private boolean pause(int millis) {
    now += millis;
    return true;
  }
}
