package io.github.jedisfailover.internal.monitor.link;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.election.message.ElectionAction;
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
   * moves to the end if it would overtake a conflicting command.
   */
  public void add(ElectionAction action) {
    if (!(action instanceof ElectionAction.Execute execute)) {
      waiting.put(new Object(), action);
      return;
    }
    CoreAction.ToLink command = execute.action();
    Object kind = List.of(LinkQueue.kind(command), command.target());
    boolean differs = LinkQueue.isChange(command) && !action.equals(waiting.get(kind));
    if (differs || LinkQueue.behind(waiting, kind).anyMatch(other -> conflict(command, other))) {
      waiting.remove(kind);
    }
    waiting.put(kind, action);
  }

  private static boolean conflict(CoreAction command, ElectionAction other) {
    return other instanceof ElectionAction.Execute execute
        && LinkQueue.conflict(command, execute.action());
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
