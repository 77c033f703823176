package io.github.jedisfailover.internal.monitor.link;

import io.github.jedisfailover.internal.base.runtime.ClosableGate;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Actions that wait for one connection: at most one of each kind, the newest, so that a frozen node
 * collects no backlog. An order to change the role replaces an earlier one that was not sent.
 */
final class LinkQueue {
  private static final int MAX_KINDS = 1_000;
  private static final Set<Class<?>> CHANGES =
      Set.of(
          CoreAction.MakeMaster.class,
          CoreAction.MakeReplicaOf.class,
          CoreAction.Follow.class,
          CoreAction.Detach.class,
          CoreAction.StepDown.class,
          CoreAction.PauseWrites.class,
          CoreAction.ResumeWrites.class,
          CoreAction.TakeWrites.class,
          CoreAction.DismissClients.class);

  private final ClosableGate gate = new ClosableGate();
  private final Map<Kind, CoreAction> waiting = new LinkedHashMap<>();

  void offer(CoreAction action) {
    Kind kind = kind(action);
    gate.change(
        () -> {
          if (behind(waiting, kind).anyMatch(other -> conflict(action, other))) {
            waiting.remove(kind);
          }
          if (waiting.size() < MAX_KINDS || waiting.containsKey(kind)) {
            waiting.put(kind, action);
          }
        });
  }

  /** The entries that a replacement of this kind would overtake if it kept its position. */
  static <K, V> Stream<V> behind(Map<K, V> queue, K kind) {
    return queue.containsKey(kind)
        ? queue.entrySet().stream()
            .dropWhile(e -> !e.getKey().equals(kind))
            .skip(1)
            .map(Map.Entry::getValue)
        : Stream.empty();
  }

  /**
   * Whether the later command must not overtake the earlier one. A role change reports its own
   * result, whereas the core reads the result of a reconnection from a later {@code INFO}.
   */
  static boolean conflict(CoreAction later, CoreAction earlier) {
    if (later instanceof CoreAction.AskInfo) {
      return earlier instanceof CoreAction.DropMasterLink;
    }
    return isChange(later) && isChange(earlier) && !(detaches(later) && detaches(earlier));
  }

  static boolean isChange(CoreAction action) {
    return CHANGES.contains(action.getClass());
  }

  private static boolean detaches(CoreAction action) {
    return action instanceof CoreAction.Detach
        || action instanceof CoreAction.Follow follow
            && CoreAction.Detach.NOBODY.equals(follow.master());
  }

  record Kind(Class<?> type, String master) {}

  static Kind kind(CoreAction action) {
    if (action instanceof CoreAction.SayHello hello) {
      String purpose = hello.hello().announcesSwitchover() ? " switchover" : "";
      return new Kind(CoreAction.SayHello.class, hello.hello().masterName() + purpose);
    }
    if (action instanceof CoreAction.AskPeer ask) {
      return new Kind(CoreAction.AskPeer.class, ask.masterName());
    }
    if (action instanceof CoreAction.AskMembers ask) {
      return new Kind(CoreAction.AskMembers.class, ask.masterName());
    }
    if (action instanceof CoreAction.AskDoubts ask) {
      return new Kind(CoreAction.AskDoubts.class, ask.masterName());
    }
    if (action instanceof CoreAction.AskCopies ask) {
      return new Kind(CoreAction.AskCopies.class, ask.masterName());
    }
    if (action instanceof CoreAction.AskAttach ask) {
      return new Kind(CoreAction.AskAttach.class, ask.masterName() + " " + ask.node());
    }
    boolean role =
        action instanceof CoreAction.MakeMaster || action instanceof CoreAction.MakeReplicaOf;
    return new Kind(role ? CoreAction.MakeReplicaOf.class : action.getClass(), "");
  }

  /** The oldest waiting action; empty if the queue was closed. */
  Optional<CoreAction> take() throws InterruptedException {
    return gate.take(() -> !waiting.isEmpty(), this::removeOldest);
  }

  private CoreAction removeOldest() {
    Iterator<CoreAction> oldest = waiting.values().iterator();
    CoreAction action = oldest.next();
    oldest.remove();
    return action;
  }

  /** Orders of a connection that is gone must not be carried out on the next one. */
  void clear() {
    gate.change(waiting::clear);
  }

  /** Waits, or returns {@code false} as soon as the queue is closed. */
  boolean pause(long millis) throws InterruptedException {
    return gate.pause(millis);
  }

  boolean isClosed() {
    return gate.isClosed();
  }

  void close() {
    gate.close();
    clear();
  }
}
