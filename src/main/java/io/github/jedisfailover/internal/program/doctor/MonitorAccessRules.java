package io.github.jedisfailover.internal.program.doctor;

import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds monitors whose port other hosts can use without a password. */
@NullMarked
final class MonitorAccessRules {
  private static final Pattern LOOPBACK = Pattern.compile("127(\\.\\d+){3}|::1|(0:){7}1");

  private MonitorAccessRules() {}

  /** An answer at a loopback address does not show that other hosts can connect. */
  static Stream<Finding> of(Facts facts) {
    return Finding.ifAny(
        facts.openMonitors().stream()
            .filter(m -> !LOOPBACK.matcher(m.host()).matches())
            .map(MonitorFacts::address)
            .sorted()
            .toList(),
        Rule.MONITOR_PASSWORD_UNSET,
        "The monitor port accepts commands without a password on a network address. Anyone who"
            + " can connect may force a failover or redirect clients to another server.",
        "Set the same listener.requirePass in all applications, or requirepass on Redis Sentinels"
            + " (see security.md in the manual). If a firewall or client certificates restrict"
            + " access, use --ignore monitor-password-unset.");
  }
}
