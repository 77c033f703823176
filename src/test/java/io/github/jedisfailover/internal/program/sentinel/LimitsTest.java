package io.github.jedisfailover.internal.program.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.program.sentinel.conf.ConfException;
import io.github.jedisfailover.internal.program.sentinel.conf.ConfReader;
import io.github.jedisfailover.internal.program.sentinel.conf.option.ProcessSettings;
import io.github.jedisfailover.internal.program.sentinel.conf.option.UncheckedSurroundings;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LimitsTest {
  private static ProcessSettings settings(String text) throws ConfException {
    return ConfReader.read(text + "\n", "", new UncheckedSurroundings("/")).process();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "port 26379, 0",
    "syslog-enabled yes, 1",
    "supervised systemd, 1",
    "supervised auto, 0",
    "log-format logfmt, 1",
    "requirepass x, 0"
  })
  void saysWhatItDoesNotDo(String line, int warnings) throws ConfException {
    assertThat(Limits.warnings(settings(line))).hasSize(warnings);
  }
}
