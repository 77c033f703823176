package io.github.jedisfailover.internal.monitor.core;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport.Data;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;

/** Provides the election and the replica replies for a {@link Script} with {@code copies} set. */
public final class SyncReplicaScripts {
  private SyncReplicaScripts() {}

  /** Returns the run ID of a node that has never been restarted. */
  public static String process(NodeAddress node) {
    return "run-" + node.host() + "-0";
  }

  /** The master fails, and the first peer elects the scripted voter in this epoch. */
  public static void electLeader(Script s, long epoch) {
    s.silent.add(Script.MASTER);
    s.give(new CoreInput.LinkDown(Script.redis(Script.MASTER), "reset"));
    s.run(1_100);
    s.give(new CoreInput.PeerAnswered(Script.peer(Script.PEER_1), Script.GROUP, true, "*", 0));
    s.run(400);
    s.give(new CoreInput.PeerAnswered(Script.peer(Script.PEER_1), Script.GROUP, true, "me", epoch));
  }

  /** Returns a node's reply to the command that detaches it from replication. */
  public static CoreInput.Detached detached(NodeAddress node, String runId, Data data) {
    return detached(node, runId, data, 100);
  }

  public static CoreInput.Detached detached(
      NodeAddress node, String runId, Data data, int priority) {
    InfoReport info =
        new InfoReport(
            runId,
            false,
            List.of(),
            CoreAction.Detach.NOBODY,
            false,
            false,
            1,
            priority,
            data.offset(),
            true,
            false,
            "",
            data,
            InfoReport.Signs.NONE);
    return new CoreInput.Detached(Script.redis(node), info);
  }
}
