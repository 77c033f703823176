package io.github.jedisfailover.internal.program.sentinel;

import io.github.jedisfailover.config.ListenerConfig;
import io.github.jedisfailover.internal.base.connection.LinkOutlet;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.Entropy;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.monitor.OpenMonitor;
import io.github.jedisfailover.internal.monitor.core.SentinelCore;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.Hello;
import io.github.jedisfailover.internal.monitor.core.message.PendingScript;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.internal.monitor.listener.ListenerAccess;
import io.github.jedisfailover.internal.monitor.listener.ListenerFacts;
import io.github.jedisfailover.internal.monitor.listener.ListenerSetup;
import io.github.jedisfailover.internal.monitor.listener.ListenerSockets;
import io.github.jedisfailover.internal.monitor.listener.commands.ServedNames;
import io.github.jedisfailover.internal.monitor.store.ConfFile;
import io.github.jedisfailover.internal.monitor.store.RunIdFile;
import io.github.jedisfailover.internal.monitor.store.VoteStore;
import io.github.jedisfailover.internal.program.sentinel.conf.SentinelConf;
import io.github.jedisfailover.internal.program.sentinel.conf.option.ProcessSettings;
import io.github.jedisfailover.internal.program.sentinel.script.ScriptQueue;
import io.github.jedisfailover.internal.program.sentinel.script.ScriptRunner;
import io.github.jedisfailover.internal.program.sentinel.script.ScriptStarter;
import io.github.jedisfailover.internal.program.sentinel.tls.ProcessTls;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A monitor that is configured by a {@code sentinel.conf} and keeps its memory there, in one quorum
 * with real Sentinels. Opened, started and closed once, in this order.
 */
public final class SentinelRuntime implements AutoCloseable {
  private static final long FIRST_STEP_SECONDS = 5;
  private static final MonotonicClock CLOCK = MonotonicClock.SYSTEM;

  private final ProcessSettings settings;
  private final SentinelHost process;
  private final VoteStore store;
  private final PersistentState state;
  private final DaemonThreads threads = new DaemonThreads("sentinel");
  private final ScriptRunner scripts;
  private final HostLookups lookups;
  private final ProcessHost host;
  private final OpenMonitor monitor;

  private SentinelRuntime(
      SentinelConf conf,
      Path file,
      SentinelHost process,
      ProcessTls tls,
      Departures departures,
      ListenerSockets bound) {
    this.settings = conf.process();
    this.process = process;
    VoteStore votes = new ConfVoteStore(new ConfFile(file), conf, Entropy.id(), process::log);
    store = new RunIdFile(votes, file.resolveSibling(file.getFileName() + ".nodes"));
    state = store.load().orElseThrow();
    lookups = new HostLookups(this::feed);
    scripts =
        new ScriptRunner(
            new ScriptQueue(), new ScriptStarter(directory(), true), this::tell, CLOCK);
    host =
        new ProcessHost(
            process,
            state.myId(),
            settings.requirepass().orElse(""),
            new LinkOutlet(settings.text("bind-source-addr"), tls.links()),
            store,
            scripts,
            lookups);
    NodeAddress me = new NodeAddress(Hello.ANY_HOST, announcedPort(settings));
    SentinelCore core =
        SentinelCore.discovering(state.myId(), me, state, departures, Entropy.seed());
    ListenerConfig config = ProcessListener.config(settings);
    ListenerSetup port =
        new ListenerSetup(
            new NodeAddress(Hello.ANY_HOST, settings.anyPort()),
            config,
            bound,
            ListenerAccess.of(config, CLOCK),
            new Facts(),
            (int) settings.tcpKeepaliveSeconds());
    monitor = new OpenMonitor(core, host, port, threads, CLOCK, FailoverMetrics.NONE);
  }

  private Path directory() {
    return Path.of(settings.dir().orElse(""));
  }

  private void feed(CoreInput input) {
    monitor.core().feed(input);
  }

  /** Events of scripts; they concern no master. */
  private void tell(CoreAction.Report report) {
    monitor.tell(report);
  }

  /**
   * Takes the addresses to listen on; starts no thread and leaves the file alone.
   *
   * @param conf the content of {@code file}, and of the command line
   * @param tls what the file says of TLS
   * @param departures from Sentinel's rules
   * @throws ListenException if an address is taken
   * @throws IllegalStateException if the users cannot be read
   */
  public static SentinelRuntime open(
      SentinelConf conf, Path file, SentinelHost host, ProcessTls tls, Departures departures)
      throws ListenException {
    ListenerSockets bound = ListenAddresses.bindAll(conf.process(), tls.listener());
    SentinelRuntime made = null;
    try {
      made = new SentinelRuntime(conf, file, host, tls, departures, bound);
      return made;
    } finally {
      if (made == null) {
        bound.close();
      }
    }
  }

  /** Where the other Sentinels are told to connect; they use TLS if this one does. */
  private static int announcedPort(ProcessSettings process) {
    boolean secured = process.flag("tls-replication") && process.tlsPort() != 0;
    return secured ? process.tlsPort() : process.anyPort();
  }

  public String myId() {
    return state.myId();
  }

  /** Writes the file, with the identity of this monitor. */
  public void save() throws IOException {
    store.save(state);
  }

  /** Clients are answered once all masters are watched, and not before: as with Sentinel. */
  public void start() {
    lookups.start(threads);
    scripts.start(threads);
    monitor.start();
    awaitFirstStep();
    monitor.listen();
    monitor.rehearse(0);
  }

  /** A loop that has just started makes its first step before it shows anything. */
  private void awaitFirstStep() {
    try {
      monitor.core().view().get(FIRST_STEP_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      process.log(
          CoreAction.Level.WARNING,
          "The monitor is slow to start, and accepts clients before it is ready: " + e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private final class Facts implements ListenerFacts {
    private final ServedNames names = new ServedNames(settings.renamed());

    @Override
    public List<PendingScript> scripts() {
      return scripts.pending();
    }

    @Override
    public ServedNames names() {
      return names;
    }

    @Override
    public Optional<String> diskTrouble() {
      return host.diskTrouble();
    }

    @Override
    public Path directory() {
      return SentinelRuntime.this.directory();
    }

    @Override
    public boolean resolves(String name) {
      return host.global().resolveHostnames() && lookups.now(name).isPresent();
    }

    @Override
    public boolean end() {
      process.end();
      return true;
    }
  }

  /** Scripts that run go on running. */
  @Override
  public void close() {
    monitor.close();
    scripts.close();
    threads.close();
    store.close();
  }
}
