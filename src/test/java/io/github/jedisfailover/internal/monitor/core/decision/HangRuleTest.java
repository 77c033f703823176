package io.github.jedisfailover.internal.monitor.core.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HangRuleTest {
  /** These settings have a {@code downAfter} of 30 s. */
  private static final MasterSettings UNSET = new MasterSettings("orders", 1);

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case                           | silent | error | watched | age   | counted
          an established master            | 12000  | 99000 | 99000   | 99000 | 12000
          an error reply restarts the time | 12000  | 300   | 99000   | 99000 | 300
          a new leader continues the time  | 4000   | 99000 | 1000    | 99000 | 4000
          a new leader still waits for 2 s | 12000  | 99000 | 1000    | 99000 | 8000
          a new master                     | 12000  | 99000 | 99000   | 12000 | 0
          the silence began while new      | 25000  | 99000 | 99000   | 54999 | 0
          the silence began afterwards     | 25000  | 99000 | 99000   | 55000 | 25000
          """)
  void countsOnlyTheSilenceOfAnEstablishedMaster(
      String name, long silent, long error, long watched, long age, long counted) {
    HangRule rule = new HangRule(silent, error, watched, age);

    assertThat(rule.countedMillis(UNSET.with(MasterOption.HUNG_AFTER, 10_000))).isEqualTo(counted);
    assertThat(rule.countedMillis(UNSET)).isZero();
  }
}
