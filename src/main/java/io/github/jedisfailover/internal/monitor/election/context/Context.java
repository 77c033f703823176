package io.github.jedisfailover.internal.monitor.election.context;

import io.github.jedisfailover.internal.base.replication.CopiesWish;
import io.github.jedisfailover.internal.base.text.IpText;
import io.github.jedisfailover.internal.base.text.LoginSource;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.IdleConnection;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.internal.monitor.election.identity.Lookup;
import io.github.jedisfailover.internal.monitor.election.identity.NodeMap;
import io.github.jedisfailover.internal.monitor.election.managers.OtherManagers;
import io.github.jedisfailover.internal.monitor.election.message.Author;
import io.github.jedisfailover.internal.monitor.election.message.ElectionAction;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.Registers;
import io.github.jedisfailover.internal.monitor.election.register.SavedMajority;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What all parts of one participant share: its settings, the time and its connections. */
@NullMarked
public final class Context {
  /** A time in the distant past. Differences with it do not overflow. */
  public static final long NEVER = Long.MIN_VALUE / 4;

  private static final long SETTLE_RETRY_MILLIS = 5_000;
  private static final int MAX_SAVE_HISTORIES = 64;

  private final MasterSettings settings;
  private final Departures departures;
  private final LongSupplier random;
  private final Author author;
  private final LoginSource login;
  private final String id;
  private final List<ElectionAction> actions = new ArrayList<>();
  private final Map<Long, NodeChannel> channels = new TreeMap<>();
  private final Map<NodeAddress, IdleConnection> subscriptions = new TreeMap<>();
  private final Map<String, SaveHistory> saveHistories = new LinkedHashMap<>(16, 0.75f, true);
  private final Routes routes;
  private final OtherManagers managers = new OtherManagers();
  private final KeyspaceEventsWarning keyspaceEvents = new KeyspaceEventsWarning();
  private final ScriptWatch scripts = new ScriptWatch();
  private final Set<String> loggedSubjects = new TreeSet<>();
  private CopiesWish wish;
  private long now;
  private long wakeAt;
  private long settlesUntil = NEVER;
  private long outbidBy;
  private String usedWithoutLeader = "";
  private long lastLink;

  public Context(
      MasterSettings settings,
      Departures departures,
      LongSupplier random,
      Author author,
      LoginSource login,
      Routes.Probe probe) {
    this.settings = settings;
    this.departures = departures;
    this.random = random;
    this.author = author;
    this.login = login;
    this.id = Long.toHexString(random.getAsLong() | Long.MIN_VALUE);
    wish = CopiesWish.exactly(settings.copies());
    routes = new Routes(this, settings.name(), probe);
  }

  public MasterSettings settings() {
    return settings;
  }

  /** The {@code copies} that this client asks for. */
  public CopiesWish wish() {
    return wish;
  }

  public void wish(CopiesWish next) {
    wish = next;
  }

  public Departures departures() {
    return departures;
  }

  /** Names this participant's connections, and a group that it founds. */
  public String id() {
    return id;
  }

  public Author author() {
    return author;
  }

  public LoginSource login() {
    return login;
  }

  public Routes routes() {
    return routes;
  }

  public OtherManagers managers() {
    return managers;
  }

  public KeyspaceEventsWarning keyspaceEvents() {
    return keyspaceEvents;
  }

  public ScriptWatch scripts() {
    return scripts;
  }

  /** The configured nodes, with the addresses under which the group knows them. */
  public CoreInput.Seeds nodes() {
    return routes.map().seeds();
  }

  public List<NodeAddress> seeds() {
    return nodes().seeds();
  }

  /** The configured nodes, as this client reaches them. */
  public List<NodeAddress> seedRoutes() {
    return routes.lookup().seeds().seeds();
  }

  public Optional<NodeAddress> route(NodeAddress node) {
    return routes.map().route(node);
  }

  /** See {@link NodeMap#dialAddress}. */
  public NodeAddress dialAddress(NodeAddress node) {
    return routes.map().dialAddress(node);
  }

  public NodeAddress addressOf(NodeAddress route) {
    return routes.map().addressOf(route);
  }

  /** The seeds, and the addresses at which the record knows those that are host names. */
  public Set<NodeAddress> configured(ElectionRecord record) {
    Set<NodeAddress> configured = new TreeSet<>(seeds());
    record
        .group()
        .nodes()
        .names()
        .forEach(
            (name, address) -> {
              if (seeds().contains(name) || nodes().names().containsKey(name)) {
                configured.add(address);
              }
            });
    return configured;
  }

  /** Returns the node that a server, a Sentinel or an operator means by this address. */
  public NodeAddress asConfigured(NodeAddress told) {
    return nodes().names().getOrDefault(told, addressOf(asRoute(told)));
  }

  /** Returns the configured route that this address stands for, or else the address. */
  public NodeAddress asRoute(NodeAddress told) {
    Lookup lookup = routes.lookup();
    return seedRoutes().stream()
        .filter(
            seed ->
                seed.port() == told.port() && told.host().equals(lookup.hosts().get(seed.host())))
        .findFirst()
        .orElse(lookup.seeds().names().getOrDefault(told, told));
  }

  /**
   * Requests the address of a host name that only the servers use, and returns whether it is
   * outstanding. A record must not know some named nodes by address and others by name.
   */
  public boolean awaitsLookup(NodeAddress node) {
    boolean unknown =
        !nodes().names().isEmpty() && !IpText.isIp(node.host()) && !seeds().contains(node);
    if (unknown) {
      actions.add(new ElectionAction.AddNode(node));
    }
    return unknown;
  }

  public NodeChannel connect(
      NodeAddress node, NodeAddress route, Consumer<ElectionInput.LinkLost> onLoss) {
    NodeChannel channel = new NodeChannel(this, ++lastLink, node, route, onLoss);
    channels.put(lastLink, channel);
    actions.add(new ElectionAction.Connect(lastLink, route));
    return channel;
  }

  /** Empty once the connection is closed. */
  public Optional<NodeChannel> channel(long link) {
    return Optional.ofNullable(channels.get(link));
  }

  public List<NodeChannel> channels() {
    return List.copyOf(channels.values());
  }

  boolean isOpen(long link) {
    return channels.containsKey(link);
  }

  void close(long link) {
    if (channels.remove(link) != null) {
      actions.add(new ElectionAction.Close(link));
    }
  }

  /** Closes all connections, and drops what the current step would have sent over them. */
  public void abandonChannels() {
    actions.removeIf(
        action ->
            action instanceof ElectionAction.Connect
                || action instanceof ElectionAction.Send
                || action instanceof ElectionAction.Execute);
    channels().forEach(NodeChannel::close);
  }

  /** The state of a subscription. A new leader starts with what it has seen as a follower. */
  public @Nullable IdleConnection subscription(NodeAddress route) {
    return subscriptions.get(route);
  }

  public void noteSubscription(NodeAddress route, IdleConnection state) {
    subscriptions.put(route, state);
  }

  public void retainSubscriptions(Set<NodeAddress> kept) {
    subscriptions.keySet().retainAll(kept);
  }

  public void beginStep(long nowMillis, long latestWakeAt) {
    now = nowMillis;
    wakeAt = latestWakeAt;
    scripts.advanceTo(nowMillis);
  }

  /** Returns the actions since the end of the last step. */
  public List<ElectionAction> endStep() {
    List<ElectionAction> result = List.copyOf(actions);
    actions.clear();
    return result;
  }

  /** The monotonic time in milliseconds, which is not comparable between participants. */
  public long now() {
    return now;
  }

  public long wakeAt() {
    return wakeAt;
  }

  /** Whether the time has come. If it has not, the participant is woken then. */
  public boolean isDue(long time) {
    wakeBy(time);
    return now >= time;
  }

  /** Wakes the participant at this time, if that is in the future. */
  public void wakeBy(long time) {
    if (now < time) {
      wakeAt = Math.min(wakeAt, time);
    }
  }

  /** Called for each command that has not been answered yet. */
  public void noteUnanswered(Order order) {
    if (order instanceof Order.Settle settle) {
      settlesUntil = now + SETTLE_RETRY_MILLIS;
      routes.force(asRoute(settle.node()));
    }
  }

  /** Whether an operator is expected to choose the master. A rejected command is retried. */
  public boolean awaitsSettle() {
    return now < settlesUntil;
  }

  /** Called when an operator's command has succeeded. */
  public void stopAwaitingSettle() {
    settlesUntil = NEVER;
  }

  /** The highest term for which this participant has resigned. Its next one exceeds that. */
  public long outbidBy() {
    return outbidBy;
  }

  public void noteOutbid(long term) {
    outbidBy = term;
  }

  /** The run ID of a master that the client used before the first election; else empty. */
  public String usedWithoutLeader() {
    return usedWithoutLeader;
  }

  public void noteUseWithoutLeader(String runId) {
    usedWithoutLeader = runId;
  }

  /** Only the histories of the most recently seized processes are kept. */
  public SaveHistory saveHistory(String runId) {
    SaveHistory history = saveHistories.computeIfAbsent(runId, any -> new SaveHistory());
    if (saveHistories.size() > MAX_SAVE_HISTORIES) {
      saveHistories.remove(saveHistories.keySet().iterator().next());
    }
    return history;
  }

  /**
   * Empty after Sentinels or voters have managed the group, because no file has their decisions.
   */
  public Optional<SavedMajority> savedMajority(Registers registers) {
    return SavedMajority.of(
            registers,
            nodes(),
            settings.promotesUncertain(),
            node -> subscription(node) == IdleConnection.CLOSED)
        .filter(any -> managers.latest() == null);
  }

  public long randomLong() {
    return random.getAsLong();
  }

  public long randomBelow(long bound) {
    return Math.floorMod(random.getAsLong(), bound);
  }

  public void emit(ElectionAction action) {
    actions.add(action);
  }

  public void tell(CoreAction action) {
    actions.add(new ElectionAction.Tell(action));
  }

  public void log(CoreAction.Level level, String text) {
    tell(new CoreAction.Note(level, settings.name(), text));
  }

  /** Logs only the first text about a subject, so that other nodes and later terms add no lines. */
  public void logOnce(String subject, CoreAction.Level level, String text) {
    if (loggedSubjects.add(subject)) {
      log(level, text);
    }
  }
}
