package io.github.jedisfailover.internal.monitor;

import io.github.jedisfailover.config.ListenerConfig;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.internal.base.runtime.EventDispatcher;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.CoreView;
import io.github.jedisfailover.internal.monitor.core.message.MonitorCore;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.core.message.OrderResult;
import io.github.jedisfailover.internal.monitor.core.settings.GlobalSettings;
import io.github.jedisfailover.internal.monitor.core.settings.Periods;
import io.github.jedisfailover.internal.monitor.embedded.MonitorRuntime;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** A whole monitor around a core that only remembers its inputs and does what the test says. */
final class ScriptedMonitor implements AutoCloseable, MonitorCore {
  final List<CoreInput> inputs = new CopyOnWriteArrayList<>();
  final NodeAddress address;
  final MonitorRuntime runtime;
  private final ReentrantLock turn = new ReentrantLock();
  private final Queue<CoreAction> todo = new ConcurrentLinkedQueue<>();

  ScriptedMonitor(int port) {
    this(port, ListenerConfig.DEFAULT);
  }

  ScriptedMonitor(int port, ListenerConfig listener) {
    address = new NodeAddress("127.0.0.1", port);
    MonitorConfig config =
        MonitorConfig.builder().voters(address).listen(address).listener(listener).build();
    runtime =
        new MonitorRuntime(
            "scripted-" + port,
            config,
            new EventDispatcher("test", List.of()),
            FailoverMetrics.NONE,
            MonotonicClock.SYSTEM,
            (id, me, voters, stored, remembers) -> this);
    runtime.start();
  }

  /** It gets nowhere until this is unlocked. */
  Lock halted() {
    turn.lock();
    while (!turn.hasQueuedThreads()) {
      Thread.onSpinWait(); // until its next tick
    }
    return turn;
  }

  void doNext(CoreAction action) {
    todo.add(action);
  }

  boolean heard(Class<? extends CoreInput> kind) {
    return inputs.stream().anyMatch(kind::isInstance);
  }

  long ticks() {
    return inputs.stream().filter(CoreInput.Tick.class::isInstance).count();
  }

  @Override
  public List<CoreAction> step(CoreInput input, long nowMillis) {
    turn.lock();
    turn.unlock();
    inputs.add(input);
    List<CoreAction> actions = new ArrayList<>();
    if (input instanceof CoreInput.PeerAsked asked) {
      actions.add(new CoreAction.AnswerPeer(asked.ticket(), true, asked.candidate(), 4));
    }
    if (input instanceof CoreInput.Operator asked) {
      boolean reset = asked.order() instanceof Order.Reset;
      OrderResult result =
          reset ? new OrderResult.Count(5) : new OrderResult.Refused("ERR not " + asked.order());
      actions.add(new CoreAction.AnswerOperator(asked.ticket(), result));
    }
    CoreAction next = todo.poll();
    while (next != null) {
      actions.add(next);
      next = todo.poll();
    }
    return actions;
  }

  @Override
  public CoreView view(long nowMillis) {
    return new CoreView(
        "f".repeat(40), 3, false, 0, true, List.of(), GlobalSettings.DEFAULT, Periods.DEFAULT, 0);
  }

  @Override
  public void close() {
    runtime.close();
  }
}
