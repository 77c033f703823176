package io.github.jedisfailover.internal.monitor.listener;

import io.github.jedisfailover.config.ListenerConfig;
import io.github.jedisfailover.internal.base.connection.KeepAlive;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.runtime.WarnPace;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.CoreView;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.core.message.PendingScript;
import io.github.jedisfailover.internal.monitor.listener.clients.AccessControl;
import io.github.jedisfailover.internal.monitor.listener.clients.ClientDirectory;
import io.github.jedisfailover.internal.monitor.listener.clients.ClientState;
import io.github.jedisfailover.internal.monitor.listener.clients.Served;
import io.github.jedisfailover.internal.monitor.listener.clients.ServerFacts;
import io.github.jedisfailover.internal.monitor.listener.clients.Subscriptions;
import io.github.jedisfailover.internal.monitor.listener.commands.CommandTable;
import io.github.jedisfailover.internal.monitor.listener.commands.SentinelReplies;
import io.github.jedisfailover.internal.monitor.listener.commands.ServedNames;
import io.github.jedisfailover.internal.monitor.listener.commands.ServerContext;
import io.github.jedisfailover.internal.monitor.listener.commands.SwitchAnnouncement;
import io.github.jedisfailover.internal.monitor.wire.Reply;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Serves the other voters and any Sentinel client on the addresses that were taken for it. */
public final class RespListener implements AutoCloseable, ClientConnection.RequestHandler {
  private static final Log log = Log.of(RespListener.class);

  /** Redis' text for a shutdown that failed: who runs inside an application does not end it. */
  private static final String NOT_HERE = "ERR Errors trying to SHUTDOWN. Check logs.";

  /**
   * Without CPU, or behind a slow disk, the core answers late, as a Sentinel does: an error in its
   * place would be taken for an answer. One that never does must not keep its clients' threads.
   */
  private static final Duration CORE_LIMIT = Duration.ofMinutes(1);

  /** It is answered when it has ended. */
  private static final Duration SWITCHOVER_LIMIT = Duration.ofSeconds(30);

  private static final long ACCEPT_PAUSE_MILLIS = 100;

  private final NodeAddress address;
  private final ListenerConfig config;
  private final ListenerSockets sockets;
  private final ListenerAccess access;
  private final RunningCore core; // null if the listener is read-only
  private final ReadOnlySource readOnly; // null if it serves a core
  private final DaemonThreads threads;
  private final MonotonicClock clock;
  private final String runId;
  private final ListenerFacts facts;
  private final int keepAliveSeconds;
  private final long startedMillis;
  private final CommandTable commands;
  private final ListenerClients clients;
  private final HttpGuard http;
  private final AtomicLong accepted = new AtomicLong();
  private final AtomicLong served = new AtomicLong();
  private final AtomicLong rejected = new AtomicLong();
  private final WaitingLookups lookups;
  private final WarnPace fullWarnings = new WarnPace();
  private final ReentrantLock sharedViewLock = new ReentrantLock();
  private CoreView sharedView;
  private long sharedViewMillis;
  private volatile boolean closed;

  /**
   * @param port closes with the listener
   */
  public RespListener(
      ListenerSetup port,
      RunningCore core,
      DaemonThreads threads,
      MonotonicClock clock,
      String runId) {
    this(port, core, null, threads, clock, runId);
  }

  /**
   * Creates a listener without a core. It rejects votes and all commands that change something.
   *
   * @param port closes with the listener
   */
  public static RespListener readOnly(
      ListenerSetup port,
      ReadOnlySource source,
      DaemonThreads threads,
      MonotonicClock clock,
      String runId) {
    return new RespListener(port, null, source, threads, clock, runId);
  }

  private RespListener(
      ListenerSetup port,
      RunningCore core,
      ReadOnlySource readOnly,
      DaemonThreads threads,
      MonotonicClock clock,
      String runId) {
    this.readOnly = readOnly;
    this.commands = readOnly == null ? new CommandTable() : CommandTable.readOnly();
    this.address = port.address();
    this.config = port.config();
    this.sockets = port.sockets();
    this.access = port.access();
    this.clients = new ListenerClients(config.maxClients());
    this.http = new HttpGuard(threads.owner(), clock);
    this.lookups = new WaitingLookups(clock);
    this.core = core;
    this.threads = threads;
    this.clock = clock;
    this.runId = runId;
    this.facts = port.facts();
    this.keepAliveSeconds = port.keepAliveSeconds();
    this.startedMillis = clock.millis();
  }

  public void start() {
    List<String> exposed = PortExposure.unprotected(sockets.doors(), config, access.users());
    if (readOnly == null && !exposed.isEmpty()) {
      log.warn(
          "[{}] The monitor accepts commands from other hosts without a password on {}."
              + " Anyone who can connect can force a failover or redirect clients. Set the same"
              + " 'listener.requirePass' ('requirepass' in sentinel.conf) on all monitors and"
              + " clients, and remove 'nopass' from ACL users",
          threads.owner(),
          String.join(", ", exposed));
    }
    int count = 0;
    for (ListenerSockets.Door door : sockets.doors()) {
      threads.startLasting(count == 0 ? "listen" : "listen-" + count, () -> acceptAll(door));
      count++;
    }
  }

  private void acceptAll(ListenerSockets.Door door) {
    while (!closed) {
      try {
        Socket socket = door.server().accept();
        try {
          accept(socket, door);
        } catch (IOException | RuntimeException | Error e) {
          socket.close();
          throw e;
        }
      } catch (IOException e) {
        if (closed || !DaemonThreads.pause(ACCEPT_PAUSE_MILLIS)) {
          return;
        }
        log.debug("[{}] accept failed: {}", threads.owner(), e.getMessage());
      }
    }
  }

  private void accept(Socket socket, ListenerSockets.Door door) throws IOException {
    Optional<String> refusal = refusal(socket);
    if (refusal.isPresent()) {
      rejected.incrementAndGet();
      try (socket) {
        if (door.tls().isEmpty()) {
          socket.getOutputStream().write(new Reply.Error(refusal.get()).encode(false));
        }
      }
      return;
    }
    socket.setTcpNoDelay(true);
    KeepAlive.set(socket, keepAliveSeconds);
    long id = accepted.incrementAndGet();
    ClientConnection connection =
        new ClientConnection(
            new ClientConnection.Guest(id, socket, door, !loginNeeded()),
            config,
            threads,
            clock,
            this);
    try {
      clients.add(connection);
      if (closed) {
        connection.close();
      }
      threads.start("client-" + id, connection);
    } catch (IllegalStateException | OutOfMemoryError e) { // no thread: refuse, do not stop
      ended(connection);
      connection.close();
    }
  }

  private Optional<String> refusal(Socket socket) {
    if (clients.isFull()) {
      if (fullWarnings.due(clock.millis())) {
        log.warn(
            "[{}] Port {} rejects new connections, because it has reached its limit of {}. Raise 'listener.maxClients' ('maxclients' in sentinel.conf)",
            threads.owner(),
            socket.getLocalPort(),
            clients.limit());
      }
      return Optional.of("ERR max number of clients reached");
    }
    return ProtectedMode.refusal(config, access.users(), socket.getInetAddress());
  }

  @Override
  public boolean loginNeeded() {
    return access.users().loginNeeded();
  }

  @Override
  public String nameOf(List<String> request) {
    return CommandTable.shownName(request, facts.names());
  }

  @Override
  public boolean refusesHttp(List<String> request, String client) {
    return http.refuses(request, client);
  }

  @Override
  public Served.Answer handle(
      List<String> request, ClientState state, Socket socket, IntPredicate pause) {
    served.incrementAndGet();
    try {
      long arrived = clock.millis();
      Served todo = commands.serve(request, state, new Context(state, socket, arrived, false));
      if (todo instanceof Served.Lookup lookup) {
        Context again = new Context(state, socket, arrived, true);
        todo = lookups.finish(lookup, () -> commands.serve(request, state, again), pause);
      }
      if (todo instanceof Served.TakeHello hello) {
        core.feed(new CoreInput.HelloHeard(hello.hello(), true));
        return new Served.Answer(new Reply.Int(1), state, false);
      }
      if (todo instanceof Served.AskCore question) {
        return new Served.Answer(ask(question), state, false);
      }
      if (todo instanceof Served.AskOperator order) {
        return new Served.Answer(ask(order), state, false);
      }
      if (todo instanceof Served.Shutdown) {
        boolean ends = facts.end();
        return new Served.Answer(
            ends ? Reply.Several.NOTHING : new Reply.Error(NOT_HERE), state, ends);
      }
      return (Served.Answer) todo;
    } catch (NoAnswerException e) {
      return new Served.Answer(Reply.Several.NOTHING, state, true);
    } catch (RuntimeException e) {
      log.error(
          "[{}] Internal error in the monitor's command {}. Please report this bug",
          threads.owner(),
          request.get(0),
          e);
      return new Served.Answer(new Reply.Error("ERR internal error"), state, false);
    }
  }

  private Reply ask(Served.AskCore question) {
    return answered(
        () -> {
          CoreAction.AnswerPeer vote =
              core.vote(question.master(), question.epoch(), question.candidate(), CORE_LIMIT);
          return SentinelReplies.vote(vote.down(), vote.leader(), vote.leaderEpoch());
        });
  }

  private Reply ask(Served.AskOperator question) {
    Order order = question.order();
    if (!(order instanceof Order.Switchover || order instanceof Order.Settle)) {
      return answered(() -> SentinelReplies.order(core.order(order, CORE_LIMIT)));
    }
    return answered(
        () -> {
          try {
            return SentinelReplies.order(core.order(order, SWITCHOVER_LIMIT));
          } catch (TimeoutException e) {
            return new Reply.Error(
                "ERR the command did not finish within " + SWITCHOVER_LIMIT.toSeconds() + " s");
          }
        });
  }

  /**
   * Called on the core's thread; never blocks.
   *
   * @param view of the core, asked for if the event is about a new master
   */
  public void publish(String channel, String payload, Supplier<CoreView> view) {
    publish(clients.stream(), channel, payload, view);
  }

  /**
   * Publishes to the clients of this host, or to those of other hosts. Never blocks.
   *
   * @param view as an observer among these clients gets it
   */
  public void publish(boolean remote, String channel, String payload, Supplier<CoreView> view) {
    publish(clients.stream().filter(c -> c.isRemote() == remote), channel, payload, view);
  }

  private void publish(
      Stream<ClientConnection> receivers, String channel, String payload, Supplier<CoreView> view) {
    byte[] news =
        SwitchAnnouncement.group(channel, payload)
            .flatMap(group -> view.get().master(group))
            .map(master -> SwitchAnnouncement.of(master, facts.diskTrouble()).encode(false))
            .orElse(null);
    receivers.forEach(c -> c.publish(channel, payload, news));
  }

  /** The core's answer; without one the connection ends, as when a Sentinel does. */
  private static <T> T answered(Question<T> question) {
    try {
      return question.ask();
    } catch (CancellationException | ExecutionException | TimeoutException e) {
      throw new NoAnswerException();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new NoAnswerException();
    }
  }

  private interface Question<T> {
    T ask() throws ExecutionException, TimeoutException, InterruptedException;
  }

  private static final class NoAnswerException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NoAnswerException() {
      super("no answer", null, false, false);
    }
  }

  @Override
  public void ended(ClientConnection connection) {
    clients.remove(connection);
  }

  private CoreView coreView() {
    return answered(() -> core.view().get(CORE_LIMIT.toMillis(), TimeUnit.MILLISECONDS));
  }

  /** Waiting lookups share a view, so that their number does not delay the core. */
  private CoreView recentCoreView() {
    sharedViewLock.lock();
    try {
      if (sharedView == null || clock.millis() - sharedViewMillis >= WaitingLookups.PAUSE_MILLIS) {
        sharedView = coreView();
        sharedViewMillis = clock.millis();
      }
      return sharedView;
    } finally {
      sharedViewLock.unlock();
    }
  }

  /** What the commands read. */
  private final class Context implements ServerContext {
    private final ClientState client;
    private final Socket socket;
    private final long arrivedMillis;
    private final boolean retry;

    Context(ClientState client, Socket socket, long arrivedMillis, boolean retry) {
      this.arrivedMillis = arrivedMillis;
      this.retry = retry;
      this.client = client;
      this.socket = socket;
    }

    @Override
    public String whyNoGroup() {
      return readOnly == null ? "" : readOnly.whyNoGroup();
    }

    @Override
    public CoreView view() {
      return view(Purpose.STATE);
    }

    @Override
    public CoreView view(Purpose purpose) {
      if (readOnly != null) {
        return answered(() -> readOnly.view(ReadOnlySource.Caller.of(client, socket), purpose));
      }
      return retry ? recentCoreView() : coreView();
    }

    @Override
    public boolean expects(String group) {
      return facts.expects(group) && (readOnly == null || !readOnly.hasFoundGroup());
    }

    @Override
    public boolean isStarting() {
      return clock.millis() - startedMillis < WaitingLookups.WAIT_MILLIS
          && (readOnly == null || readOnly.isStarting());
    }

    @Override
    public Optional<NodeAddress> masterOfPeers() {
      return readOnly == null
          ? Optional.empty()
          : readOnly.masterOfPeers(ReadOnlySource.Caller.of(client, socket), arrivedMillis);
    }

    @Override
    public ClientDirectory clients() {
      return clients;
    }

    @Override
    public AccessControl access() {
      return access;
    }

    @Override
    public ServedNames names() {
      return facts.names();
    }

    @Override
    public List<PendingScript> scripts() {
      return facts.scripts();
    }

    @Override
    public Optional<String> diskTrouble() {
      return facts.diskTrouble();
    }

    @Override
    public boolean isHost(String host) {
      return ServerContext.super.isHost(host) || facts.resolves(host);
    }

    @Override
    public boolean isExecutable(String path) {
      try {
        return Files.isExecutable(facts.directory().resolve(path));
      } catch (InvalidPathException e) {
        return false;
      }
    }

    @Override
    public ServerFacts facts() {
      ProcessHandle.Info process = ProcessHandle.current().info();
      return new ServerFacts(
          runId,
          ProcessHandle.current().pid(),
          address.port(),
          System.getProperty("os.name") + " " + System.getProperty("os.version"),
          process.command().orElse(""),
          "",
          TimeUnit.MILLISECONDS.toMicros(clock.wallNow().toEpochMilli()),
          (clock.millis() - startedMillis) / 1000,
          clients.count(),
          clients.limit(),
          accepted.get(),
          served.get(),
          rejected.get(),
          different(Subscriptions::channels),
          different(Subscriptions::patterns),
          process.totalCpuDuration().orElse(Duration.ZERO).toMillis() / 1000.0);
    }
  }

  private int different(Function<Subscriptions, Set<String>> names) {
    return (int)
        clients.stream().flatMap(c -> names.apply(c.subscriptions()).stream()).distinct().count();
  }

  @Override
  public void close() {
    closed = true;
    sockets.close();
    clients.stream().forEach(ClientConnection::close);
  }
}
