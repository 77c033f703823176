package io.github.jedisfailover.internal.monitor.wire;

import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.monitor.core.message.ErrorCounts;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Adds one node's {@link ErrorCounts} to its {@code INFO} replies. It queries only a server that
 * can replicate failed commands, and only after a new error. Not thread-safe.
 */
@NullMarked
public final class ErrorCountsReader {
  private String readAt = "";
  private ErrorCounts counts = ErrorCounts.ZERO;

  /**
   * @param query sends {@code INFO} with these sections, and returns an empty text if that is
   *     rejected
   */
  public InfoReport addTo(InfoReport report, Function<String[], String> query) {
    if (!report.replicatesFailures()) {
      return report;
    }
    NodeInfo info = NodeInfo.parse(report.raw());
    long total = info.totalErrors().orElse(0);
    long replicated = report.signs().errorReplies();
    String state = report.runId() + " " + total + " " + replicated;
    if (total == 0) {
      counts = ErrorCounts.unexplained(replicated);
    } else if (!state.equals(readAt)) {
      counts = read(report, query);
    }
    readAt = state;
    return report.withErrors(counts);
  }

  /** All counters must come from one reply, and Redis 6 accepts only one section. */
  private static ErrorCounts read(InfoReport report, Function<String[], String> query) {
    String sections = report.isRedis6() ? "all" : "stats commandstats";
    NodeInfo reply = NodeInfo.parse(query.apply(sections.split(" ")));
    return reply.unexpectedErrors().isPresent()
        ? ErrorCountsParser.parse(reply)
        : ErrorCounts.unexplained(report.signs().errorReplies());
  }
}
