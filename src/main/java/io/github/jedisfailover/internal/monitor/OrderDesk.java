package io.github.jedisfailover.internal.monitor;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.CoreView;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.core.message.OrderResult;
import io.github.jedisfailover.internal.monitor.listener.RunningCore;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.LongFunction;

/** Takes what is asked of the core from any thread, and brings each asker the answer. */
final class OrderDesk implements RunningCore {
  private final CoreLoop loop;
  private final Tickets<CoreAction> tickets = new Tickets<>();

  OrderDesk(CoreLoop loop) {
    this.loop = loop;
  }

  @Override
  public void feed(CoreInput input) {
    loop.feed(input);
  }

  @Override
  public CompletableFuture<CoreView> view() {
    return loop.view();
  }

  @Override
  public OrderResult order(Order order, Duration limit)
      throws TimeoutException, InterruptedException {
    CoreAction answer = ask(ticket -> new CoreInput.Operator(ticket, order), limit);
    return ((CoreAction.AnswerOperator) answer).result();
  }

  @Override
  public CoreAction.AnswerPeer vote(
      NodeAddress master, long epoch, String candidate, Duration limit)
      throws TimeoutException, InterruptedException {
    CoreAction answer =
        ask(ticket -> new CoreInput.PeerAsked(ticket, master, epoch, candidate), limit);
    return (CoreAction.AnswerPeer) answer;
  }

  private CoreAction ask(LongFunction<CoreInput> question, Duration limit)
      throws TimeoutException, InterruptedException {
    long ticket = tickets.next();
    return tickets.await(ticket, () -> loop.feed(question.apply(ticket)), limit);
  }

  /** Called on the core's thread. */
  void answer(long ticket, CoreAction answer) {
    tickets.answer(ticket, answer);
  }

  void close() {
    tickets.close();
  }
}
