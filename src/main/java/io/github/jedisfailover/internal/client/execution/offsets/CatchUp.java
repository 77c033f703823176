package io.github.jedisfailover.internal.client.execution.offsets;

import io.github.jedisfailover.internal.client.lag.Position;
import io.github.jedisfailover.internal.client.lag.Progress;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a node's process has every write that the node has acknowledged. A restart can
 * lose such writes, so the process must first reach an offset that the master had after it started.
 * Pure.
 *
 * @param seenAt a time at which the process was already running
 * @param goal null until the master has reported an offset since then
 * @param first whether the client has seen no earlier process at this address
 */
@NullMarked
public record CatchUp(
    String runId, long seenAt, @Nullable Position goal, boolean done, boolean first) {
  static final CatchUp NONE = new CatchUp("", 0, null, false, false);

  public boolean counts(String process) {
    return done && runId.equals(process);
  }

  /** Returns the state after the node's reply. The goal stays, so that no later write moves it. */
  CatchUp after(NodeOffset.Reading own, NodeOffset master) {
    if (counts(own.runId())) {
      return this;
    }
    boolean same = runId.equals(own.runId());
    long since = same ? seenAt : own.askedAt();
    Position wanted = same ? goal : null;
    NodeOffset.Reading latest = master.since(since);
    if (latest != null && latest.progress().kind() == Progress.Kind.MASTER) {
      Position offered = latest.progress().position();
      wanted = wanted != null && wanted.history().equals(offered.history()) ? wanted : offered;
    }
    boolean reached =
        wanted != null && own.progress().hasPosition() && own.progress().contains(wanted);
    return new CatchUp(own.runId(), since, wanted, reached, same ? first : runId.isEmpty());
  }
}
