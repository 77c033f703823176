package io.github.jedisfailover.internal.monitor.link;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.election.ElectionAction;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The actions that wait for one connection of node election. A command of the core replaces an
 * earlier one of its kind, so a frozen node has no backlog. The caller synchronizes access.
 */
@NullMarked
public final class ElectionQueue {
  private final Map<Object, ElectionAction> waiting = new LinkedHashMap<>();

  /**
   * A retry keeps its position, because it would otherwise never reach the front on a slow node. It
   * moves to the end if it would overtake a command that may change the node.
   */
  public void add(ElectionAction action) {
    Object kind =
        action instanceof ElectionAction.Execute execute
            ? List.of(LinkQueue.kind(execute.action()), execute.action().target())
            : new Object();
    boolean retry = !isChange(action) || action.equals(waiting.get(kind));
    if (!retry || hasChangeBehind(kind)) {
      waiting.remove(kind);
    }
    waiting.put(kind, action);
  }

  private boolean hasChangeBehind(Object kind) {
    return waiting.entrySet().stream()
        .dropWhile(entry -> !entry.getKey().equals(kind))
        .skip(1)
        .anyMatch(entry -> isChange(entry.getValue()));
  }

  private static boolean isChange(ElectionAction action) {
    return action instanceof ElectionAction.Execute execute
        && !(execute.action() instanceof CoreAction.Ping)
        && !(execute.action() instanceof CoreAction.AskInfo);
  }

  public boolean isEmpty() {
    return waiting.isEmpty();
  }

  public ElectionAction remove() {
    Iterator<ElectionAction> oldest = waiting.values().iterator();
    ElectionAction action = oldest.next();
    oldest.remove();
    return action;
  }
}
