package io.github.jedisfailover.internal.program.sentinel;

import io.github.jedisfailover.internal.program.sentinel.conf.option.ProcessSettings;
import java.util.ArrayList;
import java.util.List;

/** Options that Redis knows and this process does not carry out: it says so. */
final class Limits {
  private Limits() {}

  /** What an operator should know; the process runs. */
  static List<String> warnings(ProcessSettings settings) {
    List<String> warnings = new ArrayList<>();
    if (settings.flag("syslog-enabled")) {
      warnings.add("WARNING: syslog-enabled has no effect. The log is written to logfile only");
    }
    if (List.of("systemd", "upstart").contains(settings.text("supervised").orElse("no"))) {
      warnings.add(
          "WARNING: supervised has no effect. The supervisor is not notified of readiness");
    }
    if (!settings.unused().isEmpty()) {
      warnings.add(
          "WARNING: options of other Redis releases have no effect, but stay in the file: "
              + String.join(", ", settings.unused().keySet()));
    }
    return warnings;
  }
}
