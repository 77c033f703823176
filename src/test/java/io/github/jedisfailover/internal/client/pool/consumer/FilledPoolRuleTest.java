package io.github.jedisfailover.internal.client.pool.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FilledPoolRuleTest {
  private static final long SECOND = 1_000_000_000L;

  private final FilledPoolRule rule = new FilledPoolRule();

  @Test
  void onlyALimitedPoolWithoutAFreePlaceIsFilled() {
    assertThat(FilledPoolRule.isFilled(8, 8)).isTrue();
    assertThat(FilledPoolRule.isFilled(7, 8)).isFalse();
    assertThat(FilledPoolRule.isFilled(8, -1)).isFalse();
  }

  @Test
  void aPoolThatIsFilledOnlyForMomentsIsNotReported() {
    assertThat(rule.sample(true, SECOND, 0)).isFalse();
    assertThat(rule.sample(false, SECOND, SECOND)).isFalse();
    assertThat(rule.sample(true, SECOND, 2 * SECOND)).isFalse();
    assertThat(rule.degradesHealth(8, 8, 2 * SECOND)).isFalse();
  }

  @Test
  void aFilledPoolDegradesHealthOnlyIfACallWaitsForLong() {
    rule.sample(true, 0, 0);
    assertThat(rule.sample(true, SECOND / 10, SECOND)).isTrue();
    assertThat(rule.degradesHealth(8, 8, SECOND)).isFalse();
    rule.sample(true, SECOND, 2 * SECOND);
    assertThat(rule.degradesHealth(8, 8, 2 * SECOND)).isTrue();
  }

  @Test
  void healthRecoversAfterAMinuteOrWhenHalfOfThePoolIsFree() {
    rule.starved(0);
    assertThat(rule.degradesHealth(5, 8, 59 * SECOND)).isTrue();
    assertThat(rule.degradesHealth(4, 8, SECOND)).isFalse();
    assertThat(rule.degradesHealth(8, 8, 60 * SECOND)).isFalse();
  }
}
