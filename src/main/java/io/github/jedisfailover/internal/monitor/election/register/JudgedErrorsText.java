package io.github.jedisfailover.internal.monitor.election.register;

import io.github.jedisfailover.internal.monitor.core.message.ErrorCounts;
import io.github.jedisfailover.internal.monitor.core.message.JudgedErrors;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * Writes and reads the {@code judged} lines of a heartbeat, which earlier releases ignore: {@code
 * <node> <run ID> <replicated> <total> [<command> <failed calls>]...}.
 */
@NullMarked
final class JudgedErrorsText {
  private static final int FIXED_WORDS = 4;

  private JudgedErrorsText() {}

  static String text(NodeAddress node, JudgedErrors judged) {
    ErrorCounts counts = judged.counts();
    StringBuilder text =
        new StringBuilder(
            node + " " + judged.runId() + " " + counts.replicated() + " " + counts.total());
    new TreeMap<>(counts.failed())
        .forEach((command, calls) -> text.append(' ').append(command).append(' ').append(calls));
    return text.toString();
  }

  /** Skips a malformed line, because a module's command name must not invalidate a heartbeat. */
  static Map<NodeAddress, JudgedErrors> parse(List<String> lines) {
    Map<NodeAddress, JudgedErrors> judged = new HashMap<>();
    lines.forEach(line -> judged.putAll(parse(line.split(" "))));
    return judged;
  }

  private static Map<NodeAddress, JudgedErrors> parse(String... words) {
    if (words.length < FIXED_WORDS || words.length % 2 != 0) {
      return Map.of();
    }
    try {
      Map<String, Long> failed = new HashMap<>();
      for (int i = FIXED_WORDS; i < words.length; i += 2) {
        failed.put(words[i], RecordText.number(words[i + 1]));
      }
      ErrorCounts counts =
          new ErrorCounts(RecordText.number(words[2]), Long.parseLong(words[3]), failed);
      return Map.of(NodeAddress.parse(words[0]), new JudgedErrors(words[1], counts));
    } catch (IllegalArgumentException e) {
      return Map.of();
    }
  }
}
