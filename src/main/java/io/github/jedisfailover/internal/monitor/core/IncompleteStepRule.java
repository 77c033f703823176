package io.github.jedisfailover.internal.monitor.core;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import java.util.Collections;
import org.jspecify.annotations.NullMarked;

/**
 * Continues after a step that has thrown. Its changes are kept, but it may not have issued the
 * actions that belong to them.
 */
@NullMarked
final class IncompleteStepRule {
  private IncompleteStepRule() {}

  static void repeatActions(CoreState state) {
    // A vote may exist only in memory, and must be stored before any reply reveals it.
    state.actions.removeIf(CoreAction.Persist.class::isInstance);
    int pending = state.actions.size();
    state.persist();
    Collections.rotate(state.actions, state.actions.size() - pending);
    state.peers.values().forEach(peer -> repeat(state, new CoreAction.OpenLink(peer.target)));
    for (Group group : state.groups.values()) {
      group.nodes().forEach(node -> repeat(state, new CoreAction.OpenLink(node.target)));
      if (!group.published.snapshot().nodes().isEmpty()) {
        repeat(state, group.published);
      }
    }
  }

  /** The list must not grow while every step fails. */
  private static void repeat(CoreState state, CoreAction action) {
    if (!state.actions.contains(action)) {
      state.act(action);
    }
  }
}
