package io.github.jedisfailover.internal.monitor.embedded;

import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.config.ListenerConfig;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.internal.base.connection.LinkConfig;
import io.github.jedisfailover.internal.base.connection.VoterLogin;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.monitor.MonitorHost;
import io.github.jedisfailover.internal.monitor.OpenMonitor;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.CoreView;
import io.github.jedisfailover.internal.monitor.core.message.MonitorCore;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.core.message.OrderResult;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.internal.monitor.election.identity.AddressChoice;
import io.github.jedisfailover.internal.monitor.link.LinkAccess;
import io.github.jedisfailover.internal.monitor.listener.ListenerAccess;
import io.github.jedisfailover.internal.monitor.listener.ListenerFacts;
import io.github.jedisfailover.internal.monitor.listener.ListenerSetup;
import io.github.jedisfailover.internal.monitor.listener.ListenerSockets;
import io.github.jedisfailover.internal.monitor.listener.RunningCore;
import io.github.jedisfailover.internal.monitor.store.FirstState;
import io.github.jedisfailover.internal.monitor.store.VoteStore;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.net.BindException;
import java.nio.channels.OverlappingFileLockException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.NullMarked;

/**
 * Hosts a monitor inside an application, and owns its address, state directory, groups and
 * listeners. One thread opens all of them, and one thread closes all of them.
 */
@NullMarked
final class ApplicationHost implements MonitorHost, AutoCloseable {
  /** Shorter than Redis' 300 s, because each dead connection holds a thread of the application. */
  private static final int KEEP_ALIVE_SECONDS = 60;

  private final MonitorSetup setup;
  private final OwnVoter voter;
  private final WatchedGroups groups;
  private final VoteStore store;
  private final DiskWatch disk;
  private final PersistentState stored;
  private final DaemonThreads threads;
  private final EventReports reports;
  private final OpenMonitor monitor;
  private final Map<String, MasterSettings> masters = new ConcurrentHashMap<>();
  private final SeedWatch seeds = new SeedWatch(this::feed);

  private ApplicationHost(
      MonitorSetup setup,
      OwnVoter voter,
      WatchedGroups groups,
      ListenerSetup port,
      VoteStore store,
      DiskWatch disk,
      Optional<PersistentState> loaded) {
    this.setup = setup;
    this.voter = voter;
    this.groups = groups;
    this.store = store;
    this.disk = disk;
    // Only the core triggers a save, because an existing file is assumed to hold all earlier votes.
    stored = loaded.orElseGet(FirstState::make);
    threads = new DaemonThreads(setup.owner());
    reports = new EventReports(setup.owner(), setup.events(), setup.clock());
    MonitorCore core =
        setup
            .cores()
            .create(stored.myId(), me(), setup.config().voters(), stored, loaded.isPresent());
    monitor = new OpenMonitor(core, this, port, threads, setup.clock(), setup.metrics());
    monitor.enableGlimpses();
  }

  /**
   * Binds the address and locks the state of the configured monitor, or of the first monitor of
   * this host that is not in use. It starts no thread, and leaves nothing open if it fails.
   *
   * @throws IllegalStateException if the address or the state directory cannot be used
   */
  static ApplicationHost open(MonitorSetup setup, WatchedGroups groups) {
    List<OwnVoter> voters = OwnVoter.in(setup.config(), HostNames.SYSTEM);
    IllegalStateException taken = null;
    for (OwnVoter voter : voters) {
      try {
        return open(setup, voter, groups);
      } catch (IllegalStateException e) {
        if (voters.size() == 1 || !isTaken(e)) {
          throw e;
        }
        taken = e;
      }
    }
    throw new IllegalStateException(
        "Cannot start the monitor: 'listen' is auto, and all monitors of this host are"
            + " already in use: "
            + voters.stream().map(OwnVoter::address).toList()
            + ". If other clients or JVMs run them, remove 'listen' and 'stateDirectory'"
            + " here, or share one EmbeddedMonitor.",
        taken);
  }

  /** Binding and locking are atomic, so exactly one of two JVMs that start together succeeds. */
  private static boolean isTaken(IllegalStateException e) {
    return e.getCause() instanceof BindException
        || e.getCause() instanceof OverlappingFileLockException;
  }

  private static ApplicationHost open(MonitorSetup setup, OwnVoter voter, WatchedGroups groups) {
    ListenerConfig listener = setup.config().listener();
    NodeAddress me = voter.address();
    ListenerAccess access = ListenerAccess.of(listener, setup.clock());
    ListenerSockets bound =
        ListenerSockets.bind(voter.listenOn(setup.config(), HostNames.SYSTEM), me.port(), listener);
    VoteStore store = null;
    ApplicationHost host = null;
    try {
      store =
          voter
              .stateDirectory()
              .map(directory -> VoteStore.inDirectory(directory, me))
              .orElseGet(VoteStore::inMemory);
      DiskWatch disk = new DiskWatch(setup.owner(), store);
      ListenerFacts facts = ListenerFacts.ofApplication(disk::trouble, groups::contains);
      ListenerSetup port =
          new ListenerSetup(me, listener, bound, access, facts, KEEP_ALIVE_SECONDS);
      host = new ApplicationHost(setup, voter, groups, port, store, disk, store.load());
      return host;
    } finally {
      if (host == null) {
        bound.close();
        if (store != null) {
          store.close();
        }
      }
    }
  }

  void start() {
    monitor.start();
    monitor.listen();
    monitor.rehearse(setup.config().copies());
    if (voter.stateDirectory().isPresent()) {
      disk.start(threads);
    }
    threads.startLasting("names", seeds);
  }

  /** The address at which this monitor listens. */
  NodeAddress me() {
    return voter.address();
  }

  @Override
  public String myId() {
    return stored.myId();
  }

  /** The core's latest view; empty before the first iteration of its loop. */
  Optional<CoreView> glimpse() {
    return monitor.glimpse();
  }

  /** Why the monitor cannot store a vote; empty if it can. */
  Optional<String> diskTrouble() {
    return disk.trouble();
  }

  RunningCore core() {
    return monitor.core();
  }

  void feed(CoreInput input) {
    monitor.core().feed(input);
  }

  /** Executes an operator's command. Returns the error, or empty if the command succeeded. */
  Optional<String> order(Order order, Duration limit) {
    try {
      OrderResult result = monitor.core().order(order, limit);
      return result instanceof OrderResult.Refused r ? Optional.of(r.text()) : Optional.empty();
    } catch (CancellationException e) {
      return Optional.of("ERR " + e.getMessage());
    } catch (TimeoutException e) {
      return Optional.of("ERR the command did not finish within " + limit.toMillis() + " ms");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.of("ERR interrupted while the command was in progress");
    }
  }

  /**
   * Starts monitoring a group. Its master comes from the saved state, or from a scan of the seeds.
   */
  void watch(FailoverConfig group, MonitorConfig settings) {
    String name = group.masterName();
    MasterSettings masterSettings = MonitorConfigs.settings(name, settings);
    SeedNames names = new SeedNames(group);
    SeedScan.Found found =
        (master, addresses, certain) -> {
          seeds.reportResolved(names);
          feed(new CoreInput.Watch(masterSettings, master, addresses, certain, names.resolved()));
          seeds.add(name, names);
        };
    groups.named(name, names);
    AddressSearch search =
        new AddressSearch(
            names, name, group.clientConfig(), masterSettings::commandName, false, threads);
    seeds.add(search);
    Optional<PersistentState.Group> known = stored.group(name);
    if (known.isPresent()) {
      names.use(new AddressChoice(known.get(), ""));
      found.accept(known.get().master(), names.lookUp(), true);
      return;
    }
    LinkConfig connection = SeedScan.connection(group.clientConfig(), myId());
    OtherVoters others = new OtherVoters(setup.config(), me(), myId());
    SeedScan scan =
        new SeedScan(threads, setup.clock(), name, names, search, connection, others, found);
    groups.search(name, scan, threads);
  }

  @Override
  public LinkAccess access(Target target) {
    return target instanceof Target.Redis node
        ? LinkAccess.ofApplication(
                groups.clientConfig(node.master()),
                (command, any) ->
                    Objects.requireNonNull(masters.get(node.master())).commandName(command))
            .withLoginSource(groups.loginSource(node.master()))
        : LinkAccess.ofApplication(VoterLogin.of(setup.config()).build());
  }

  @Override
  public long downAfterMillis(Target target) {
    return setup.config().downAfter().toMillis();
  }

  @Override
  public void store(PersistentState state) throws IOException {
    disk.save(state);
    groups.recorded(state);
  }

  @Override
  public void report(CoreAction.Report report) {
    reports.report(report);
  }

  @Override
  public void note(CoreAction.Note note) {
    reports.note(note);
  }

  @Override
  public void publish(CoreAction.PublishTopology topology) {
    groups.publish(topology);
  }

  /** An embedded monitor runs no scripts and never ends the process. */
  @Override
  public void carryOut(CoreAction action) {
    if (action instanceof CoreAction.UseSettings use) {
      masters.put(use.settings().name(), use.settings());
    } else if (action instanceof CoreAction.AnnounceSwitchover announcement) {
      groups.announce(announcement);
    } else {
      reports.measure(action, monitor::measured);
    }
  }

  /** Describes the threads that keep failing. */
  public List<String> threadProblems() {
    return threads.problems();
  }

  /** Closes the store last, because a slow save can last until the core's thread has ended. */
  @Override
  public void close() {
    monitor.close();
    seeds.close();
    threads.close();
    store.close();
  }
}
