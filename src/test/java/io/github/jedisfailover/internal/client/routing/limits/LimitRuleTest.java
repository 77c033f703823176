package io.github.jedisfailover.internal.client.routing.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tables are in milliseconds, and their times count from the start of the call. */
class LimitRuleTest {
  private static final long MILLI = 1_000_000;
  private static final long START = -7_000 * MILLI;

  private static final Map<String, LimitRule> RULES =
      Map.of(
          "default", new LimitRule(10_000 * MILLI, 2_000, 0, false, true),
          "configured", new LimitRule(10_000 * MILLI, 1_000, 0, false, false),
          "longSocket", new LimitRule(1_000 * MILLI, 5_000, 0, false, false),
          "noSocket", new LimitRule(10_000 * MILLI, 0, 0, false, false),
          "failFast", new LimitRule(10_000 * MILLI, 60_000, 2_000, false, false),
          "within", new LimitRule(5_000 * MILLI, 2_000, 0, true, true),
          "configuredWithin", new LimitRule(5_000 * MILLI, 1_000, 0, true, false));

  private static long sinceStart(long time) {
    return (time - START) / MILLI;
  }

  @ParameterizedTest(name = "{0} after {1} ms, patience {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # rule     | now   | patience | reply | sendBy | step | reply | silence | answerBy | patient
          default    |     0 |   0 | false | 10000 |    0 |    0 |    0 | 12000 | true
          default    |    49 |   0 | false | 10000 |    0 |    0 |    0 | 12000 | true
          default    |    50 |   0 | false | 10000 | 9950 | 9950 |    0 | 12000 | true
          default    |  8000 |   0 | false | 10000 | 2000 | 2000 |    0 | 12000 | true
          default    |  9000 |   0 | false | 10000 | 1000 | 1000 |    0 | 10000 | false
          default    |  9950 |   0 | false | 10000 |  200 |  200 |    0 | 10150 | false
          default    |     0 | 300 | true  | 10000 |  300 |  300 |  300 | 12000 | true
          default    |     0 | 300 | false | 10000 |  300 |    0 |    0 | 12000 | true
          default    |  9750 | 300 | true  | 10000 |  250 |  250 |  300 | 10000 | false
          longSocket |     0 |   0 | false |  1000 |    0 |    0 |    0 |  6000 | true
          longSocket |   500 |   0 | false |  1000 | 4500 | 4500 |    0 |  5000 | false
          failFast   |     0 |   0 | false | 10000 | 2000 | 2000 | 2000 | 70000 | true
          failFast   |     0 | 300 | true  | 10000 |  300 |  300 |  300 | 70000 | true
          within     |     0 |   0 | false |  5000 | 5000 | 5000 |    0 |  5000 | false
          within     |  4990 | 300 | true  |  5000 |   10 |   10 |  300 |  5000 | false
          """)
  void anAttemptHasTheseLimits(
      String rule,
      long now,
      int patience,
      boolean limitsReply,
      long sendBy,
      int step,
      int reply,
      int silence,
      long answerBy,
      boolean patient) {
    assertThat(
            RULES
                .get(rule)
                .of(
                    START,
                    START + now * MILLI,
                    new Patience(patience, limitsReply, false),
                    StallWait.NONE))
        .isEqualTo(
            new TimeLimits(
                START + sendBy * MILLI,
                step,
                reply,
                0,
                0,
                silence,
                START + answerBy * MILLI,
                patient));
  }

  @ParameterizedTest(name = "{0}, {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # rule           | command    | keeps its socket until
          default          | NONE       |
          default          | REPLY      | 10000
          default          | REPEATABLE |  8000
          within           | REPLY      |  5000
          configured       | NONE       |
          configured       | REPLY      |
          configured       | REPEATABLE |
          default          | VERDICT    | 10000
          within           | VERDICT    |  5000
          configured       | VERDICT    | 10000
          configuredWithin | VERDICT    |
          """)
  void aSentWriteKeepsItsSocket(String name, StallWait wait, Long until) {
    LimitRule rule = RULES.get(name);
    long end = rule.of(START, START, Patience.NONE, wait).stallEnd();

    assertThat(end == 0 ? null : sinceStart(end)).isEqualTo(until);
    assertThat(rule.ofTransaction(START, wait).stallEnd()).isEqualTo(end);
  }

  /** If any time remained after the timeout, a slow read would be sent again, to the master. */
  @ParameterizedTest(name = "{1} ms after {0} ns")
  @CsvSource({
    "0, 500",
    "1, 500",
    "999999, 500",
    "1000000, 499",
    "498500000, 2",
    "499999999, 1",
    "500000000, 1",
    "700000000, 1"
  })
  void anAttemptOfALimitedViewLastsUntilTheDeadline(long elapsedNanos, int millis) {
    LimitRule rule = new LimitRule(500 * MILLI, 2_000, 0, true, true);

    assertThat(rule.of(START, START + elapsedNanos, Patience.NONE, StallWait.NONE).replyMillis())
        .isEqualTo(millis);
  }

  @ParameterizedTest
  @CsvSource({"default, true, 200, 0", "default, false, 0, 0", "failFast, true, 200, 2000"})
  void patienceThatAwaitsAProbeShortensNoTimeout(
      String rule, boolean limitsReply, int leave, int others) {
    TimeLimits limits =
        RULES.get(rule).of(START, START, new Patience(200, limitsReply, true), StallWait.NONE);

    assertThat(limits.leaveMillis()).isEqualTo(leave);
    assertThat(List.of(limits.stepMillis(), limits.replyMillis(), limits.silenceMillis()))
        .containsOnly(others);
  }

  @Test
  void withoutASocketTimeoutAReplyHasNoLimit() {
    TimeLimits limits =
        RULES.get("noSocket").of(START, START + 9_000 * MILLI, Patience.NONE, StallWait.NONE);

    assertThat(limits.replyMillis()).isZero();
    assertThat(sinceStart(limits.answerBy())).isGreaterThan(365L * 24 * 3_600_000);
  }

  @Test
  void aTransactionKeepsTheConfiguredTimeouts() {
    assertThat(RULES.get("within").ofTransaction(START, StallWait.NONE))
        .isEqualTo(TimeLimits.USUAL);
  }
}
