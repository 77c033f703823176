package io.github.jedisfailover.internal.monitor.election.follower;

import io.github.jedisfailover.internal.base.text.IpText;
import io.github.jedisfailover.internal.base.text.LoginSource;
import io.github.jedisfailover.internal.base.text.SentinelAsNode;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.election.context.AbsenceCause;
import io.github.jedisfailover.internal.monitor.election.context.Context;
import io.github.jedisfailover.internal.monitor.election.identity.NodeMap;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.internal.monitor.election.register.Registers;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reads each node once: its role, its register, and whether a leader or another manager uses it. It
 * asks routes, and its results have the addresses under which the group knows the nodes.
 */
@NullMarked
public final class Survey {
  private static final long TIMEOUT_MILLIS = 1_500;

  /** How long the other nodes may take once a majority has answered. */
  private static final long GRACE_MILLIS = 50;

  /** A node that has owed a reply for no longer than this may only be running a slow read. */
  private static final long BUSY_MILLIS = 5_000;

  /**
   * A participant that misses the deadline by this much may not have sent its questions or read the
   * replies yet. The survey then continues, at most until the connections time out.
   */
  private static final long LATE_MILLIS = 100;

  /** Without a majority, a late request still gets this long. The participant may be slow. */
  private static final long REQUEST_MILLIS = 500;

  private static final int MAX_NODES = 128;

  private final long startedAt;

  /** The configured nodes when the survey began. */
  final List<NodeAddress> seeds;

  final Map<NodeAddress, NodeReport> reports = new TreeMap<>();

  /** What rules a node out until an operator acts. Each text follows the node's address. */
  final Map<NodeAddress, String> problems = new TreeMap<>();

  private final Map<NodeAddress, NodeReport> answers = new TreeMap<>();
  private final Context context;
  private final NodeAccess access;
  private final Readers readers;
  private final @Nullable ElectionRecord known;
  private final boolean checksPermissions;
  private final Map<NodeAddress, String> failures = new TreeMap<>();
  private final Map<NodeAddress, Readers.Reader> pending = new TreeMap<>();
  private final Map<NodeAddress, Readers.Reader> asked = new TreeMap<>();
  private final Set<NodeAddress> retried = new HashSet<>();
  private final Set<NodeAddress> refusing = new HashSet<>();
  private final Set<NodeAddress> led = new HashSet<>();
  private final Set<NodeAddress> managed = new HashSet<>();
  private @Nullable Registers registers;
  private long deadline;
  private boolean hasMajority;
  private boolean ended;

  Survey(
      Context context,
      NodeAccess access,
      Readers readers,
      Collection<NodeAddress> nodes,
      @Nullable ElectionRecord known,
      boolean checksPermissions) {
    this.context = context;
    this.access = access;
    this.readers = readers;
    this.known = known;
    this.checksPermissions = checksPermissions;
    startedAt = context.now();
    seeds = context.seedRoutes();
    deadline = context.now() + TIMEOUT_MILLIS;
    nodes.forEach(this::include);
  }

  public long startedAt() {
    return startedAt;
  }

  /** Ignores the address that a detached replica reports as its master. */
  private void include(NodeAddress node) {
    if (asked.size() < MAX_NODES
        && !CoreAction.Detach.NOBODY.equals(node)
        && !asked.containsKey(node)) {
      ask(node);
    }
  }

  private void ask(NodeAddress node) {
    Readers.Reader reader = readers.of(node);
    asked.put(node, reader);
    if (!reader.isBusy()) {
      pending.put(node, reader);
      access.ask(this, reader);
    }
  }

  /** Replies that arrive after the end of the survey do not change its results. */
  void send(Readers.Reader reader, List<List<String>> commands, Consumer<List<Object>> next) {
    if (!hasMajority && context.now() - deadline < LATE_MILLIS) {
      deadline = Math.max(deadline, context.now() + REQUEST_MILLIS);
    }
    reader.channel.send(
        commands,
        replies -> {
          if (seeds.contains(reader.channel.node())
              && PermissionCheck.showsSentinel(commands, replies)) {
            // A group that has run before tolerates this, so there may be no refusal.
            context.logOnce(
                "Sentinel",
                CoreAction.Level.WARNING,
                SentinelAsNode.describe(reader.channel.node()));
          }
          if (!ended) {
            next.accept(replies);
          }
        });
  }

  LoginSource login() {
    return context.login();
  }

  boolean checksPermissions() {
    return checksPermissions;
  }

  void includeRelated(NodeReport node) {
    related(node).forEach(this::include);
  }

  void answered(NodeReport node) {
    answers.put(node.address(), node);
    registers = null;
    pending.remove(node.address());
  }

  void failed(NodeAddress node, String reason) {
    failures.put(node, reason);
    pending.remove(node);
  }

  void noteLeader(NodeAddress node) {
    led.add(node);
  }

  void noteManager(NodeAddress node) {
    managed.add(node);
  }

  void noteProblem(NodeAddress node, String problem) {
    if (!problem.isEmpty()) {
      problems.putIfAbsent(node, problem);
    }
  }

  /** The configured nodes are only where the search begins. */
  private Stream<NodeAddress> related(NodeReport node) {
    ElectionRecord record = node.register().record();
    if (record != null) {
      boolean ours =
          known == null
              ? record.group().name().equals(context.settings().name())
              : record.groupId().equals(known.groupId());
      return ours
          ? Stream.concat(record.members().all().stream(), Stream.of(record.master()))
              .map(context::route)
              .flatMap(Optional::stream)
          : Stream.empty();
    }
    return known != null
        ? Stream.empty()
        : Stream.concat(
                Stream.ofNullable(node.info().masterAddress()), node.info().replicas().stream())
            .map(context::asRoute);
  }

  /**
   * Returns whether the survey has ended.
   *
   * @param isAwaited whether something else is still expected from a node that has answered
   */
  boolean advance(Predicate<NodeAddress> isAwaited) {
    new TreeMap<>(pending)
        .forEach(
            (node, reader) -> {
              ElectionInput.LinkLost loss = reader.loss;
              if (loss != null) {
                failed(node, loss.reason());
                noteProblem(node, PermissionCheck.problem("AUTH", loss.reason(), login()));
                if (loss.sign() == CoreInput.LinkDown.Sign.CLOSED && retried.add(node)) {
                  ask(node); // A change of its role closes the connections of a node's clients.
                } else if (loss.sign() == CoreInput.LinkDown.Sign.REFUSED) {
                  refusing.add(node);
                }
              }
            });
    boolean awaits = answers.keySet().stream().anyMatch(isAwaited);
    hasMajority = !awaits && access.hasMajority(this);
    if (hasMajority) {
      deadline = Math.min(deadline, context.now() + GRACE_MILLIS);
    } else if (!pending.isEmpty() && context.now() - deadline >= LATE_MILLIS) {
      deadline = context.now() + TIMEOUT_MILLIS;
    }
    ended = pending.isEmpty() && !awaits || context.isDue(deadline);
    return ended;
  }

  boolean hasAnswered(NodeAddress route) {
    return answers.containsKey(route);
  }

  /** The record that identifies the nodes. Copied election state does not count. */
  private @Nullable ElectionRecord newest() {
    return new Registers(answers.values(), context.settings().name(), seeds, known)
        .newest()
        .orElse(null);
  }

  public Registers registers() {
    if (registers == null) {
      NodeMap map = context.routes().map(newest(), answers.values());
      registers =
          new Registers(
              map.translate(answers.values()),
              context.settings().name(),
              map.seeds().seeds(),
              known);
    }
    return registers;
  }

  /**
   * Updates the routes, and fills in the results. Called once, when the survey has ended.
   *
   * @param announced the record of a heartbeat that has arrived meanwhile
   */
  void conclude(HeartbeatSubscriptions subscriptions, @Nullable ElectionRecord announced) {
    context.routes().surveyed(announced == null ? newest() : announced, answers.values());
    NodeMap map = context.routes().map();
    map.translate(answers.values()).forEach(node -> reports.put(node.address(), node));
    registers = new Registers(reports.values(), context.settings().name(), context.seeds(), known);
    for (NodeAddress route : answers.keySet()) {
      if (!map.whyRejected(route).isEmpty()) {
        failures.put(route, map.whyRejected(route));
        readers.of(route).channel.close(); // A host name may lead elsewhere at the next attempt.
      }
    }
    subscriptions.addProblems(problems);
    Map<NodeAddress, String> byRoute = new TreeMap<>(problems);
    problems.clear();
    byRoute.forEach((route, problem) -> problems.put(map.addressOf(route), problem));
  }

  /** Whether the survey has ended too soon to show that this node has failed. */
  boolean mayBeBusy(NodeAddress node) {
    return context.route(node).filter(this::mayBeBusyAt).isPresent();
  }

  private boolean mayBeBusyAt(NodeAddress route) {
    Readers.Reader reader = asked.get(route);
    return reader != null
        && !answers.containsKey(route)
        && !failures.containsKey(route)
        && reader.channel.waitingMillis()
            < Math.min(BUSY_MILLIS, context.settings().downAfterMillis());
  }

  /** Whether this route has neither answered nor failed, or has replied {@code BUSY}. */
  boolean mayBeBlockedAt(NodeAddress route) {
    String failure = failures.get(route);
    return !answers.containsKey(route)
        && (failure == null || AbsenceCause.of(failure) == AbsenceCause.SCRIPT);
  }

  /**
   * Whether a configured node has not answered, but may be running. A node that refuses connections
   * or has no DNS entry is not running.
   */
  boolean missesRunningNode() {
    // Behind an address mapper or a proxy, this client reaches names that it cannot resolve.
    boolean resolves = answers.keySet().stream().allMatch(route -> IpText.isIp(route.host()));
    return seeds.stream()
        .filter(route -> !answers.containsKey(route) && !refusing.contains(route))
        .anyMatch(route -> IpText.isIp(route.host()) || !resolves);
  }

  /** Why a node has not answered. */
  String failure(NodeAddress node) {
    String failure = context.route(node).map(failures::get).orElse("");
    return failure.isEmpty() ? "no reply" : failure;
  }

  /** Whether no leader is at work. A stale answer is harmless, because the election is safe. */
  boolean isVacant() {
    Predicate<NodeReport> isLed =
        node -> context.route(node.address()).filter(led::contains).isPresent();
    List<NodeReport> free = registers().where(node -> node.isValid() && !isLed.test(node));
    return registers()
        .proven()
        .map(record -> record.members().hasMajority(free))
        .orElseGet(() -> registers().where(isLed).isEmpty());
  }

  /** Whether a Sentinel or voter subscribes on one of these nodes. */
  boolean showsManagerOn(Collection<NodeAddress> members) {
    return members.stream()
        .map(context::route)
        .flatMap(Optional::stream)
        .anyMatch(managed::contains);
  }
}
