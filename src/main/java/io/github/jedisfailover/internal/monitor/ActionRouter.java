package io.github.jedisfailover.internal.monitor;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreView;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.listener.RespListener;
import java.io.IOException;
import java.util.function.Supplier;

/** Sends each action of the core to whoever carries it out. */
final class ActionRouter implements ActionSink {
  private final LinkSet links;
  private final OrderDesk orders;
  private final RespListener listener;
  private final MonitorHost host;
  private final Supplier<CoreView> view;

  ActionRouter(
      LinkSet links,
      OrderDesk orders,
      RespListener listener,
      MonitorHost host,
      Supplier<CoreView> view) {
    this.view = view;
    this.links = links;
    this.orders = orders;
    this.listener = listener;
    this.host = host;
  }

  @Override
  public void store(PersistentState state) throws IOException {
    host.store(state);
  }

  @Override
  public void carryOut(CoreAction action) {
    if (action instanceof CoreAction.OpenLink open) {
      links.open(open.target());
    } else if (action instanceof CoreAction.CloseLink close) {
      links.close(close.target());
    } else if (action instanceof CoreAction.CutLink cut) {
      links.cut(cut.target());
    } else if (action instanceof CoreAction.AnswerPeer answer) {
      orders.answer(answer.ticket(), answer);
    } else if (action instanceof CoreAction.AnswerOperator answer) {
      orders.answer(answer.ticket(), answer);
    } else if (action instanceof CoreAction.Note note) {
      host.note(note);
    } else if (action instanceof CoreAction.PublishTopology topology) {
      host.publish(topology);
    } else if (action instanceof CoreAction.Report report) {
      host.report(report);
      if (report.level() != CoreAction.Level.DEBUG) {
        listener.publish(report.name(), report.payload(), view);
      }
    } else if (action instanceof CoreAction.RunScript
        || action instanceof CoreAction.Crash
        || action instanceof CoreAction.AnnounceSwitchover
        || action instanceof CoreAction.Discarded
        || action instanceof CoreAction.CalledDown
        || action instanceof CoreAction.Resolve
        || action instanceof CoreAction.UseSettings
        || action instanceof CoreAction.UseGlobals) {
      host.carryOut(action);
    } else {
      toLink(action);
    }
  }

  private void toLink(CoreAction action) {
    if (action instanceof CoreAction.ToLink command) {
      links.offer(command.target(), command);
    } else if (action instanceof CoreAction.AskPeer ask) {
      links.offer(ask.peer(), ask);
    } else if (action instanceof CoreAction.AskMembers ask) {
      links.offer(ask.peer(), ask);
    } else if (action instanceof CoreAction.AskDoubts ask) {
      links.offer(ask.peer(), ask);
    } else if (action instanceof CoreAction.AskEpoch ask) {
      links.offer(ask.peer(), ask);
    } else if (action instanceof CoreAction.AskCopies ask) {
      links.offer(ask.peer(), ask);
    } else if (action instanceof CoreAction.AskAttach ask) {
      links.offer(ask.peer(), ask);
    }
  }
}
