package io.github.jedisfailover.testsupport;

import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.exceptions.SwitchoverFailedException;
import java.time.Duration;

/** Orders a switchover in a group whose master has just changed. */
public final class Switchovers {
  private Switchovers() {}

  /**
   * Repeats the order while it is refused with {@code INPROG}. A group can look healthy before its
   * leader has seen that all replicas follow the new master.
   */
  public static void afterTheLastChange(Runnable switchover) {
    await("the end of the last failover")
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(5))
        .pollInSameThread()
        .ignoreExceptionsMatching(
            e -> e instanceof SwitchoverFailedException && e.getMessage().contains("INPROG"))
        .untilAsserted(switchover::run);
  }
}
