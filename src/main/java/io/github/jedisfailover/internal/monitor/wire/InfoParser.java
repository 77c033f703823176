package io.github.jedisfailover.internal.monitor.wire;

import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import java.util.List;

/** Reads a reply to INFO as Sentinel does. */
public final class InfoParser {
  private static final int RUN_ID = 40;
  private static final int MAX_REPLICAS = 1000;

  private InfoParser() {}

  /** Never fails: what cannot be read counts as absent. */
  public static InfoReport parse(String text) {
    return report(NodeInfo.parse(text));
  }

  public static InfoReport report(NodeInfo info) {
    // As in Sentinel, what concerns a replica counts only after role:slave.
    NodeInfo replica = info.replica() ? info.after("role") : NodeInfo.NONE;
    List<NodeInfo.Replica> listed = info.replicas().stream().limit(MAX_REPLICAS).toList();
    return new InfoReport(
        info.runId().length() < RUN_ID ? "" : info.runId().substring(0, RUN_ID),
        info.master(),
        listed.stream().map(NodeInfo.Replica::address).toList(),
        replica.masterAddress().orElse(null),
        replica.linkUp(),
        replica.syncing().orElse(false),
        info.linkDownSeconds().orElse(0),
        (int) Math.min(Integer.MAX_VALUE, Math.max(0, replica.priority().orElse(100))),
        (info.master() ? info : replica).offset().orElse(0),
        replica.announced(),
        info.inFailover(),
        info.text(),
        data(info),
        new InfoReport.Signs(
            listed.stream().map(r -> "online".equals(r.state()) ? r.offset() : -1).toList(),
            info.clockMicros().orElse(0) / 1_000,
            info.unexpectedErrors().orElse(0)));
  }

  private static InfoReport.Data data(NodeInfo info) {
    return new InfoReport.Data(
        info.history(),
        info.keys().orElse(-1),
        info.loading(),
        info.written().orElse(0),
        info.formerHistory(),
        Math.max(0, info.formerUntil().orElse(0) - 1),
        new InfoReport.Startup(
            info.appendOnly(),
            (info.appendOnly() ? info.appendOnlyBytes() : info.keysLoaded()).orElse(-1),
            info.uptimeSeconds().orElse(0)));
  }
}
