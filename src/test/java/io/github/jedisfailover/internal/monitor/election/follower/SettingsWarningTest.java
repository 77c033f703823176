package io.github.jedisfailover.internal.monitor.election.follower;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.internal.monitor.election.register.AnnouncedSettings;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SettingsWarningTest {
  private static final MasterSettings OWN = new MasterSettings("orders", 1, 2_000, 60_000, 1);
  private static final long BRIEF = SettingsWarning.BRIEF_LEAD_MILLIS;

  private final SettingsWarning warning = new SettingsWarning(OWN);

  @Test
  void anotherDownAfterIsReportedAtOnceAndOnlyOnce() {
    Map<String, String> leader = AnnouncedSettings.of(OWN.with(MasterOption.DOWN_AFTER, 500));

    assertThat(warning.check(leader, 0).orElseThrow())
        .contains("client (downAfter=2s)", "leader (downAfter=500ms)");
    assertThat(warning.check(leader, BRIEF)).isEmpty();
  }

  @Test
  void otherDifferencesAreReportedOnlyIfTheyLast() {
    Map<String, String> leader = AnnouncedSettings.of(OWN.with(MasterOption.PROMOTE_UNCERTAIN, 1));

    assertThat(warning.check(leader, 0)).isEmpty();
    assertThat(warning.check(AnnouncedSettings.of(OWN), 1)).isEmpty();
    assertThat(warning.check(leader, BRIEF)).isEmpty();
    assertThat(warning.check(leader, 2 * BRIEF).orElseThrow()).contains("whenUncertain=promote");
  }

  @Test
  void unreachableAfterIsReportedWhicheverSideLacksIt() {
    MasterSettings set = OWN.with(MasterOption.UNREACHABLE_AFTER, 3_000);
    SettingsWarning reverse = new SettingsWarning(set);

    assertThat(warning.check(AnnouncedSettings.of(set), 0)).isEmpty();
    assertThat(warning.check(AnnouncedSettings.of(set), BRIEF).orElseThrow())
        .contains("client (unreachableAfter=unset)", "leader (unreachableAfter=3s)");
    assertThat(reverse.check(AnnouncedSettings.of(OWN), 0)).isEmpty();
    assertThat(reverse.check(AnnouncedSettings.of(OWN), BRIEF).orElseThrow())
        .contains("client (unreachableAfter=3s)", "leader (unreachableAfter=unset)");
  }

  @Test
  void hungAfterIsReportedWhicheverSideLacksIt() {
    MasterSettings set = OWN.with(MasterOption.HUNG_AFTER, 10_000);
    SettingsWarning reverse = new SettingsWarning(set);

    assertThat(warning.check(AnnouncedSettings.of(set), 0)).isEmpty();
    assertThat(warning.check(AnnouncedSettings.of(set), BRIEF).orElseThrow())
        .contains("client (hungAfter=unset)", "leader (hungAfter=10s)");
    assertThat(reverse.check(AnnouncedSettings.of(OWN), 0)).isEmpty();
    assertThat(reverse.check(AnnouncedSettings.of(OWN), BRIEF).orElseThrow())
        .contains("client (hungAfter=10s)", "leader (hungAfter=unset)");
  }

  @Test
  void aLeaderThatAnnouncesNothingIsNotReported() {
    assertThat(warning.check(Map.of(), 0)).isEmpty();
    assertThat(warning.check(Map.of(), BRIEF)).isEmpty();
  }
}
