package io.github.jedisfailover.internal.monitor.election.register;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AnnouncedSettingsTest {

  /** The command line of 0.10.0 configures itself with the announced value. */
  @ParameterizedTest
  @CsvSource({"0, 0, wait, wait", "1, 0, promote, promote", "0, 1, strict, wait"})
  void whenUncertainIsAnnouncedWithAValueThatEveryReleaseAccepts(
      int promote, int strict, String value, String released) {
    Map<String, String> settings =
        AnnouncedSettings.of(
            new MasterSettings("orders", 1)
                .with(MasterOption.PROMOTE_UNCERTAIN, promote)
                .with(MasterOption.STRICT, strict));

    List<String> words = List.of(AnnouncedSettings.encode(settings).split(" "));

    assertThat(words)
        .filteredOn(word -> word.startsWith("whenUncertain"))
        .containsExactly("whenUncertain=" + released);
    assertThat(AnnouncedSettings.parse(words))
        .isEqualTo(settings)
        .containsEntry("whenUncertain", value);
  }
}
