package io.github.jedisfailover.internal.discovery;

import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.wire.InfoParser;

/**
 * What a node says of itself.
 *
 * @param formerHistory {@code master_replid2}: whose copy a promoted replica was; empty if none
 */
public record NodeWord(InfoReport info, String formerHistory) {
  public static NodeWord parse(String text) {
    NodeInfo info = NodeInfo.parse(text);
    return new NodeWord(InfoParser.report(info), info.formerHistory());
  }

  public boolean master() {
    return info.master();
  }

  public String history() {
    return info.data().history();
  }

  /** Whether it holds this history, or goes on from it. */
  public boolean descendsFrom(String history) {
    return !history.isEmpty() && (history.equals(history()) || history.equals(formerHistory));
  }
}
