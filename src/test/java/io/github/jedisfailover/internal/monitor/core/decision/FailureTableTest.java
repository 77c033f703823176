package io.github.jedisfailover.internal.monitor.core.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.IdleConnection;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailureTableTest {
  private static final MasterSettings SETTINGS =
      new MasterSettings("orders", 1)
          .with(MasterOption.UNREACHABLE_AFTER, 3_000)
          .with(MasterOption.HUNG_AFTER, 10_000);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # signs           | idle    | millis | dials | links         | node election   | voters
          stopping caughtUp | OPEN    | 0      | 0     | QUIET         | STOPPING        | STOPPING
          stopping          | OPEN    | 0      | 0     | QUIET         | WAIT            | WAIT
          closed refuses    | CLOSED  | 10     | 0     | LOST DOWN     | EXITED          | EXITED
          closed refuses    | CLOSED  | 10     | 0     | DOWN          | WAIT            | WAIT
          closed refuses    | CLOSED  | 10     | 0     | LOST PENDING  | WAIT            | WAIT
          closed refuses    | CLOSED  | 2000   | 5     | LOST QUIET    | WAIT            | WAIT
          closed refuses    | CLOSED  | 10     | 0     | LOST SYNCING  | PROBABLY_EXITED | WAIT
          closed refuses    | CLOSED  | 600    | 0     | LOST OVERDUE  | PROBABLY_EXITED | WAIT
          closed refuses    | CLOSED  | 10     | 0     | LOST_EARLIER  | PROBABLY_EXITED | WAIT
          closed            | CLOSED  | 1500   | 2     | LOST          | PROBABLY_EXITED | WAIT
          closed            | CLOSED  | 1500   | 2     | OTHER_PROCESS | PROBABLY_EXITED | WAIT
          closed            | CLOSED  | 1500   | 1     | LOST          | WAIT            | WAIT
          closed            | OPEN    | 1500   | 2     | LOST          | WAIT            | WAIT
          deaf              | OPEN    | 2000   | 2     | QUIET         | WAIT            | WAIT
          deaf              | OPEN    | 2000   | 2     | CUT           | PROBABLY_EXITED | WAIT
          deaf              | OPEN    | 2000   | 2     | CUT PENDING   | WAIT            | WAIT
          deaf              | OPEN    | 2000   | 2     | LOST_EARLIER  | PROBABLY_EXITED | WAIT
          deaf              | OPEN    | 2000   | 2     | DOWN          | WAIT            | WAIT
          deaf heard        | OPEN    | 2000   | 2     | CUT           | WAIT            | WAIT
          deaf refuses      | CLOSED  | 2000   | 2     | LOST CUT      | PROBABLY_EXITED | WAIT
          none              | OPEN    | 9000   | 30    | CUT           | WAIT            | WAIT
          heard             | EXPIRED | 3000   | 8     | DOWN          | ALIVE           | WAIT
          heard             | OPEN    | 30001  | 0     | DOWN          | ALIVE           | HUNG
          rejects           | OPEN    | 30001  | 0     | DOWN          | ALIVE           | HUNG
          none              | EXPIRED | 3000   | 8     | DOWN OVERDUE  | UNREACHABLE     | WAIT
          none              | EXPIRED | 3000   | 8     | OVERDUE       | WAIT            | WAIT
          none              | EXPIRED | 3000   | 8     | DOWN QUIET    | WAIT            | WAIT
          none              | EXPIRED | 2999   | 8     | DOWN          | WAIT            | WAIT
          none              | EXPIRED | 9000   | 7     | DOWN          | WAIT            | WAIT
          none              | OPEN    | 9000   | 30    | DOWN          | WAIT            | WAIT
          none              | UNKNOWN | 9000   | 30    | DOWN          | WAIT            | WAIT
          none              | OPEN    | 30001  | 0     | DOWN          | HUNG            | HUNG
          none              | OPEN    | 30001  | 0     | QUIET         | WAIT            | HUNG
          script            | OPEN    | 30000  | 0     | QUIET         | WAIT            | WAIT
          script            | OPEN    | 30001  | 0     | QUIET         | HUNG            | HUNG
          script heard      | OPEN    | 30001  | 0     | SYNCING       | HUNG            | HUNG
          killing           | OPEN    | 30001  | 0     | DOWN          | WAIT            | WAIT
          hangs             | OPEN    | 9999   | 0     | CUT           | WAIT            | WAIT
          hangs             | OPEN    | 10000  | 0     | CUT OVERDUE   | HUNG_EARLY      | WAIT
          hangs             | UNKNOWN | 10000  | 0     | DOWN          | HUNG_EARLY      | WAIT
          hangs closed      | CLOSED  | 10000  | 0     | CUT           | HUNG_EARLY      | WAIT
          hangs refuses     | CLOSED  | 10000  | 30    | CUT           | UNREACHABLE     | WAIT
          hangs refuses     | UNKNOWN | 10000  | 30    | CUT           | HUNG_EARLY      | WAIT
          hangs             | OPEN    | 10000  | 0     | CUT QUIET     | WAIT            | WAIT
          hangs             | OPEN    | 10000  | 0     | OVERDUE       | WAIT            | WAIT
          hangs heard       | OPEN    | 10000  | 0     | CUT           | ALIVE           | WAIT
          hangs rejects     | OPEN    | 10000  | 0     | CUT           | WAIT            | WAIT
          hangs script      | OPEN    | 10000  | 0     | CUT           | WAIT            | WAIT
          hangs killing     | OPEN    | 10000  | 0     | CUT           | WAIT            | WAIT
          hangs             | OPEN    | 30001  | 0     | CUT           | HUNG            | HUNG
          """)
  void theFirstMatchingRowApplies(
      String signs,
      IdleConnection idle,
      long millis,
      int dials,
      String links,
      FailureTable.Verdict elected,
      FailureTable.Verdict voters) {
    FailureTable.Master master =
        new FailureTable.Master(
            signs.contains("stopping"),
            signs.contains("rejects"),
            signs.contains("closed"),
            signs.contains("refuses"),
            idle,
            signs.contains("deaf") ? millis : 0,
            millis,
            signs.contains("hangs") ? millis : 0,
            millis,
            dials,
            signs.contains("killing")
                ? FailureTable.Script.MAY_END
                : signs.contains("script")
                    ? FailureTable.Script.CONTINUES
                    : FailureTable.Script.NONE);
    FailureTable.Replicas replicas =
        new FailureTable.Replicas(
            Stream.of(links.replace("CUT", "NOT_RECONNECTED").split(" "))
                .map(FailureTable.Link::valueOf)
                .collect(Collectors.toSet()),
            signs.contains("heard") ? 0 : Long.MAX_VALUE,
            signs.contains("caughtUp"));

    assertThat(new FailureTable(SETTINGS, Departures.ALL, true, master, replicas).verdict())
        .isEqualTo(elected);
    assertThat(new FailureTable(SETTINGS, Departures.ALL, false, master, replicas).verdict())
        .isEqualTo(voters);
  }

  @Test
  void aShutdownIsNotAnImmediateFailureWithRestartGraceOrSentinelsRules() {
    assertThat(atShutdown(SETTINGS.with(MasterOption.RESTART_GRACE, 5_000), Departures.ALL))
        .isEqualTo(FailureTable.Verdict.WAIT);
    assertThat(atShutdown(SETTINGS, Departures.NONE)).isEqualTo(FailureTable.Verdict.WAIT);
  }

  private static FailureTable.Verdict atShutdown(MasterSettings settings, Departures departures) {
    FailureTable.Master master =
        new FailureTable.Master(
            true,
            false,
            false,
            false,
            IdleConnection.OPEN,
            0,
            0,
            0,
            0,
            0,
            FailureTable.Script.NONE);
    return new FailureTable(
            settings, departures, false, master, new FailureTable.Replicas(Set.of(), 0, true))
        .verdict();
  }
}
