package io.github.jedisfailover.internal.monitor.wire;

import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.monitor.core.message.ErrorCounts;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Reads a reply to {@code INFO} that has the sections {@code stats} and {@code commandstats}. */
@NullMarked
final class ErrorCountsParser {
  private static final Set<String> SCRIPTS = Set.of("eval", "evalsha");

  /** Handshakes and permission checks fail routinely. */
  private static final Set<String> NEVER_REPLICATED =
      Set.of(
          "acl",
          "auth",
          "client",
          "command",
          "config",
          "hello",
          "info",
          "replicaof",
          "slaveof",
          "subscribe");

  private ErrorCountsParser() {}

  /** Never fails. A module's commands are recognized by the dot in their names. */
  static ErrorCounts parse(NodeInfo info) {
    long total = info.totalErrors().orElse(0);
    Map<String, Long> failed = new HashMap<>();
    long probes = 0;
    long transactions = 0;
    for (NodeInfo.CommandErrors errors : info.commandErrors()) {
      String name = errors.command().toLowerCase(Locale.ROOT);
      probes += "slaveof".equals(name) ? errors.rejected() : 0;
      transactions += "exec".equals(name) ? errors.failed() : 0;
      if (NEVER_REPLICATED.contains(name.replaceFirst("\\|.*", ""))) {
        total -= errors.failed() + errors.rejected();
      } else if (errors.failed() > 0 && SCRIPTS.contains(name)) {
        // A master can replicate EVALSHA as EVAL.
        failed.merge(ErrorCounts.SCRIPTS, errors.failed(), Long::sum);
      } else if (errors.failed() > 0 && name.contains(".")) {
        failed.put(name, errors.failed());
      }
    }
    // Each permission check has one failed EXEC and one rejected SLAVEOF. Any other failed EXEC
    // may only repeat the error of its last command.
    total -= Math.min(probes, transactions);
    return new ErrorCounts(info.unexpectedErrors().orElse(0), total, failed);
  }
}
