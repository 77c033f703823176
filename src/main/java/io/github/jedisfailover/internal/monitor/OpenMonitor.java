package io.github.jedisfailover.internal.monitor;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.Entropy;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.startup.RehearsalGate;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreView;
import io.github.jedisfailover.internal.monitor.core.message.MonitorCore;
import io.github.jedisfailover.internal.monitor.election.ElectionWarmUp;
import io.github.jedisfailover.internal.monitor.listener.ListenerSetup;
import io.github.jedisfailover.internal.monitor.listener.RespListener;
import io.github.jedisfailover.internal.monitor.listener.RunningCore;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.metrics.MeterDefinition;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * What every monitor is made of, wherever it runs: the core's loop, the orders to it, the links and
 * the port. Its threads and its store belong to who made it, and are closed after it.
 */
public final class OpenMonitor implements AutoCloseable {
  /** Until then a JVM starts, and no voter without a memory gives a vote. */
  private static final long STARTED_MILLIS = 2_000;

  private static final int REHEARSALS = 5;
  private static final long REHEARSED_MILLIS = 1_000;

  private final DaemonThreads threads;
  private final MonotonicClock clock;
  private final CoreLoop loop;
  private final OrderDesk orders;
  private final LinkSet links;
  private final RespListener listener;
  private final ActionRouter router;

  /**
   * Starts nothing yet.
   *
   * @param port closes with the monitor
   */
  public OpenMonitor(
      MonitorCore core,
      MonitorHost host,
      ListenerSetup port,
      DaemonThreads threads,
      MonotonicClock clock,
      FailoverMetrics metrics) {
    this.threads = threads;
    this.clock = clock;
    loop = new CoreLoop(threads.owner(), core, clock, metrics);
    orders = new OrderDesk(loop);
    links = new LinkSet(host, threads, loop::feed);
    listener = new RespListener(port, orders, threads, clock, Entropy.id());
    router = new ActionRouter(links, orders, listener, host, loop::ownView);
  }

  /** Required for {@link #glimpse}. Call before {@link #start}. */
  public void enableGlimpses() {
    loop.enableGlimpses();
  }

  /** Begins to watch; nobody is let in yet. */
  public void start() {
    loop.start(threads, router);
  }

  /** Lets other voters and clients in. */
  public void listen() {
    listener.start();
  }

  /**
   * Has the JVM run the code of a failover before it is needed; on a thread that ends by itself.
   *
   * @param copies that the groups count
   */
  public void rehearse(int copies) {
    // A voter has the same core as the leader of node election.
    rehearse(new AtomicBoolean(), REHEARSALS, threads, clock, () -> ElectionWarmUp.play(copies));
  }

  /** As {@link #rehearse(int)}, for a monitor without a port. */
  public static void rehearse(
      AtomicBoolean claimed,
      int times,
      DaemonThreads threads,
      MonotonicClock clock,
      Runnable failover) {
    RehearsalGate.runOnce(
        claimed,
        threads,
        clock,
        STARTED_MILLIS,
        () -> playFailovers(times, threads, clock, failover));
  }

  private static void playFailovers(
      int times, DaemonThreads threads, MonotonicClock clock, Runnable failover) {
    boolean goesOn = true;
    long end = clock.millis() + REHEARSED_MILLIS;
    for (int i = 0; goesOn && i < times; i++) {
      failover.run();
      goesOn = !threads.isClosed() && clock.millis() < end;
    }
  }

  /** For those that ask it from other threads. */
  public RunningCore core() {
    return orders;
  }

  /** Empty before the first turn of the loop. */
  public Optional<CoreView> glimpse() {
    return Optional.ofNullable(loop.glimpse());
  }

  /** A figure for the application's metrics. */
  public void measured(MeterDefinition meter, long amount, String... tags) {
    loop.measured(meter, amount, tags);
  }

  /** Tells people and clients of something that happened outside the core. */
  public void tell(CoreAction.Report report) {
    router.carryOut(report);
  }

  @Override
  public void close() {
    orders.close();
    listener.close();
    loop.close();
    links.close();
  }
}
