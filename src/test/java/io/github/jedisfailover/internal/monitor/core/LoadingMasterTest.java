package io.github.jedisfailover.internal.monitor.core;

import static io.github.jedisfailover.internal.monitor.core.Script.GROUP;
import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static io.github.jedisfailover.internal.monitor.core.Script.redis;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A restarted master replies with LOADING until it has loaded its data. */
class LoadingMasterTest {
  private final Script s = new Script(true);

  private void restartsAndLoads(String period) {
    s.order(new Order.Set(GROUP, List.of("master-reboot-down-after-period", period), List.of()));
    s.restarts.put(MASTER, 1);
    s.pongs.put(MASTER, "LOADING Redis is loading the dataset in memory");
    s.give(new CoreInput.LinkDown(redis(MASTER), "end of stream"));
    s.give(new CoreInput.LinkUp(redis(MASTER)));
  }

  private boolean isDown() {
    return s.master().instance().flags().contains("s_down");
  }

  @Test
  void aLoadingMasterIsDownFromTheEndOfTheRebootPeriodUntilItHasLoaded() {
    restartsAndLoads("3000");
    s.run(2_900);
    assertThat(isDown()).isFalse();
    s.run(200);
    assertThat(isDown()).isTrue();
    s.pongs.clear();
    s.run(1_100);
    assertThat(isDown()).isFalse();
  }

  @Test
  void aRebootPeriodOfZeroDoesNotLimitTheLoadingTime() {
    restartsAndLoads("0");
    s.run(600_000);
    assertThat(isDown()).isFalse();
  }

  @Test
  void aMasterThatLoadsImmediatelyIsNotMarkedDown() {
    restartsAndLoads("100");
    s.pongs.clear();
    s.give(new CoreInput.LinkDown(redis(MASTER), "end of stream"));
    s.restarts.put(MASTER, 2);
    s.give(new CoreInput.LinkUp(redis(MASTER)));
    s.run(3_000);
    assertThat(s.events()).contains("+reboot").doesNotContain("+sdown");
  }
}
