package io.github.jedisfailover.internal.monitor.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.testsupport.ChildJvm;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.Waits;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A Java runtime without the module {@code jdk.net} cannot set TCP keep-alive times. */
class MissingKeepAliveIT {
  private static long effectiveMillis() {
    MasterSettings settings =
        new MasterSettings("orders", 1).with(MasterOption.UNREACHABLE_AFTER, 3_000);
    return ElectionRuntime.supported(settings, "orders").unreachableAfterMillis();
  }

  public static void main(String[] arguments) {
    try (LogLines log = LogLines.from(Level.WARN)) {
      System.out.println("Effective: " + effectiveMillis());
      await().until(() -> !log.with("unreachableAfter is ignored").isEmpty());
      System.out.println("Warnings: " + log.with("unreachableAfter is ignored").size());
    }
  }

  @Test
  void unreachableAfterIsIgnoredWithOneWarning(@TempDir Path directory) throws Exception {
    Path output = directory.resolve("output");
    List<String> command = ChildJvm.command("--limit-modules", "java.se");
    command.add(MissingKeepAliveIT.class.getName());
    Process jvm =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      Waits.resultOf(jvm.onExit());
    } finally {
      jvm.destroyForcibly();
    }

    assertThat(Files.readString(output)).contains("Effective: 0", "Warnings: 1");
    assertThat(effectiveMillis()).isEqualTo(3_000);
  }
}
