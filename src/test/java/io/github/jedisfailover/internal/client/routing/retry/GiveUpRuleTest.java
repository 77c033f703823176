package io.github.jedisfailover.internal.client.routing.retry;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.client.routing.retry.GiveUpRule.FullPool;
import io.github.jedisfailover.internal.client.routing.retry.GiveUpRule.Login;
import io.github.jedisfailover.internal.client.routing.retry.GiveUpRule.Verdict;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GiveUpRuleTest {
  @ParameterizedTest
  @CsvSource({
    "responds, POOL_EXHAUSTED",
    "responds empty, CONTINUE",
    "responds retired, CONTINUE",
    "hangs, CHECK_MASTER",
    "hangs empty, CHECK_MASTER",
    "hangs retired, CONTINUE",
    "limited, POOL_EXHAUSTED",
    "limited retired, POOL_EXHAUSTED",
    "limited empty, CONTINUE"
  })
  void aFullPoolEndsACallOnlyIfAFailoverWouldNotHelp(String facts, Verdict verdict) {
    FullPool pool =
        new FullPool(
            facts.contains("responds"), facts.contains("retired"), facts.contains("empty"));

    assertThat(GiveUpRule.atFullMaster(pool, facts.contains("limited"))).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({
    "another failure, CONTINUE",
    "rejected, LOGIN_REJECTED",
    "rejected open, CONTINUE",
    "rejected recreated, CONTINUE"
  })
  void aRejectedLoginEndsACallUnlessAConnectionMayFollow(String facts, Verdict verdict) {
    Login login =
        new Login(facts.contains("rejected"), facts.contains("open"), facts.contains("recreated"));

    assertThat(GiveUpRule.atMaster(login)).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"1, 2, false, CONTINUE", "2, 2, false, UNAVAILABLE", "2, 2, true, CONTINUE"})
  void aReadEndsWhenEveryNodeHasLockedItOut(
      int lockedOut, int replicas, boolean hasFallback, Verdict verdict) {
    assertThat(GiveUpRule.atReplicas(lockedOut, replicas, hasFallback)).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({
    "false, false, CONTINUE",
    "false, true, UNAVAILABLE",
    "true, false, LOGIN_REJECTED",
    "true, true, LOGIN_REJECTED"
  })
  void aCallWaitsUnlessItFailsFastOrCannotLogIn(
      boolean rejectedAtStart, boolean failsFast, Verdict verdict) {
    assertThat(GiveUpRule.beforeWaiting(rejectedAtStart, failsFast)).isEqualTo(verdict);
  }
}
