package io.github.jedisfailover.internal.monitor.election.sim;

import io.github.jedisfailover.internal.base.replication.CopiesWish;
import io.github.jedisfailover.internal.monitor.core.sim.Loss;
import io.github.jedisfailover.internal.monitor.core.sim.NodeData;
import io.github.jedisfailover.internal.monitor.core.sim.SimDns;
import io.github.jedisfailover.internal.monitor.core.sim.SimResolver;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The nodes, the clients and the checks of one run. */
final class ElectionWorld {
  private static final int REPLICATION_MILLIS = 40;

  /** Whether some replicas report rejected commands, which changes the order of the candidates. */
  boolean reportsErrors;

  final SimClock clock;
  final Setup setup;
  final List<SimNode> nodes = new ArrayList<>();
  final List<SimClient> clients = new ArrayList<>();

  /** The clients that never lead. They are not among {@link #clients}. */
  final List<SimClient> jobs = new ArrayList<>();

  final NodeCommands commands = new NodeCommands(this);
  final RecordCheck records = new RecordCheck(this);
  final SavedVotes savedVotes = new SavedVotes(this);
  final AbandonedNodes abandoned = new AbandonedNodes();
  final FenceCheck fence = new FenceCheck(this);
  final WriteCheck writes = new WriteCheck(this);
  final HangCheck hangs = new HangCheck(this);
  final ScriptCheck scripts = new ScriptCheck(this);
  final SimDns dns = new SimDns();
  final IdentityCheck identities = new IdentityCheck(this);
  final RouteCheck routes = new RouteCheck(this);
  final long[] counts = new long[Tally.values().length];

  Trap trap = (connection, command) -> {};

  /** May crash a node between {@code CONFIG SET} and the rewrite, and returns whether it has. */
  Predicate<SimNode> crashesBeforeRewrite = node -> false;

  /** Whether some messages have long delays and replicas lag. */
  boolean rough;

  /** Whether the replicas log in as a user that other servers do not know. */
  boolean hasReplicationUser;

  /** Whether a Sentinel subscribes to the hello channel of the nodes. */
  boolean hasSentinel;

  /** The routes of the clients that start from now on. */
  Tunnels tunnels = Tunnels.NONE;

  /** The {@code copies} of the clients that start from now on. */
  int copies;

  /** Whether those clients leave {@code copies} unset instead. {@link #copies} must be 1. */
  boolean hasDefaultCopies;

  /** Whether the clients that start from now on have {@code whenUncertain: strict}. */
  boolean strict;

  /** The {@code restartGrace} of the clients that start from now on. */
  int restartGrace;

  /** Whether a {@link Loss} is accepted. */
  boolean acceptsLosses;

  /** Whether servers start with the role in their file, even with {@code copies}. */
  boolean keepsRoles;

  /** The setting of the clients that start from now on. */
  int downAfter;

  /** The setting of the clients that start from now on; 0 if it is off. */
  int unreachableAfter;

  /** The setting of the clients that start from now on; 0 if it is off. */
  int hungAfter;

  /** Whether the clients that start from now on have {@code whenUncertain: promote}. */
  boolean promotesUncertain;

  /** The setting of the clients that start from now on. */
  int failoverTimeout = Setup.FAILOVER_TIMEOUT;

  /** The setting of the clients that start from now on. */
  boolean mayLead = true;

  /** The longest step of the clients that start from now on; 0 if their steps take no time. */
  int slowMillis;

  /** The replicas that a leader has seen as masters, until a leader completes their promotion. */
  final Set<String> seenPromotions = new HashSet<>();

  /** The shortest time between two commands of a pipeline. */
  long leastGap;

  /**
   * Whether the protocol's guarantees apply. They end when a majority of the members has neither a
   * valid nor a saved register, or when an operator overrules the protocol.
   */
  boolean guaranteed = true;

  private final StringBuilder story;
  private int startedClients;

  /** Injects a fault at the moment when a command has left its client. */
  interface Trap {
    void sent(SimConnection connection, String command);
  }

  /**
   * @param story receives the events, or is {@code null} to skip formatting them
   */
  ElectionWorld(SimClock clock, Setup setup, StringBuilder story) {
    this.clock = clock;
    this.setup = setup;
    this.story = story;
    copies = setup.copies();
    downAfter = setup.downAfter();
    log("%s", setup);
    NodeData first = new NodeData(setup.diskKind(), setup.sinceSeven(), clock.newId());
    nodes.add(new SimNode(this, address(0), first, null));
    register(nodes.get(0));
    nodes.get(0).startEarlier();
    while (nodes.size() < setup.nodes()) {
      addNode(nodes.get(0).name).startEarlier();
    }
    clock.after(REPLICATION_MILLIS, this::replicate);
  }

  /** Most runs with {@code copies} get the defaults, and some get {@code whenUncertain: strict}. */
  void chooseDurability(long seed) {
    if (copies > 0) {
      hasDefaultCopies = copies == 1 && seed % 19 >= 4;
      strict = !promotesUncertain && seed % 17 < 5;
      keepsRoles = !strict && !promotesUncertain && seed % 23 < 8;
      acceptsLosses = !strict;
      log("default copies: %s, strict: %s, roles: %s", hasDefaultCopies, strict, keepsRoles);
    }
  }

  boolean startsWithoutRole() {
    return setup.naming() == Setup.Naming.WITHOUT_ROLE || setup.copies() > 0 && !keepsRoles;
  }

  /** Whether the client knows that the leader applies the {@code copies} of the newest clients. */
  boolean appliesCopies(SimClient client) {
    return hasDefaultCopies
        ? client.status.copies() >= CopiesWish.DEFAULT.among(records.committed.members().size())
        : client.status.copies() == copies;
  }

  private static NodeAddress address(int index) {
    return new NodeAddress("10.0.0." + index, 6379);
  }

  /** Installs a replica, and does not start it. */
  SimNode addNode(NodeAddress master) {
    SimNode node = addMachine(master);
    register(node);
    return node;
  }

  /** Returns an address that was never used. */
  SimNode addVacancy() {
    SimNode node = addMachine(null);
    node.removed = true;
    return node;
  }

  private SimNode addMachine(NodeAddress master) {
    SimNode node =
        new SimNode(this, address(nodes.size()), installed().get(0).data.sibling(), master);
    nodes.add(node);
    return node;
  }

  private void register(SimNode node) {
    if (setup.hasNames()) {
      node.name = new NodeAddress("redis-" + nodes.indexOf(node), node.address.port());
      dns.set(node.name, node.address, clock.now);
    }
  }

  SimClient addClient(List<NodeAddress> seeds, boolean usesLease) {
    return addClient(seeds, usesLease, new SimResolver(dns, 0, () -> 0));
  }

  SimClient addClient(List<NodeAddress> seeds, boolean usesLease, SimResolver resolver) {
    SimClient client =
        new SimClient(this, (mayLead ? "client " : "job ") + ++startedClients, resolver);
    (mayLead ? clients : jobs).add(client);
    client.configure(seeds);
    if (setup.hasNames()) {
      client.watchNames();
    }
    if (usesLease) {
      EarlierLease.keep(this, client);
    }
    return client;
  }

  /** Returns {@code null} for an address without a server. */
  SimNode node(NodeAddress address) {
    if (Tunnels.isRoute(address)) {
      return Tunnels.target(this, address);
    }
    for (SimNode node : nodes) {
      if (node.address.equals(address) || node.name.equals(address)) {
        return node;
      }
    }
    return null;
  }

  /** The nodes that the operator has not removed. */
  List<SimNode> installed() {
    return nodes.stream().filter(node -> !node.removed).toList();
  }

  List<NodeAddress> addresses() {
    return installed().stream().map(node -> node.address).toList();
  }

  /** The names of all installed nodes. */
  List<NodeAddress> names() {
    return installed().stream().map(node -> node.name).toList();
  }

  /** The master of the newest committed record. */
  SimNode master() {
    return records.committed == null ? nodes.get(0) : node(records.committed.master());
  }

  List<SimClient> clientsAndJobs() {
    return jobs.isEmpty() ? clients : Stream.concat(clients.stream(), jobs.stream()).toList();
  }

  List<SimClient> leaders() {
    return clients.stream().filter(client -> client.status.leads()).toList();
  }

  /** Ends all pauses and partitions, and separates these hosts from the others. */
  void separate(List<? extends Host> side) {
    log("only %s are separated from the rest", side);
    List<Host> rest = new ArrayList<>(nodes);
    rest.addAll(clients);
    rest.forEach(Host::mend);
    rest.removeAll(side);
    for (Host one : side) {
      for (Host other : rest) {
        one.cut(other, Long.MAX_VALUE);
        other.cut(one, Long.MAX_VALUE);
      }
    }
  }

  private void replicate() {
    for (SimNode node : nodes) {
      if (!rough || !clock.oneIn(3)) {
        node.replication.advance();
      }
    }
    identities.advance();
    writes.advance();
    clock.after(REPLICATION_MILLIS, this::replicate);
  }

  /** Whether terms and records must be in order. Leases need only {@link #guaranteed}. */
  boolean keepsCommits() {
    return guaranteed && count(Tally.OUTDATED_FILES) == 0;
  }

  /** Returns a random network delay for one message. */
  long delay() {
    return clock.between(0, rough && clock.oneIn(100) ? 150 : setup.latency());
  }

  /** The time between two commands of a pipeline, in which other connections are served. */
  long gap() {
    return leastGap + (clock.oneIn(4) ? delay() : 0);
  }

  void count(Tally what, long amount) {
    counts[what.ordinal()] += amount;
  }

  long count(Tally what) {
    return counts[what.ordinal()];
  }

  void check(boolean condition, String format, Object... arguments) {
    if (!condition) {
      throw new AssertionError(format.formatted(arguments));
    }
  }

  boolean isLogging() {
    return story != null;
  }

  void log(String format, Object... arguments) {
    if (story != null) {
      story.append("%6d  %s%n".formatted(clock.now, format.formatted(arguments)));
    }
  }
}
