package io.github.jedisfailover.internal.monitor.embedded;

import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.internal.base.connection.KeepAlive;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.Entropy;
import io.github.jedisfailover.internal.base.runtime.EventDispatcher;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.monitor.DepartureSwitches;
import io.github.jedisfailover.internal.monitor.MetricsQueue;
import io.github.jedisfailover.internal.monitor.OpenMonitor;
import io.github.jedisfailover.internal.monitor.core.SentinelCore;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.core.message.OrderResult;
import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.internal.monitor.election.ElectionAction;
import io.github.jedisfailover.internal.monitor.election.ElectionInput;
import io.github.jedisfailover.internal.monitor.election.ElectionWarmUp;
import io.github.jedisfailover.internal.monitor.election.Participant;
import io.github.jedisfailover.internal.monitor.election.register.ElectionChannels;
import io.github.jedisfailover.internal.monitor.link.ElectionLinks;
import io.github.jedisfailover.internal.monitor.link.LinkAccess;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Runs one {@link Participant} in node election on its own thread. That thread never waits for I/O,
 * logging or the application's code. Thread-safe.
 */
@NullMarked
public final class ElectionRuntime implements AutoCloseable {
  private static final Log log = Log.of(ElectionRuntime.class);

  /** Messages and hints beyond this backlog are dropped. Replies are bounded by the requests. */
  private static final int MAX_BACKLOG = 1_000;

  private static final AtomicBoolean REHEARSED = new AtomicBoolean();

  private final MonitorConfig config;
  private final MasterSettings settings;
  private final Consumer<ElectionAction> client;
  private final MonotonicClock clock = MonotonicClock.SYSTEM;
  private final DaemonThreads threads;
  private final EventReports reports;
  private final MetricsQueue metrics;
  private final SeedNames names;
  private final ElectionLinks links;
  private final BlockingQueue<ElectionInput> inputs = new LinkedBlockingQueue<>();
  private final Set<ElectionInput> pendingHints = ConcurrentHashMap.newKeySet();
  private final Map<Long, CompletableFuture<OrderResult>> orders = new ConcurrentHashMap<>();
  private final AtomicBoolean started = new AtomicBoolean();
  private final AtomicLong tickets = new AtomicLong();
  private CoreInput.@Nullable Seeds seeds; // Only the thread that resolves host names uses it.
  private volatile boolean closed;

  /**
   * Starts nothing.
   *
   * @param client receives each topology (as a {@code Tell}), lease and status, and must not block
   */
  public ElectionRuntime(
      FailoverConfig group,
      MonitorConfig config,
      EventDispatcher events,
      FailoverMetrics metrics,
      Consumer<ElectionAction> client) {
    this.config = config;
    this.client = client;
    this.metrics = new MetricsQueue(metrics);
    settings = supported(MonitorConfigs.settings(group.masterName(), config), group.clientName());
    threads = new DaemonThreads(group.clientName());
    reports = new EventReports(group.clientName(), events, clock);
    names = new SeedNames(group);
    LinkAccess access =
        LinkAccess.ofApplication(
            MonitorConfigs.login(group, config), (command, any) -> settings.commandName(command));
    links =
        new ElectionLinks(
            threads,
            access,
            ElectionChannels.of(config.copies()),
            settings.unreachableAfterMillis() > 0,
            this::feed);
  }

  /** Without keep-alive probes, a lost host cannot be distinguished from a busy server. */
  static MasterSettings supported(MasterSettings settings, String owner) {
    if (settings.unreachableAfterMillis() == 0 || KeepAlive.isConfigurable()) {
      return settings;
    }
    log.warn(
        "[{}] unreachableAfter is ignored because this JVM cannot set TCP keep-alive times."
            + " A lost host is detected after downAfter",
        owner);
    return settings.with(MasterOption.UNREACHABLE_AFTER, 0);
  }

  /** Later calls do nothing. */
  public void start() {
    if (started.getAndSet(true)) {
      return;
    }
    SeedWatch watch = new SeedWatch(this::resolved);
    watch.add(settings.name(), names);
    metrics.start(threads);
    threads.startLasting("election", this::run);
    threads.startLasting("names", watch);
    if (!REHEARSED.getAndSet(true)) {
      OpenMonitor.rehearse(threads, clock, () -> ElectionWarmUp.play(config.copies()));
    }
  }

  private void resolved(CoreInput input) {
    seeds = input instanceof CoreInput.Seeds next ? next : seeds;
    // If a name has moved, the seeds of the same lookup follow.
    if (seeds != null
        && (input instanceof CoreInput.Seeds || seeds.names().equals(names.resolved()))) {
      feed(new ElectionInput.Nodes(seeds, names.found()));
    }
  }

  /** Replaces the configured nodes. Never blocks. */
  public void nodes(List<NodeAddress> nodes) {
    names.replace(nodes);
  }

  /** Never blocks. */
  public void feed(ElectionInput input) {
    boolean hint = input instanceof ElectionInput.Hint;
    boolean dropped =
        (hint || input instanceof ElectionInput.Message) && inputs.size() > MAX_BACKLOG;
    if (!closed && !dropped && (!hint || pendingHints.add(input))) {
      inputs.add(input);
    }
  }

  private void run() {
    Participant participant =
        new Participant(settings, DepartureSwitches.without(config.without()), Entropy.generator());
    long wakeAt = clock.millis();
    while (!closed) {
      try {
        ElectionInput input = inputs.poll(wakeAt - clock.millis(), TimeUnit.MILLISECONDS);
        if (input instanceof ElectionInput.Hint) {
          pendingHints.remove(input);
        }
        wakeAt = clock.millis() + SentinelCore.TICK_MILLIS; // This applies if the step fails.
        participant
            .step(input == null ? new ElectionInput.Tick() : input, clock.millis())
            .forEach(this::carryOutOrLog);
        wakeAt = participant.wakeAt();
      } catch (InterruptedException e) {
        log.debug(
            "[{}] The election thread was interrupted", threads.owner()); // Closing ends the loop.
      } catch (RuntimeException | Error e) {
        log.error("[{}] Internal error in the monitor. Please report this bug", threads.owner(), e);
        participant.abandon();
      }
    }
  }

  /** The remaining actions of the step must still run, because the participant awaits replies. */
  private void carryOutOrLog(ElectionAction action) {
    try {
      carryOut(action);
    } catch (RuntimeException e) {
      log.error("[{}] Internal error in the monitor. Please report this bug", threads.owner(), e);
    }
  }

  private void carryOut(ElectionAction action) {
    if (action instanceof ElectionAction.Tell tell
        && !(tell.action() instanceof CoreAction.PublishTopology)) {
      tell(tell.action());
    } else if (action instanceof ElectionAction.AddNode add) {
      names.add(add.name());
    } else {
      links.carryOut(action);
      client.accept(action);
    }
  }

  private void tell(CoreAction action) {
    if (action instanceof CoreAction.Report report) {
      reports.report(report);
    } else if (action instanceof CoreAction.Note note) {
      reports.note(note);
    } else if (action instanceof CoreAction.AnswerOperator answer) {
      Optional.ofNullable(orders.get(answer.ticket())).ifPresent(o -> o.complete(answer.result()));
    } else {
      reports.measure(
          action, (meter, amount, tags) -> metrics.add(m -> m.measured(meter, amount, tags)));
    }
  }

  /** Takes the lead and executes an operator's command. Returns the error, or empty on success. */
  public Optional<String> order(Order order, Duration limit) {
    long ticket = tickets.incrementAndGet();
    CompletableFuture<OrderResult> result = new CompletableFuture<>();
    orders.put(ticket, result);
    try {
      if (closed) {
        return Optional.of("ERR the monitor is closed");
      }
      feed(new ElectionInput.Operator(ticket, order));
      start(); // A participant that exists only for this command must not lead without it.
      return result.get(limit.toMillis(), TimeUnit.MILLISECONDS)
              instanceof OrderResult.Refused refused
          ? Optional.of(refused.text())
          : Optional.empty();
    } catch (TimeoutException | ExecutionException e) {
      return Optional.of("ERR the command did not finish within " + limit.toMillis() + " ms");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.of("ERR interrupted while the command was in progress");
    } finally {
      orders.remove(ticket);
      feed(new ElectionInput.Cancel(ticket));
    }
  }

  @Override
  public void close() {
    closed = true;
    OrderResult ended =
        new OrderResult.Refused("ERR the monitor was closed while the command was in progress");
    orders.values().forEach(order -> order.complete(ended));
    links.close();
    threads.close();
  }
}
