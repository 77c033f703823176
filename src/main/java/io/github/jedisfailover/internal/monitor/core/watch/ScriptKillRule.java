package io.github.jedisfailover.internal.monitor.core.watch;

import io.github.jedisfailover.internal.monitor.core.decision.ScriptSigns;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.quorum.FailureRule;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import org.jspecify.annotations.NullMarked;

/**
 * Kills a script that has blocked a node for {@code downAfter}. Sentinel waits for the next {@code
 * BUSY} reply ({@code sentinelPingReplyCallback}), so its failover can overtake the kill.
 */
@NullMarked
final class ScriptKillRule {
  private ScriptKillRule() {}

  static void killIfDue(CoreState s, Group g, WatchedNode n) {
    ScriptSigns script = n.link.script;
    if (!script.needsKill()) {
      return;
    }
    if (n.sDown() || n == g.master() && !s.tilt && FailureRule.observe(s, g).isOverdue()) {
      s.act(new CoreAction.KillScript(n.target, script.isFunction()));
      if (!script.killSent()) {
        s.logWarning(
            g,
            "A script has blocked %s for downAfter. Sending %s KILL, which ends it unless it has written"
                .formatted(n.address(), script.isFunction() ? "FUNCTION" : "SCRIPT"));
      }
      script.kill(s.now);
    }
  }

  static void onReply(WatchedNode n, String reply) {
    if (reply.isEmpty()) {
      n.link.script.killLost();
    } else {
      n.link.script.killAnswered(reply.equals("OK") || reply.startsWith("NOTBUSY"));
    }
  }
}
