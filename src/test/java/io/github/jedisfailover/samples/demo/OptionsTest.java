package io.github.jedisfailover.samples.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.config.MonitorConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The mode and the settings that the demo's options select. */
class OptionsTest {
  @Test
  void usesNodeElectionByDefault() {
    assertThat(parse().election()).isTrue();
    assertThat(parse("--election")).isEqualTo(parse());
  }

  @Test
  void usesExactlyTheSettingsOfTheReadmeByDefault() throws IOException {
    List<String> readme =
        Files.readAllLines(Path.of("README.md")).stream()
            .dropWhile(line -> !line.equals("jedis-failover:"))
            .skip(1)
            .takeWhile(line -> line.startsWith(" "))
            .map(line -> line.replaceFirst("#.*", "").strip())
            .filter(line -> !line.startsWith("nodes:"))
            .toList();
    assertThat(settings()).isEqualTo(readme);
  }

  @Test
  void reportsTheDefaultDownAfterOfTheLibrary() {
    MonitorConfig defaults = MonitorConfig.builder().election(ElectionMode.NODES).build();
    assertThat(parse().downAfterMillis()).isEqualTo(defaults.downAfter().toMillis());
  }

  @Test
  void shortensDownAfterForAHungMasterAndForVoters() {
    assertThat(settings("--fault", "stop")).contains("down-after: 1000ms");
    assertThat(parse("--voters").downAfterMillis()).isEqualTo(1_000);
  }

  @Test
  void prefersAnExplicitDownAfter() {
    assertThat(settings("--down-after-ms", "500")).contains("down-after: 500ms");
    assertThat(settings("--down-after-ms", "500", "--fault", "stop")).contains("down-after: 500ms");
  }

  @Test
  void expectsACrashToBeDetectedLongBeforeTheDefaultDownAfter() {
    assertThat(parse().detectionMillis()).isEqualTo(1_000);
    assertThat(parse("--fault", "stop", "--down-after-ms", "30000").detectionMillis())
        .isEqualTo(30_000);
  }

  @Test
  void rejectsBothModesInEitherOrder() {
    String message = "--election and --voters cannot be combined";
    assertThatIllegalArgumentException()
        .isThrownBy(() -> parse("--election", "--voters"))
        .withMessageStartingWith(message);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> parse("--voters", "--election"))
        .withMessageStartingWith(message);
  }

  private static Options parse(String... arguments) {
    return Options.parse(arguments);
  }

  private static List<String> settings(String... arguments) {
    return ElectionSettings.of(parse(arguments)).entrySet().stream()
        .map(setting -> setting.getKey() + ": " + setting.getValue())
        .toList();
  }
}
