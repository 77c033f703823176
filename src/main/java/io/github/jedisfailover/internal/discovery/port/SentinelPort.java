package io.github.jedisfailover.internal.discovery.port;

import io.github.jedisfailover.config.ListenerConfig;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.Entropy;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.runtime.SupervisedThread;
import io.github.jedisfailover.internal.base.runtime.WarnPace;
import io.github.jedisfailover.internal.base.settings.ResolvedConfig;
import io.github.jedisfailover.internal.base.text.GroupName;
import io.github.jedisfailover.internal.discovery.BuiltInSource;
import io.github.jedisfailover.internal.discovery.Opinions;
import io.github.jedisfailover.internal.monitor.core.message.CoreView;
import io.github.jedisfailover.internal.monitor.core.message.Readiness;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.internal.monitor.embedded.MonitorConfigs;
import io.github.jedisfailover.internal.monitor.listener.ListenerAccess;
import io.github.jedisfailover.internal.monitor.listener.ListenerFacts;
import io.github.jedisfailover.internal.monitor.listener.ListenerSetup;
import io.github.jedisfailover.internal.monitor.listener.ListenerSockets;
import io.github.jedisfailover.internal.monitor.listener.ReadOnlySource;
import io.github.jedisfailover.internal.monitor.listener.RespListener;
import io.github.jedisfailover.internal.monitor.listener.commands.ServerContext.Purpose;
import io.github.jedisfailover.internal.monitor.port.PortEvents;
import io.github.jedisfailover.internal.monitor.port.PortState;
import io.github.jedisfailover.internal.monitor.port.PortView;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Serves one client's topology to Sentinel clients. Thread-safe. */
@NullMarked
public final class SentinelPort implements AutoCloseable {
  private static final Log log = Log.of(SentinelPort.class);

  /** Shorter than Redis' 300 s, because each dead connection holds a thread of the application. */
  private static final int KEEP_ALIVE_SECONDS = 60;

  private static final String LOOPBACK =
      "The Sentinel port cannot report the master %s to clients on other hosts, because that is a loopback address. Set 'nodes' to addresses that those clients can reach";

  private final Supplier<ResolvedConfig> group;
  private final MonitorConfig config;
  private final BuiltInSource source;
  private final DaemonThreads threads;
  private final PortView views;
  private final MasterConfirmation confirmation;
  private final HiddenReplicas hidden;
  private final List<PeerLookup> peerLookups;
  private final RespListener listener;
  private final WarnPace loopbackWarnings = new WarnPace();

  private SentinelPort(
      Supplier<ResolvedConfig> group,
      MonitorConfig config,
      BuiltInSource source,
      ListenerSetup setup) {
    this.group = group;
    this.config = config;
    this.source = source;
    MasterSettings settings = MonitorConfigs.settings(group.get().masterName(), config);
    String id = Entropy.id();
    threads = new DaemonThreads(group.get().clientName());
    views = new PortView(id, settings);
    confirmation =
        new MasterConfirmation(
            threads.owner(),
            (master, process) ->
                new MasterProbe(
                    master,
                    process,
                    MonitorConfigs.login(group.get().group(), config),
                    settings.commandName("INFO"),
                    source::admit),
            this::mayWrite);
    hidden =
        new HiddenReplicas(
            () -> MonitorConfigs.login(group.get().group(), config), settings.commandName("INFO"));
    peerLookups =
        config.sentinelPortPeers().stream()
            .filter(peer -> !peer.equals(setup.address()))
            .map(
                peer ->
                    new PeerLookup(
                        peer,
                        settings.name(),
                        PeerLookup.login(peer, config, group.get().clientConfig()),
                        id))
            .toList();
    listener = RespListener.readOnly(setup, new Replies(), threads, MonotonicClock.SYSTEM, id);
  }

  /**
   * Starts to serve. The port reports no group until {@link #follow} supplies a master.
   *
   * @param group supplies the client's current settings
   * @param config has the port's address
   * @throws IllegalStateException if the address or the ACL users cannot be used
   */
  public static SentinelPort open(
      Supplier<ResolvedConfig> group, MonitorConfig config, BuiltInSource source) {
    NodeAddress address = config.sentinelPort().orElseThrow();
    ListenerConfig listener = config.listener();
    ListenerAccess access = ListenerAccess.of(listener, MonotonicClock.SYSTEM);
    List<String> hosts = listener.bind().isEmpty() ? List.of(address.host()) : listener.bind();
    ListenerSockets sockets =
        ListenerSockets.bind(hosts, address.port(), listener, SentinelPort::bindProblem);
    ListenerFacts facts =
        ListenerFacts.ofApplication(Optional::empty, group.get().masterName()::equals);
    ListenerSetup setup =
        new ListenerSetup(address, listener, sockets, access, facts, KEEP_ALIVE_SECONDS);
    SentinelPort port = new SentinelPort(group, config, source, setup);
    boolean started = false;
    try {
      port.start(sockets);
      started = true;
      return port;
    } finally {
      if (!started) {
        port.close();
      }
    }
  }

  /** An unfinished first election holds the master too, but has found no fault with it. */
  private boolean mayWrite(NodeAddress master) {
    return !source.masterProcess().held() || Readiness.UNCONFIRMED.equals(source.trouble(master));
  }

  private static String bindProblem(String address, IOException cause) {
    return "Cannot open the Sentinel port: "
        + (String.valueOf(cause.getMessage()).contains("in use")
            ? address
                + " is already in use. Give each client on this host its own 'sentinelPort.listen', or set it in only one of them."
            : "it cannot listen on %s (%s). Set 'sentinelPort.listen' or 'listener.bind' to an address of this host, or to 0.0.0.0."
                .formatted(address, cause.getMessage()));
  }

  private void start(ListenerSockets sockets) {
    String name = group.get().masterName();
    PortEvents local = new PortEvents(name);
    PortEvents remote = new PortEvents(name);
    threads.startLasting(
        "sentinel-port",
        () ->
            confirmation.run(
                state -> {
                  publish(local, state, false);
                  publish(remote, state, true);
                }));
    threads.startLasting("sentinel-port-replicas", hidden::run);
    peerLookups.forEach(peer -> threads.startLasting("sentinel-port-peer", peer::run));
    listener.start();
    log.info(
        "[{}] The Sentinel port{} listens on {}",
        threads.owner(),
        GroupName.mention(threads.owner(), name, " for '%s'"),
        sockets.doors().stream().map(SentinelPort::describe).toList());
  }

  private static String describe(ListenerSockets.Door door) {
    InetAddress bound = door.server().getInetAddress();
    String host = bound.isAnyLocalAddress() ? "0.0.0.0" : bound.getHostAddress();
    return new NodeAddress(host, door.server().getLocalPort())
        + (door.tls().isPresent() ? " (TLS)" : "");
  }

  /**
   * Takes a snapshot that the client has accepted. Call it on the source's thread. Never blocks.
   */
  public void follow(TopologySnapshot snapshot) {
    while (true) {
      try {
        hidden.follow(snapshot);
        confirmation.follow(new PortState(snapshot, source.masterProcess(), false));
        return;
      } catch (OutOfMemoryError e) {
        SupervisedThread.awaitMemory(e);
      }
    }
  }

  private void publish(PortEvents events, PortState state, boolean remote) {
    PortState shown = shown(state, remote);
    for (PortEvents.Event event : events.next(shown)) {
      publish(event, shown, remote);
    }
  }

  /** A subscriber that missed a change would keep the former master. */
  private void publish(PortEvents.Event event, PortState shown, boolean remote) {
    while (true) {
      try {
        listener.publish(
            remote,
            event.channel(),
            event.payload(),
            () -> views.of(shown, true, List.of(), Set.of(), readiness(Purpose.STATE)));
        return;
      } catch (OutOfMemoryError e) {
        SupervisedThread.awaitMemory(e);
      }
    }
  }

  private PortState shown(PortState state, boolean remote) {
    return state.withAddresses(node -> ReportedAddresses.of(node, group.get().group(), remote));
  }

  private Readiness readiness(Purpose purpose) {
    Opinions.Outlook outlook = source.opinions().outlook();
    String doubt =
        purpose == Purpose.QUORUM && outlook.obstacles().isEmpty() ? source.failoverDoubt() : "";
    return new Readiness(
        doubt.isEmpty() ? outlook.obstacles() : List.of(doubt), outlook.limits(), List.of());
  }

  /** Describes the threads that keep failing. */
  public List<String> threadProblems() {
    return threads.problems();
  }

  @Override
  public void close() {
    listener.close();
    confirmation.close();
    hidden.close();
    peerLookups.forEach(PeerLookup::close);
    threads.close();
  }

  private final class Replies implements ReadOnlySource {
    @Override
    public CoreView view(Caller caller, Purpose purpose) throws InterruptedException {
      PortState state =
          caller.observer() || purpose == Purpose.LISTING
              ? confirmation.latest()
              : confirmation.fresh(purpose == Purpose.ADDRESS);
      PortState shown = shown(state, caller.remote());
      if (state.master().isPresent() && shown.master().isEmpty() && loopbackWarnings.due()) {
        log.warn("[{}] {}", threads.owner(), whyNoGroup());
      }
      List<NodeAddress> peers =
          config.sentinelPortPeers().stream()
              .filter(
                  peer ->
                      !peer.equals(caller.reached())
                          && !config.sentinelPort().equals(Optional.of(peer)))
              .filter(peer -> !caller.remote() || !ReportedAddresses.isLoopback(peer))
              .toList();
      Set<NodeAddress> unlisted =
          hidden.addresses().stream()
              .flatMap(
                  node -> ReportedAddresses.of(node, group.get().group(), caller.remote()).stream())
              .collect(Collectors.toSet());
      return views.of(shown, caller.observer(), peers, unlisted, readiness(purpose));
    }

    @Override
    public boolean hasFoundGroup() {
      return confirmation.latest().master().isPresent();
    }

    @Override
    public boolean isStarting() {
      return source.opinions().outlook().obstacles().isEmpty();
    }

    @Override
    public Optional<NodeAddress> masterOfPeers(Caller caller, long sinceMillis) {
      PortState own = shown(confirmation.latest(), caller.remote());
      return peerLookups.stream()
          .flatMap(peer -> peer.masterSince(sinceMillis).stream())
          .filter(master -> own.admitsFromPeer(master.address(), master.epoch()))
          .map(PeerLookup.Master::address)
          .filter(master -> !caller.remote() || !ReportedAddresses.isLoopback(master))
          .findFirst();
    }

    @Override
    public String whyNoGroup() {
      return confirmation
          .latest()
          .master()
          .map(LOOPBACK::formatted)
          .orElse("The client that runs this Sentinel port has not found the master yet");
    }
  }
}
