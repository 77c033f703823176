package io.github.jedisfailover.internal.monitor.core.watch;

import io.github.jedisfailover.internal.base.text.ServerError;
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
    if (!script.needsKill(g.settings.downAfterMillis())) {
      return;
    }
    if (n.sDown() || n == g.master() && !s.tilt && FailureRule.observe(s, g).isOverdue()) {
      s.act(new CoreAction.KillScript(n.target, script.isFunction()));
      if (!script.repeatsKill()) {
        s.logWarning(
            g,
            "A script has blocked %s for downAfter. Sending %s KILL, which ends it unless it has written"
                .formatted(n.address(), script.isFunction() ? "FUNCTION" : "SCRIPT"));
      }
      script.kill(s.now);
    }
  }

  static void onReply(CoreState s, Group g, WatchedNode n, String reply) {
    ScriptSigns script = n.link.script;
    if (reply.isEmpty()) {
      script.killLost();
      return;
    }
    boolean first = script.killAnswered("OK".equals(reply) || reply.startsWith("NOTBUSY"), s.now);
    if (first && ServerError.of(reply) == ServerError.NOPERM) {
      s.logWarning(
          g,
          "Cannot kill the script on %s (%s). Grant +%s|kill to the monitor's user on every node"
              .formatted(n.address(), reply, script.isFunction() ? "function" : "script"));
    }
  }
}
