package io.github.jedisfailover.internal.monitor.core.watch;

import io.github.jedisfailover.internal.base.text.MasterauthRule;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.ServerProcess;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Logs once for each server process that it lacks {@code masterauth}. Readiness is unaffected. */
@NullMarked
final class MasterauthWarning {
  private MasterauthWarning() {}

  static void onReply(CoreState s, Group g, WatchedNode node, CoreInput.MasterauthRead reply) {
    state(node).missing = reply.missing();
    state(node).present = !reply.missing();
    state(node).userAsked = reply.userAsked();
    state(node).needsPassword = reply.needsPassword();
    List<WatchedNode> nodes = g.nodes().stream().filter(n -> n.aliasOf() == null).toList();
    if (nodes.stream().anyMatch(n -> state(n).present)) {
      nodes.forEach(n -> askUserIfNeeded(s, n));
    }
    for (WatchedNode n :
        MasterauthRule.affected(nodes, x -> state(x).needsPassword, x -> state(x).missing)) {
      if (!state(n).logged) {
        state(n).logged = true;
        s.logWarning(
            g,
            "Node %s: %s %s".formatted(n.address(), MasterauthRule.PROBLEM, MasterauthRule.REMEDY));
      }
    }
  }

  private static void askUserIfNeeded(CoreState s, WatchedNode node) {
    if (state(node).missing && !state(node).userAsked) {
      state(node).userAsked = true;
      s.act(new CoreAction.AskDefaultUser(node.target));
    }
  }

  private static ServerProcess.Masterauth state(WatchedNode node) {
    return node.process().masterauth;
  }
}
